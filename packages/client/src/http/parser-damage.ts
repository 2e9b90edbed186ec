// Finds what a body parser may have changed before Pulsewire saw the body, for Express's routes and the NestJS pipe.
import { InvalidValueError, isRecord, unlessThrown } from "@pulsewire/protocol/internal";
import { findLeaf } from "../util/find-leaf.ts";
import { nestedTooDeeply, schemaMismatch } from "./body-problems.ts";
import type { Problem } from "./problem.ts";

/** Decoders write this character in place of invalid bytes. */
const REPLACEMENT = "\uFFFD";
const GARBLED = "U+FFFD may have replaced bytes that are not UTF-8";
const ROUNDED = "an integer beyond 2^53 may have been rounded";
const MIN_DIGITS = 16;
const LONG_DIGITS = /\d{16,}/g;
const JSON_START = /^\s*[[{]/;
const OBJECT_START = /^[\s[]*\{\s*"/;

/** Returns a 422 if a part of a message, such as its value or its key, holds something that the parser may have changed. */
export type DamageCheck = (part: unknown) => Problem | undefined;

export interface ParsedBody {
  readonly body: unknown;
  /** The body as bytes or as a string, if the parser has kept it. */
  readonly raw?: unknown;
  /** Set if the parser keeps the digits of large integers. */
  readonly isLossless?: boolean;
  /** Whether the body's bytes were UTF-8. Called only for a body with U+FFFD. */
  readonly wasUtf8?: () => boolean;
  /** Says how the server can accept such a body. */
  readonly remedy: string;
}

/**
 * Returns undefined for a body without an integer beyond 2^53 or a U+FFFD. Otherwise only the parts that use them are
 * refused, because an application may publish the other fields, or the raw body.
 */
export function damageCheckOf(parsed: ParsedBody): DamageCheck | undefined {
  const { body, isLossless, wasUtf8, remedy } = parsed;
  const isDoubtful = (leaf: unknown): boolean => (!isLossless && mayBeRounded(leaf)) || isGarbled(leaf);
  try {
    if (findLeaf(body, isDoubtful) === undefined) return undefined;
  } catch (cause) {
    if (cause instanceof RangeError) return () => nestedTooDeeply(cause);
    throw cause;
  }
  const problemAt = (test: (leaf: unknown) => boolean, doubt: string): Problem | undefined => {
    const path = findLeaf(body, test);
    const message = `${doubt}; ${remedy}`;
    return path && schemaMismatch(new InvalidValueError(message, [{ message, path }]));
  };
  const roundedIn = isLossless ? undefined : roundedFinder(parsed);
  return (part) => {
    const rounded = roundedIn?.(part);
    if (rounded !== undefined) return problemAt((leaf) => leaf === rounded, ROUNDED);
    return findLeaf(part, isGarbled) === undefined || wasUtf8?.() ? undefined : problemAt(isGarbled, GARBLED);
  };
}

/** From 1e21 on, JSON has an exponent, which is never read as a bigint. */
export function mayBeRounded(leaf: unknown): leaf is number {
  return typeof leaf === "number" && Math.abs(leaf) > Number.MAX_SAFE_INTEGER && Math.abs(leaf) < 1e21;
}

function isGarbled(leaf: unknown): boolean {
  return typeof leaf === "string" && leaf.includes(REPLACEMENT);
}

/**
 * Returns a function that finds a large integer of the body in a part: as a number, as a bigint, or in a string or bytes.
 * Most parts have no such form, so it searches the body only when needed.
 */
function roundedFinder({ body, raw }: ParsedBody): (part: unknown) => number | undefined {
  let integers: ReadonlySet<unknown> | undefined;
  let exact: ReadonlySet<unknown> | undefined;
  const inBody = (integer: number): number | undefined => {
    if (!mayBeRounded(integer)) return undefined;
    integers ??= collect([body, raw], (leaf, found) => mayBeRounded(leaf) && found.add(leaf));
    return integers.has(integer) ? integer : undefined;
  };
  const ofDigits = (digits: string): number | undefined => {
    const size = Number(digits);
    if (!mayBeRounded(size) || (digits !== `${size}` && digits !== `${BigInt(size)}`)) return undefined;
    const integer = inBody(size) ?? inBody(-size);
    if (integer === undefined) return undefined;
    // Some APIs repeat an id as a string, which no parser changes.
    exact ??= collect([body, raw], (leaf, found) => {
      for (const each of digitsIn(leaf)) found.add(each);
    });
    return exact.has(digits) ? undefined : integer;
  };
  return (part) => {
    let found: number | undefined;
    findLeaf(part, (leaf) => {
      if (typeof leaf === "number") found = inBody(leaf);
      else if (typeof leaf === "bigint") found = isNumberOf(Number(leaf), leaf) ? inBody(Number(leaf)) : undefined;
      else for (const digits of digitsIn(leaf)) found ??= ofDigits(digits);
      return found !== undefined;
    });
    return found;
  };
}

function isNumberOf(number: number, integer: bigint): boolean {
  return mayBeRounded(number) && BigInt(number) === integer;
}

function collect(value: unknown, add: (leaf: unknown, found: Set<unknown>) => unknown): ReadonlySet<unknown> {
  const found = new Set();
  findLeaf(value, (leaf) => {
    add(leaf, found);
    return false;
  });
  return found;
}

function digitsIn(leaf: unknown): string[] {
  const text = leaf instanceof Uint8Array ? Buffer.from(leaf).toString("latin1") : leaf;
  return (typeof text === "string" && text.length >= MIN_DIGITS && text.match(LONG_DIGITS)) || [];
}

/**
 * Returns a 415 if a form parser has read JSON, as `curl -d` labels it. The JSON then becomes a field's name: either whole
 * and without a value, or cut at a character such as `=`.
 */
export function jsonAsFormProblemOf(body: unknown): Problem | undefined {
  if (!isRecord(body) || body instanceof Uint8Array) return undefined;
  const names = Object.keys(body);
  const isMisread = (name: string): boolean => {
    if (!JSON_START.test(name)) return false;
    if (OBJECT_START.test(name)) return body[name] === "" || !isJson(name);
    // A form may have fields such as `[0]`.
    return names.length === 1 && body[name] === "" && isJson(name);
  };
  if (!names.some(isMisread)) return undefined;
  const detail = "The body is JSON, but its Content-Type is that of a form. Send Content-Type: application/json.";
  return { status: 415, code: "JSON_SENT_AS_FORM", detail };
}

function isJson(text: string): boolean {
  return unlessThrown(() => JSON.parse(text)) !== undefined;
}
