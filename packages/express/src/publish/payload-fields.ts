// Tells a retry whose payload has a new id or time from another caller's order, without storing either payload.
import { createHash } from "node:crypto";
import { parseJson } from "@pulsewire/protocol/internal";

/** Limits the size of a record. */
const MAX_FIELDS = 500;
const UUID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/gi;
const NOW = "now";
const NOW_WITHIN_MS = 10_000;

export interface Payload {
  readonly bytes: Uint8Array;
  /** The value before encoding. */
  readonly value: unknown;
}

/**
 * Returns a short hash of each field's path and value, or none if there are too many.
 *
 * @param salt keeps a reader of the store from guessing the values
 */
export function fieldsOf(payload: Payload, salt: string): string[] {
  const fields: [path: string, value: unknown][] = [["", decode(payload)]];
  const hashes: string[] = [];
  for (const [path, value] of fields) {
    const add = (text: string) =>
      hashes.push(createHash("sha256").update(`${salt}${path} ${text}`).digest("base64url").slice(0, 8));
    if (isNow(value)) hashes.push(NOW);
    else if (typeof value !== "object" || value === null || value instanceof Date || value instanceof Uint8Array) {
      const text = value instanceof Uint8Array ? Buffer.from(value).toString("latin1") : String(value);
      add(text);
      // The rest of a generated string may name the caller.
      if (text.search(UUID) >= 0) add(text.replace(UUID, ""));
    } else {
      const entries = value instanceof Map ? [...value] : Object.entries(value);
      if (fields.length + entries.length > MAX_FIELDS) return [];
      add("{}");
      for (const [name, child] of entries) fields.push([`${path}/${name}`, child]);
    }
  }
  return hashes;
}

/**
 * Whether a payload differs from the first only in generated fields: the time, and those that change when it is rebuilt.
 *
 * @param first undefined in a record of an earlier release, where any generated field may explain the difference
 */
export function differsOnlyInGenerated(first: string[] | undefined, fields: string[], rebuilt: string[]): boolean {
  const stable = fields.filter((field) => field !== NOW && rebuilt.includes(field));
  if (stable.length === fields.length) return false;
  if (first === undefined) return true;
  return stable.length > 0 && first.length === fields.length && stable.every((field) => first.includes(field));
}

function decode({ bytes, value }: Payload): unknown {
  try {
    return parseJson(new TextDecoder().decode(bytes), "unsafe");
  } catch {
    return value;
  }
}

/** Accepts a Date, an ISO 8601 string, milliseconds and seconds. */
function isNow(value: unknown): boolean {
  const time = typeof value === "string" && /^\d{4}-\d\d-\d\dT/.test(value) ? Date.parse(value) : value;
  if (typeof time !== "number" && !(time instanceof Date)) return false;
  return [1, 1000].some((unitMs) => Math.abs(Number(time) * unitMs - Date.now()) < NOW_WITHIN_MS);
}
