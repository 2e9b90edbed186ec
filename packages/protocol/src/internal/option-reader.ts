import { invalidOption, type OptionProblem, unknownOption } from "./option-problems.ts";
import { isRecord, isText } from "./type-guards.ts";

/** Options with defaults applied. The keys in `Optional` have no default and may still be undefined. */
export type Resolved<Options, Optional extends keyof Options = never> = {
  readonly [K in keyof Required<Options>]: K extends Optional ? Options[K] : Exclude<Options[K], undefined>;
};

export interface NumberRule {
  readonly default: number;
  readonly min: number;
  /** Inclusive. Defaults to 2^53 - 1. */
  readonly max?: number;
}

/**
 * Validates options and applies defaults. Each method records any problem and still returns a usable value, so that
 * {@link BaseOptionReader.finish} can report all problems in one error. Options that were never read are reported as
 * unknown. Each package extends this class to throw its own error.
 */
export abstract class BaseOptionReader {
  readonly #subject: string;
  readonly #options: Readonly<Record<string, unknown>>;
  protected readonly prefix: string;
  readonly #read: Set<string> = new Set();
  protected readonly problems: OptionProblem[];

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
    this.prefix = parent?.prefix ?? "";
    this.problems = parent?.problems ?? [];
    this.#options = isRecord(options) ? options : {};
    if (!isRecord(options))
      this.problems.push(invalidOption(this.prefix.slice(0, -1) || "options", options, "an object"));
  }

  protected abstract createError(subject: string, problems: readonly OptionProblem[]): Error;

  integer(name: string, rule: NumberRule): number {
    const max = rule.max ?? Number.MAX_SAFE_INTEGER;
    const expected =
      rule.max === undefined ? `an integer of at least ${rule.min}` : `an integer from ${rule.min} to ${rule.max}`;
    const isValid = (value: unknown): value is number =>
      Number.isSafeInteger(value) && (value as number) >= rule.min && (value as number) <= max;
    return this.value(name, rule.default, isValid, expected);
  }

  boolean<F extends boolean | undefined>(name: string, fallback: F): boolean | F {
    return this.value(name, fallback, (value): value is boolean => typeof value === "boolean", "true or false");
  }

  /** Reads an optional non-empty string. */
  text(name: string): string | undefined {
    return this.value(name, undefined, isText, "a non-empty string");
  }

  /** Reads a required non-empty string. */
  requiredText(name: string): string {
    if (!this.has(name)) this.reject(name, "a non-empty string");
    return this.text(name) ?? "";
  }

  oneOf<const T extends string | number, F extends T | undefined = T>(
    name: string,
    words: readonly T[],
    fallback: F,
  ): T | F {
    const isWord = (value: unknown): value is T => words.includes(value as T);
    return this.value(name, fallback, isWord, words.map((word) => JSON.stringify(word)).join(" or "));
  }

  /** Reads an optional object that has the given methods. */
  object<T extends object>(name: string, methods: readonly (keyof T & string)[]): T | undefined {
    const isValid = (value: unknown): value is T =>
      typeof value === "object" &&
      value !== null &&
      methods.every((method) => typeof (value as T)[method] === "function");
    return this.value(name, undefined, isValid, `an object with ${methods.join(" and ")}`);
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
  nested(name: string): this {
    const parent = { prefix: `${this.prefix}${name}.`, problems: this.problems };
    const Reader = this.constructor as new (...args: ConstructorParameters<typeof BaseOptionReader>) => this;
    return new Reader(this.#subject, this.#take(name) ?? {}, parent);
  }

  /** Accepts options that are validated elsewhere. */
  skip(...names: readonly string[]): void {
    for (const name of names) this.#read.add(name);
  }

  has(name: string): boolean {
    return this.#options[name] !== undefined;
  }

  /** Records a problem, such as conflicting options. */
  problem(name: string, given: unknown, expected: string): void {
    this.problems.push(invalidOption(this.prefix + name, given, expected));
  }

  /** Records a problem with the value that was passed for the option. */
  reject(name: string, expected: string): void {
    this.problem(name, this.#options[name], expected);
  }

  /**
   * Call after reading the last option, on nested readers first.
   *
   * @throws the package's error if there are problems (outermost reader only)
   */
  finish(): void {
    for (const name of Object.keys(this.#options)) {
      if (!this.#read.has(name) && this.#options[name] !== undefined) {
        this.problems.push(this.unknown(name, this.#read));
      }
    }
    if (this.prefix === "" && this.problems.length > 0) {
      throw this.createError(this.#subject, this.problems);
    }
  }

  /** Describes an unknown option. Node packages add hints, which are too large for a browser bundle. */
  protected unknown(name: string, known: ReadonlySet<string>): OptionProblem {
    return unknownOption(this.prefix, name, known);
  }

  #take(name: string): unknown {
    this.#read.add(name);
    return this.#options[name];
  }
}
