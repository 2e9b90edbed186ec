import { InvalidConfigurationError, type OptionProblem, UNKNOWN_OPTION } from "../errors.ts";

type OptionValues = Readonly<Record<string, unknown>>;

const MAX_SHOWN_LENGTH = 60;
// Values of matching options are redacted in errors.
const SECRET = /token|header|passphrase|key|secret/i;

/**
 * Reads options, applies defaults and collects problems. Each method returns a usable value even for invalid input, and
 * {@link OptionReader.finish} throws one error listing every problem. Options that were never read are reported as
 * unknown.
 */
export class OptionReader {
  readonly #subject: string;
  readonly #options: OptionValues;
  readonly #prefix: string;
  readonly #read: Set<string> = new Set();
  readonly #problems: OptionProblem[];

  /** @param subject used in the error message, e.g. `client options` */
  constructor(subject: string, options: unknown, prefix = "", problems: OptionProblem[] = []) {
    this.#subject = subject;
    this.#prefix = prefix;
    this.#problems = problems;
    this.#options = isRecord(options) ? options : {};
    if (!isRecord(options)) {
      problems.push({ option: prefix.slice(0, -1) || "options", given: show(options), expected: "an object" });
    }
  }

  /** Reads a value that passes `isValid`, or returns the fallback. */
  value<T, F>(name: string, fallback: F, isValid: (value: unknown) => value is T, expected: string): T | F {
    this.#read.add(name);
    const value = this.#options[name];
    if (value === undefined) return fallback;
    if (isValid(value)) return value;
    this.problem(name, expected);
    return fallback;
  }

  integer<F extends number | undefined>(name: string, fallback: F, min: number, max = 0x7fffffff): number | F {
    const isValid = (value: unknown): value is number =>
      Number.isSafeInteger(value) && (value as number) >= min && (value as number) <= max;
    return this.value(name, fallback, isValid, `an integer from ${min} to ${max}`);
  }

  boolean(name: string, fallback: boolean): boolean {
    return this.value(name, fallback, (value) => typeof value === "boolean", "true or false");
  }

  /** Reads an optional string, which must not be blank. */
  text(name: string): string | undefined {
    return this.value(name, undefined, isNonBlankString, "a non-empty string");
  }

  requiredString(name: string): string {
    const text = this.text(name);
    if (!this.has(name)) this.problem(name, "a non-empty string");
    return text ?? "";
  }

  oneOf<T extends string>(name: string, words: readonly T[], fallback: T): T {
    const isWord = (value: unknown): value is T => words.includes(value as T);
    return this.value(name, fallback, isWord, words.map((word) => JSON.stringify(word)).join(" or "));
  }

  /** Reads an optional object that has the given methods. */
  object<T extends object>(name: string, methods: readonly (keyof T & string)[]): T | undefined {
    const isValid = (value: unknown): value is T =>
      isRecord(value) && methods.every((method) => typeof value[method] === "function");
    return this.value(name, undefined, isValid, `an object with ${methods.join(" and ")}`);
  }

  /** Returns a reader for a nested object, which defaults to empty. Problems use dotted names. */
  nested(name: string): OptionReader {
    this.#read.add(name);
    return new OptionReader(this.#subject, this.#options[name] ?? {}, `${this.#prefix}${name}.`, this.#problems);
  }

  has(name: string): boolean {
    return this.#options[name] !== undefined;
  }

  /** Records a problem, e.g. conflicting options. */
  problem(name: string, expected: string): void {
    const value = this.#options[name];
    // An unknown option may be a misspelled secret.
    const isSecret = typeof value === "string" && (SECRET.test(name) || !this.#read.has(name));
    const given = isSecret ? `a string of ${value.length} characters` : show(value);
    this.#problems.push({ option: `${this.#prefix}${name}`, given, expected });
  }

  /**
   * Call after reading the last option, on nested readers first.
   *
   * @throws InvalidConfigurationError from the outermost reader, if there were problems
   */
  finish(): void {
    for (const name of Object.keys(this.#options)) {
      if (!this.#read.has(name) && this.has(name)) this.problem(name, UNKNOWN_OPTION);
    }
    if (this.#prefix === "" && this.#problems.length > 0) {
      throw new InvalidConfigurationError(this.#subject, this.#problems);
    }
  }
}

function isRecord(value: unknown): value is OptionValues {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function isNonBlankString(value: unknown): value is string {
  return typeof value === "string" && value.trim() !== "";
}

/** Describes a value for an error message, hiding object contents. Never throws. */
export function show(value: unknown): string {
  if (typeof value === "string") {
    return JSON.stringify(value.length > MAX_SHOWN_LENGTH ? `${value.slice(0, MAX_SHOWN_LENGTH)}…` : value);
  }
  if (Array.isArray(value)) return `an array of length ${value.length}`;
  if (typeof value === "function" || typeof value === "symbol") return `a ${typeof value}`;
  return typeof value === "object" && value !== null ? "an object" : String(value);
}
