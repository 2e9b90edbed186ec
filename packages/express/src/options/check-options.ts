import { InvalidConfigurationError } from "@pulsewire/client";
import { BaseOptionReader, MAX_TIMER_MS, type OptionProblem } from "@pulsewire/protocol/internal";

export interface OptionRule {
  /** E.g. `an integer from 1`. */
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
  readonly isRequired?: boolean;
}

class OptionReader extends BaseOptionReader {
  protected createError(subject: string, problems: readonly OptionProblem[]): Error {
    return new InvalidConfigurationError(subject, problems);
  }
}

export const FUNCTION: OptionRule = { expected: "a function", accepts: (value) => typeof value === "function" };
export const OBJECT: OptionRule = {
  expected: "an object",
  accepts: (value) => typeof value === "object" && value !== null,
};
export const STRING: OptionRule = {
  expected: "a non-empty string",
  accepts: (value) => typeof value === "string" && value !== "",
};
export const STRINGS: OptionRule = {
  expected: "an array of non-empty strings",
  accepts: (value) => Array.isArray(value) && value.every(STRING.accepts),
};

export function either(one: OptionRule, other: OptionRule): OptionRule {
  return {
    expected: `${one.expected} or ${other.expected}`,
    accepts: (value) => one.accepts(value) || other.accepts(value),
  };
}

export function integerFrom(min: number): OptionRule {
  return {
    expected: `an integer from ${min} to ${MAX_TIMER_MS}`,
    accepts: (value) => Number.isInteger(value) && (value as number) >= min && (value as number) <= MAX_TIMER_MS,
  };
}

export function oneOf(...values: readonly unknown[]): OptionRule {
  return {
    expected: values.map((value) => JSON.stringify(value)).join(" or "),
    accepts: (value) => values.includes(value),
  };
}

export function required(rule: OptionRule): OptionRule {
  return { ...rule, isRequired: true };
}

/**
 * Validates each option against its rule and rejects unknown options.
 *
 * @param subject used in the error message, e.g. `publish options`
 * @throws InvalidConfigurationError listing every invalid option
 */
export function checkOptions<T extends object>(
  subject: string,
  options: T,
  rules: { readonly [K in keyof Required<T>]: OptionRule },
): void {
  // An array passes the OBJECT rule, so it must pass here too.
  const reader = new OptionReader(
    subject,
    Array.isArray(options) ? Object.fromEntries(Object.entries(options)) : options,
  );
  for (const [name, { expected, accepts, isRequired }] of Object.entries<OptionRule>(rules)) {
    if (isRequired && !reader.has(name)) reader.reject(name, expected);
    reader.value(name, undefined, (value): value is unknown => accepts(value), expected);
  }
  reader.finish();
}
