import { InvalidConfigurationError, type OptionProblem, UNKNOWN_OPTION } from "../errors.ts";

export interface NumberRule {
  readonly default: number;
  readonly min: number;
  /** Inclusive. Defaults to 2^53 - 1. */
  readonly max?: number;
}

const MAX_SHOWN_LENGTH = 60;
// Values of matching options are redacted, even for unknown options. Users sometimes put a password in userId.
const SECRET = /auth|token|passw|passphrase|secret|credential|private|userid/i;

/**
 * Validates options and applies defaults. Each method records any problem and still returns a usable value, so that
 * {@link OptionReader.finish} can report all problems in one error. Options that were never read are reported as
 * unknown.
 */
export class OptionReader {
  readonly #subject: string;
  readonly #options: Readonly<Record<string, unknown>>;
  readonly #prefix: string;
  readonly #read: Set<string> = new Set();
  readonly #problems: OptionProblem[];

  /**
   * @param subject names the options in the error message, e.g. `client options`
   * @param options unvalidated user input
   */
  constructor(
    subject: string,
    options: unknown,
    parent?: { readonly prefix: string; readonly problems: OptionProblem[] },
  ) {
    this.#subject = subject;
    this.#prefix = parent?.prefix ?? "";
    this.#problems = parent?.problems ?? [];
    if (isPlainRecord(options)) {
      this.#options = options;
    } else {
      this.#options = {};
      this.#problems.push({
        option: this.#prefix.slice(0, -1) || "options",
        given: show(options),
        expected: "an object",
      });
    }
  }

  integer(name: string, rule: NumberRule): number {
    const max = rule.max ?? Number.MAX_SAFE_INTEGER;
    const expected =
      rule.max === undefined ? `an integer of at least ${rule.min}` : `an integer from ${rule.min} to ${rule.max}`;
    const isValid = (value: unknown): value is number =>
      Number.isSafeInteger(value) && (value as number) >= rule.min && (value as number) <= max;
    return this.value(name, rule.default, isValid, expected);
  }

  /** The rule's default is only a placeholder that lets validation continue. */
  requiredInteger(name: string, rule: NumberRule): number {
    const value = this.integer(name, rule);
    if (!this.has(name)) this.problem(name, undefined, `an integer of at least ${rule.min}`);
    return value;
  }

  boolean(name: string, fallback: boolean): boolean {
    return this.value(name, fallback, (value): value is boolean => typeof value === "boolean", "true or false");
  }

  /** Reads an optional non-empty string. */
  text(name: string): string | undefined {
    return this.value(name, undefined, isText, "a non-empty string");
  }

  /** Reads a required non-empty string. */
  requiredText(name: string): string {
    return this.required(name, "", isText, "a non-empty string");
  }

  oneOf<T extends string>(name: string, words: readonly T[], fallback: T): T {
    const isWord = (value: unknown): value is T => words.includes(value as T);
    return this.value(name, fallback, isWord, words.map((word) => JSON.stringify(word)).join(" or "));
  }

  /** Returns a frozen copy of a string record, empty by default. */
  properties(name: string): Readonly<Record<string, string>> {
    const isProperties = (value: unknown): value is Readonly<Record<string, string>> =>
      isPlainRecord(value) && Object.values(value).every((text) => typeof text === "string");
    return Object.freeze({ ...this.value(name, {}, isProperties, "an object with string values") });
  }

  /** Reads an optional value checked by a type guard. */
  value<T, F>(name: string, fallback: F, isValid: (value: unknown) => value is T, expected: string): T | F {
    const value = this.#take(name);
    if (value === undefined) return fallback;
    if (isValid(value)) return value;
    this.problem(name, value, expected);
    return fallback;
  }

  /** Reads a required value. The fallback is only a placeholder that lets validation continue. */
  required<T>(name: string, fallback: T, isValid: (value: unknown) => value is T, expected: string): T {
    const value = this.#take(name);
    if (isValid(value)) return value;
    this.problem(name, value, expected);
    return fallback;
  }

  /** Returns a reader for a nested object, which defaults to empty. Its problems use dotted names. */
  nested(name: string): OptionReader {
    const parent = { prefix: `${this.#prefix}${name}.`, problems: this.#problems };
    return new OptionReader(this.#subject, this.#take(name) ?? {}, parent);
  }

  has(name: string): boolean {
    return this.#options[name] !== undefined;
  }

  /** Records a problem, such as conflicting options. */
  problem(name: string, given: unknown, expected: string): void {
    const isSecret = typeof given === "string" && SECRET.test(name);
    const shown = isSecret ? `a string of ${given.length} characters` : show(given);
    this.#problems.push({ option: `${this.#prefix}${name}`, given: shown, expected });
  }

  /**
   * Call after reading the last option, on nested readers first.
   *
   * @throws InvalidConfigurationError if there are problems (outermost reader only)
   */
  finish(): void {
    for (const name of Object.keys(this.#options)) {
      if (!this.#read.has(name) && this.#options[name] !== undefined) {
        this.problem(name, this.#options[name], UNKNOWN_OPTION);
      }
    }
    if (this.#prefix === "" && this.#problems.length > 0) {
      throw new InvalidConfigurationError(this.#subject, this.#problems);
    }
  }

  #take(name: string): unknown {
    this.#read.add(name);
    return this.#options[name];
  }
}

function isPlainRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function isText(value: unknown): value is string {
  return typeof value === "string" && value !== "";
}

/** Formats a value for an error message. Never throws, and prints only scalars to avoid leaking secrets. */
function show(value: unknown): string {
  switch (typeof value) {
    case "string": {
      if (value.includes("-----BEGIN ")) return "a PEM string";
      // The userinfo of a URL may contain a password.
      const shown = value.replace(/\/\/[^/]*@/g, "//***@");
      return JSON.stringify(shown.length > MAX_SHOWN_LENGTH ? `${shown.slice(0, MAX_SHOWN_LENGTH)}…` : shown);
    }
    case "bigint":
      return `${value}n`;
    case "number":
    case "boolean":
    case "undefined":
      return String(value);
    case "function":
      return "a function";
    case "symbol":
      return "a symbol";
    case "object":
      if (value === null) return "null";
      return Array.isArray(value) ? `an array of length ${value.length}` : "an object";
  }
}
