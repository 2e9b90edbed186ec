import { InvalidConfigurationError, type OptionProblem } from "@pulsewire/client";

export interface OptionRule {
  /** E.g. `an integer from 1`. */
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
  readonly isRequired?: boolean;
  /** Keeps the value out of error messages. */
  readonly isSecret?: boolean;
}

/** Maximum timer delay. */
const MAX_INTEGER = 2 ** 31 - 1;
const MAX_SHOWN_LENGTH = 60;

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
    expected: `an integer from ${min} to ${MAX_INTEGER}`,
    accepts: (value) => Number.isInteger(value) && (value as number) >= min && (value as number) <= MAX_INTEGER,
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
  if (!OBJECT.accepts(options)) {
    throw new InvalidConfigurationError(subject, [
      { option: "options", given: describeValue(options), expected: OBJECT.expected },
    ]);
  }
  const problems: OptionProblem[] = [];
  const byName = new Map<string, OptionRule>(Object.entries(rules));
  for (const [option, { expected, accepts, isRequired = false, isSecret = false }] of byName) {
    const value: unknown = Reflect.get(options, option);
    if (value === undefined ? isRequired : !accepts(value)) {
      problems.push({
        option,
        given: isSecret && value !== undefined ? "a redacted value" : describeValue(value),
        expected,
      });
    }
  }
  for (const option of Object.keys(options)) {
    if (!byName.has(option)) problems.push({ option, given: "a value", expected: "omitted (unknown option)" });
  }
  if (problems.length > 0) throw new InvalidConfigurationError(subject, problems);
}

function describeValue(value: unknown): string {
  if (typeof value === "function") return "a function";
  if (typeof value === "object" && value !== null) return "an object";
  return String(typeof value === "string" ? JSON.stringify(value.slice(0, MAX_SHOWN_LENGTH)) : value);
}
