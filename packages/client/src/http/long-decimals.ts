// A body parser rounds a long decimal before a validator with `exactDecimals()` can see its digits.
import { InvalidValueError, isRoundedDecimal, jsonFor, parseJson, toJsonText } from "@pulsewire/protocol/internal";
import type { InputTarget } from "../schema/publishing/encode-input.ts";
import { exposedValidatorOf } from "../schema/publishing/exposed-validator.ts";
import { findLeaf } from "../util/find-leaf.ts";
import { schemaMismatch } from "./body-problems.ts";
import type { Problem } from "./problem.ts";

const NUMBERS = /-?\d[\d.eE+-]*/g;
const EXACT_DIGITS = 15;

export interface DecimalSource {
  readonly body: unknown;
  /** The body's JSON, if the parser has kept it. */
  readonly json?: Uint8Array | string | undefined;
  /** Says how the server can accept such a body. */
  readonly remedy: string;
}

/** Returns the validator of a definition or a schema. */
export function validatorOf(target: InputTarget): object | undefined {
  return (
    ("validator" in target ? target.validator : undefined) ?? exposedValidatorOf(target.schema)?.validation.validator
  );
}

/**
 * Returns a value with the body's long decimals as strings, or a 422 if their digits are lost.
 *
 * @param validator has `exactDecimals()`
 * @param value the body, or what the application has made of it
 */
export function withExactDecimals(
  validator: object,
  value: unknown,
  { body, json, remedy }: DecimalSource,
): { readonly value: unknown; readonly problem?: undefined } | { readonly problem: Problem } {
  if (value instanceof Uint8Array) return { value };
  const rounded = new Set<unknown>();
  if (json === undefined) {
    findLeaf(body, (leaf) => {
      if (hasManyDigits(leaf)) rounded.add(leaf);
      return false;
    });
  } else {
    const text = typeof json === "string" ? json : new TextDecoder().decode(json);
    const quoted = jsonFor(validator, text);
    if (quoted === text) return { value };
    // Middleware may have changed the body.
    if (value === body && toJsonText(body) === toJsonText(parseJson(text))) return { value: parseJson(quoted) };
    for (const [token] of text.matchAll(NUMBERS)) if (isRoundedDecimal(token)) rounded.add(Number(token));
  }
  const path = rounded.size === 0 ? undefined : findLeaf(value, (leaf) => rounded.has(leaf));
  if (path === undefined) return { value };
  const advice = json === undefined ? remedy : "send it as a string";
  const message = `a decimal with more than ${EXACT_DIGITS} digits may have been rounded; ${advice}`;
  return { problem: schemaMismatch(new InvalidValueError(message, [{ message, path }])) };
}

function hasManyDigits(leaf: unknown): boolean {
  return typeof leaf === "number" && !Number.isSafeInteger(leaf) && Number(leaf.toPrecision(EXACT_DIGITS)) !== leaf;
}
