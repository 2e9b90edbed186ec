import { randomBytes } from "node:crypto";

const ANY = "<any>";

/**
 * Placeholders for values that vary between runs of a transcript. `{run}` is a string unique to this run, `<any>`
 * matches anything, `<any:m1>` captures a value as `$m1`, and `<A*9>` expands to nine `A`s.
 */
export class Placeholders {
  readonly #run: string = randomBytes(4).toString("hex");
  readonly #known: Map<string, string> = new Map();

  /** Expands the placeholders in a value, recursively. */
  fill<T>(value: T): T {
    return this.#fill(value) as T;
  }

  /** Describes the first mismatch with its path and both values, or returns undefined if the values match. */
  difference(expected: unknown, actual: unknown, isUnordered = false, path = ""): string | undefined {
    const differs = `${path || "the value"}: expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}`;
    if (typeof expected === "string") return this.#isText(expected, actual) ? undefined : differs;
    if (typeof expected !== "object" || expected === null) return Object.is(expected, actual) ? undefined : differs;
    if (typeof actual !== "object" || actual === null || Array.isArray(expected) !== Array.isArray(actual))
      return differs;
    if (Array.isArray(expected) && Array.isArray(actual) && isUnordered) {
      const isSame =
        expected.length === actual.length &&
        expected.every((one) => actual.some((other) => !this.difference(one, other)));
      return isSame ? undefined : differs;
    }
    const members = new Map(Object.entries(expected).map(([name, value]) => [this.fill(name), value]));
    const unexpected = Object.keys(actual).find((name) => !members.has(name));
    if (unexpected !== undefined) return `${path}.${unexpected}: unexpected property in ${JSON.stringify(actual)}`;
    for (const [name, value] of members) {
      const inner = this.difference(value, Reflect.get(actual, name), isUnordered, `${path}.${name}`);
      if (inner !== undefined) return inner;
    }
    return undefined;
  }

  #fill(value: unknown): unknown {
    if (typeof value === "string") return this.#text(value);
    if (Array.isArray(value)) return value.map((element) => this.#fill(element));
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, member]) => [this.#text(name), this.#fill(member)]));
  }

  #text(text: string): string {
    return text
      .replaceAll("{run}", this.#run)
      .replace(/\$m\d+/gu, (name) => this.#known.get(name.slice(1)) ?? name)
      .replace(/<A\*(\d+)>/gu, (_, count: string) => "A".repeat(Number(count)));
  }

  #isText(expected: string, actual: unknown): boolean {
    if (expected === ANY) return true;
    if (typeof actual !== "string") return false;
    const name = /^<any:(m\d+)>$/u.exec(expected)?.[1];
    if (name !== undefined) {
      this.#known.set(name, actual);
      return true;
    }
    const parts = this.fill(expected).split(ANY);
    return parts.length === 1 ? parts[0] === actual : containsInOrder(actual, parts);
  }
}

function containsInOrder(text: string, parts: readonly string[]): boolean {
  let at = 0;
  for (const part of parts) {
    at = text.indexOf(part, at);
    if (at < 0) return false;
    at += part.length;
  }
  return true;
}
