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
  difference(wanted: unknown, got: unknown, isUnordered = false, path = ""): string | undefined {
    const differs = `${path || "the value"}: expected ${JSON.stringify(wanted)}, got ${JSON.stringify(got)}`;
    if (typeof wanted === "string") return this.#isText(wanted, got) ? undefined : differs;
    if (typeof wanted !== "object" || wanted === null) return Object.is(wanted, got) ? undefined : differs;
    if (typeof got !== "object" || got === null || Array.isArray(wanted) !== Array.isArray(got)) return differs;
    if (Array.isArray(wanted) && Array.isArray(got) && isUnordered) {
      const isSame =
        wanted.length === got.length && wanted.every((one) => got.some((other) => !this.difference(one, other)));
      return isSame ? undefined : differs;
    }
    const members = new Map(Object.entries(wanted).map(([name, value]) => [this.fill(name), value]));
    const unexpected = Object.keys(got).find((name) => !members.has(name));
    if (unexpected !== undefined) return `${path}.${unexpected}: unexpected property in ${JSON.stringify(got)}`;
    for (const [name, value] of members) {
      const inner = this.difference(value, Reflect.get(got, name), isUnordered, `${path}.${name}`);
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

  #isText(wanted: string, got: unknown): boolean {
    if (wanted === ANY) return true;
    if (typeof got !== "string") return false;
    const name = /^<any:(m\d+)>$/u.exec(wanted)?.[1];
    if (name !== undefined) {
      this.#known.set(name, got);
      return true;
    }
    const parts = this.fill(wanted).split(ANY);
    return parts.length === 1 ? parts[0] === got : containsInOrder(got, parts);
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
