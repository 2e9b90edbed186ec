// Lets a validator see the digits of a JSON decimal, which `JSON.parse` would round first.
import { endOfJsonString } from "../limits/bounded-json.ts";
import type { StandardValidator } from "../validation/standard-schema.ts";

/** The validator carries the code, so that only a page that needs it bundles it. All copies of the package share this. */
const QUOTE_DECIMALS = /* @__PURE__ */ Symbol.for("pulsewire.quoteDecimals");

/**
 * A number keeps any 15 digits, unless the exponent is extreme. Trailing zeros, as in Java's times, do not count. This
 * may also match inside a string.
 */
const LONG_NUMBER = /(?:^|[\s:,[\ufeff])(-?\d(?:[\d.]{14}[0.]*[1-9][\d.eE+-]*|[\d.]*[eE][+-]?\d{3,}))/g;
/** The start of a string, or a number. The colon keeps an unquoted property name from being quoted. */
const QUOTE_OR_NUMBER = /"|[\d-][\d.eE+-]*(?:\s*:)?/g;
const DECIMAL = /^-?(?:0|[1-9]\d*)(?=[.eE])(?:\.\d+)?(?:[eE][+-]?\d+)?$/;

/**
 * Makes a validator get a JSON decimal as a string of its digits, if a number would round it. So `z.number()` finds
 * `0.1234567890123456789` invalid, and `z.string()` keeps it. Any other decimal stays a number.
 *
 * Marks and returns the given validator. Pass it the whole value's validator, as `pulsewire schemas generate` does.
 */
export function exactDecimals<V extends StandardValidator>(validator: V): V {
  return Object.defineProperty(validator, QUOTE_DECIMALS, { value: quoteRoundedDecimals, configurable: true });
}

export function hasExactDecimals(validator: object | undefined): validator is object {
  return validator !== undefined && QUOTE_DECIMALS in validator;
}

/** Returns the JSON to parse for a validator. */
export function jsonFor(validator: object, json: string): string {
  return (validator as { [QUOTE_DECIMALS]?: typeof quoteRoundedDecimals })[QUOTE_DECIMALS]?.(json) ?? json;
}

/** Whether a JSON number has a fraction or an exponent, and would print as another value after parsing. */
export function isRoundedDecimal(token: string): boolean {
  if (!DECIMAL.test(token)) return false;
  const printed = String(Number(token));
  // The nearest number has the same magnitude, or else other digits.
  return printed !== token && digitsOf(printed) !== digitsOf(token);
}

function digitsOf(number: string): string {
  if (number.endsWith("Infinity")) return number;
  const digits = number.replace(/[eE].*|\D/g, "").replace(/^0+/, "");
  // A pattern for trailing zeros would take quadratic time.
  let end = digits.length;
  while (digits[end - 1] === "0") end--;
  return digits.slice(0, end);
}

function quoteRoundedDecimals(json: string): string {
  if (!mayHaveRoundedDecimal(json)) return json;
  let quoted = "";
  let copied = 0;
  QUOTE_OR_NUMBER.lastIndex = 0;
  for (let match = QUOTE_OR_NUMBER.exec(json); match !== null; match = QUOTE_OR_NUMBER.exec(json)) {
    const [token] = match;
    if (token === '"') QUOTE_OR_NUMBER.lastIndex = endOfJsonString(json, match.index);
    else if (isRoundedDecimal(token)) {
      quoted += `${json.slice(copied, match.index)}"${token}"`;
      copied = match.index + token.length;
    }
  }
  return quoted + json.slice(copied);
}

function mayHaveRoundedDecimal(json: string): boolean {
  LONG_NUMBER.lastIndex = 0;
  for (let match = LONG_NUMBER.exec(json); match !== null; match = LONG_NUMBER.exec(json))
    if (isRoundedDecimal(match[1] as string)) return true;
  return false;
}
