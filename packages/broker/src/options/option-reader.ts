import { BrokerError } from "../errors.ts";
import { nearestName } from "./nearest-name.ts";

export interface NumberRule<D = number> {
  readonly default: D;
  readonly min: number;
  /** Default: 2^53 - 1. */
  readonly max?: number;
}

const MAX_SHOWN_LENGTH = 60;
// Options whose values must not appear in error messages.
const SECRET = /auth|token|passw|passphrase|secret|credential|key/i;

/**
 * Reads options, applies defaults and collects validation errors. Each method returns a usable value even for invalid
 * input, and {@link OptionReader.finish} throws a single BrokerError. Options that were never read are reported as
 * unknown.
 */
export class OptionReader {
  readonly #given: Readonly<Record<string, unknown>>;
  readonly #prefix: string;
  readonly #known = new Set<string>();
  readonly #problems: string[];

  constructor(given: unknown, parent?: { readonly path: string; readonly problems: string[] }) {
    this.#prefix = parent === undefined ? "" : `${parent.path}.`;
    this.#problems = parent?.problems ?? [];
    if (isRecord(given)) {
      this.#given = given;
    } else {
      this.#given = {};
      this.#problems.push(`${parent?.path ?? "options"} must be an object, got ${show(given)}`);
    }
  }

  /** The provided keys, for options with user-defined names. */
  get names(): readonly string[] {
    return Object.keys(this.#given);
  }

  has(name: string): boolean {
    return this.#given[name] !== undefined;
  }

  /** Reads an option that is validated by a type guard. */
  value<T, D>(name: string, fallback: D, isValid: (value: unknown) => value is T, expected: string): T | D {
    this.#known.add(name);
    const value = this.#given[name];
    if (value === undefined) return fallback;
    if (isValid(value)) return value;
    this.problem(name, `must be ${expected}, got ${this.#show(name, value)}`);
    return fallback;
  }

  integer<D>(name: string, rule: NumberRule<D>): number | D {
    const { min, max = Number.MAX_SAFE_INTEGER } = rule;
    const isValid = (value: unknown): value is number =>
      typeof value === "number" && Number.isSafeInteger(value) && value >= min && value <= max;
    const range = rule.max === undefined ? `of at least ${min}` : `from ${min} to ${max}`;
    return this.value(name, rule.default, isValid, `an integer ${range}`);
  }

  boolean(name: string, fallback: boolean): boolean {
    return this.value(name, fallback, (value): value is boolean => typeof value === "boolean", "true or false");
  }

  string<D>(name: string, fallback: D): string | D {
    const isString = (value: unknown): value is string => typeof value === "string" && value !== "";
    return this.value(name, fallback, isString, "a non-empty string");
  }

  oneOf<T extends string>(name: string, choices: readonly T[], fallback: T): T {
    const isChoice = (value: unknown): value is T => choices.some((choice) => choice === value);
    return this.value(name, fallback, isChoice, choices.map((choice) => JSON.stringify(choice)).join(" or "));
  }

  /** Returns a reader for a nested object, if present. Call its `finish` before the root reader's. */
  nested(name: string): OptionReader | undefined {
    this.#known.add(name);
    const value = this.#given[name];
    if (value === undefined) return undefined;
    return new OptionReader(value, { path: `${this.#prefix}${name}`, problems: this.#problems });
  }

  /** Records a validation error, such as `must be ...`. */
  problem(name: string, what: string): void {
    this.#problems.push(`${this.#prefix}${name} ${what}`);
  }

  /** Call after reading all options. @throws BrokerError INVALID_OPTIONS listing all errors (root reader only) */
  finish(): void {
    for (const name of Object.keys(this.#given)) {
      if (this.#known.has(name) || this.#given[name] === undefined) continue;
      const nearest = nearestName(name, this.#known);
      const hint = nearest === undefined ? "" : `: did you mean "${this.#prefix}${nearest}"?`;
      this.#problems.push(`unknown option "${this.#prefix}${name}"${hint}`);
    }
    if (this.#prefix !== "" || this.#problems.length === 0) return;
    throw new BrokerError("INVALID_OPTIONS", `invalid broker options: ${this.#problems.join("; ")}`);
  }

  #show(name: string, value: unknown): string {
    return typeof value === "string" && SECRET.test(name) ? `a string of length ${value.length}` : show(value);
  }
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Formats a value for an error message without revealing the contents of objects. */
function show(value: unknown): string {
  if (typeof value === "string") {
    return JSON.stringify(value.length > MAX_SHOWN_LENGTH ? `${value.slice(0, MAX_SHOWN_LENGTH)}…` : value);
  }
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function" || typeof value === "symbol") return `a ${typeof value}`;
  if (Array.isArray(value)) return `an array of length ${value.length}`;
  if (typeof value === "object" && value !== null) return "an object";
  return String(value);
}
