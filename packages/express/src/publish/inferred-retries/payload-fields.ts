// Tells a retry whose payload has a new id or time from another caller's order, without storing either payload.
import { isUtf8 } from "node:buffer";
import { createHash } from "node:crypto";
import { parseJson } from "@pulsewire/protocol/internal";
import type { MessageOptions } from "../../broker/publisher.ts";
import { describesAttempt } from "./sender-hash.ts";

/** Limits the size of a record. */
const MAX_HASHES = 1000;
const UUID_OR_TIME = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d{4}-\d\d-\d\dT[\d:.]+Z?|1\d{12}(?!\w)/gi;
/** A longer random string may be a ciphertext or a token that holds the caller. */
const MAX_ID_LENGTH = 40;
/** Marks a hash that must match, even if it changes with each build. */
const EXACT = "=";
const NOW = "now";
const NOW_WITHIN_MS = 10_000;

export interface Payload {
  readonly bytes: Uint8Array;
  /** The value before encoding. */
  readonly value: unknown;
  readonly message: MessageOptions;
}

/**
 * Returns short hashes of a message's structure and fields, with its key and properties, or none if there are too many.
 *
 * @param salt keeps a reader of the store from guessing the values
 * @param body the request's body. Its strings were not generated, so they share one hash, which keeps the record small.
 */
export function fieldsOf(payload: Payload, salt: string, body: unknown): string[] {
  const { key, properties = {} } = payload.message;
  const ofOrder = new Map(Object.entries(properties).filter(([name]) => !describesAttempt(name)));
  const fields: [string, unknown][] = Object.entries({ payload: decode(payload), key, properties: ofOrder });
  const hash = (text: string) => createHash("sha256").update(`${salt}${text}`).digest("base64url").slice(0, 8);
  const hashes: string[] = [];
  const given = new Set([body]);
  for (const each of given) {
    if (given.size > MAX_HASHES || typeof each !== "object" || each === null || ArrayBuffer.isView(each)) continue;
    for (const child of Object.values(each)) given.add(child);
  }
  const exact: string[] = [];
  for (const [path, value] of fields) {
    const isGiven = typeof value === "string" && given.has(value);
    exact.push(JSON.stringify([path.replace(UUID_OR_TIME, ""), isGiven && value]));
    if (isGiven) continue;
    if (isNow(value)) hashes.push(NOW, hash(path));
    else if (value instanceof Uint8Array) hashes.push(EXACT + hash(`${path} ${Buffer.from(value).toString("hex")}`));
    else if (typeof value === "string") {
      // Word by word, because part of a generated id may name the caller.
      const rest = value.replace(UUID_OR_TIME, " ");
      const words = [value, ...(value.match(UUID_OR_TIME) ?? [])];
      if (rest.length > MAX_ID_LENGTH) hashes.push(EXACT + hash(`${path} ${rest}`));
      else words.push(...rest.split(/[\s\p{P}\p{S}]/u).filter(Boolean));
      for (const word of new Set(words)) hashes.push(hash(`${path} ${word}`));
    } else if (typeof value !== "object" || value === null || value instanceof Date) {
      hashes.push(hash(`${path} ${value instanceof Date ? value.getTime() : String(value)}`));
    } else {
      for (const [name, child] of value instanceof Map ? value : Object.entries(value))
        fields.push([`${path}/${name}`, child]);
    }
    if (Math.max(fields.length, hashes.length) > MAX_HASHES) return [];
  }
  return [EXACT + hash(exact.sort().join()), ...hashes];
}

/**
 * Whether a message differs from the first only in generated fields: the time, and those that change when it is
 * rebuilt. Bytes, strings longer than an id, addresses and host names must match. A message with more than about 1000
 * fields and words always fails this check.
 */
export function differsOnlyInGenerated(first: string[], fields: string[], rebuilt: string[]): boolean {
  const stable = fields.filter((field) => field.startsWith(EXACT) || (field !== NOW && rebuilt.includes(field)));
  return stable.length < fields.length && stable.every((field) => first.includes(field));
}

function decode({ bytes, value }: Payload): unknown {
  try {
    return parseJson(new TextDecoder().decode(bytes), "unsafe");
  } catch {
    return value instanceof Uint8Array && isUtf8(value) ? Buffer.from(value).toString() : value;
  }
}

/** Accepts a Date, an ISO 8601 string, milliseconds and seconds. */
function isNow(value: unknown): boolean {
  const time = typeof value === "string" && /^\d{4}-\d\d-\d\dT/.test(value) ? Date.parse(value) : value;
  if (typeof time !== "number" && !(time instanceof Date)) return false;
  return [1, 1000].some((unitMs) => Math.abs(Number(time) * unitMs - Date.now()) < NOW_WITHIN_MS);
}
