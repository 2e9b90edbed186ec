// Decides what an event stream, a pull route and the gateway send of a message whose topic has a definition.
import {
  asBuffer,
  formatJson,
  hiddenFieldsMark,
  isContainer,
  isNonPersistent,
  parseJson,
} from "@pulsewire/protocol/internal";
import type { Message } from "../message.ts";
import { hasValidator, isJsonSchema } from "./is-schema.ts";
import { declaredPart } from "./json/declared-part.ts";
import { halvesOf } from "./key-value-schema.ts";
import { planOf } from "./plan/planner.ts";
import { exposedValidatorOf } from "./publishing/exposed-validator.ts";
import { readsBack } from "./publishing/payload-of-output.ts";
import type { Schema } from "./schema.ts";

/** Where protobuf-es, protobufjs, ts-proto and protobuf-ts keep the bytes of unknown fields, to encode them again. */
const UNKNOWN_FIELDS = ["$unknown", "$unknowns", "_unknownFields", Symbol.for("protobuf-ts/unknown")];

/** Matches an escaped backslash too, because its second half starts no escape. */
const COLON_OR_BACKSLASH_ESCAPE = /\\(?:u003[aA]|\\)/g;

const MAX_RECENT_BYTES = 1024 * 1024;
/** A validator may depend on the time. */
const MAX_RECENT_MS = 1000;
const ENTRY_BYTES = 256;

type Source = Pick<Message<unknown>, "topic" | "messageId">;

interface Result {
  readonly schema: Schema<unknown>;
  /** The stored JSON, because messages of two topics can have the same id. */
  readonly text: string;
  readonly changed: Buffer | undefined;
}

/** By message id. Clients that have a reader each get the same messages at about the same time. */
const recent = new Map<string, Result>();
let recentBytes = 0;
let timer: NodeJS.Timeout | undefined;

/**
 * Returns a message's payload with only the fields that a schema knows.
 *
 * @param value what the schema has read from `stored`
 * @throws if a page could not read the same value from such a payload
 */
export function shownPayload(schema: Schema<unknown>, value: unknown, stored: Buffer, message: Source): Buffer {
  if (isJsonSchema(schema)) return recentPayload(schema, stored, message) ?? shownJson(schema, value, stored, message);
  // Only an object has fields, and `autoConsume` knows all of them.
  if (!isContainer(value) || value instanceof Uint8Array || schema.info?.type === "AUTO_CONSUME") return stored;
  const shown = shownValue(schema, value);
  return asBuffer(schema.split === undefined ? schema.encode(shown) : (schema.split(shown).value ?? new Uint8Array()));
}

/** Returns a decoded value without the fields that its schema lacks. It may change the given one. */
export function shownValue(schema: Schema<unknown>, value: unknown): unknown {
  if (hasValidator(schema) || schema.info?.type === "AVRO") return value;
  if (isJsonSchema(schema)) return declaredPart(schema, value);
  const halves = halvesOf(schema);
  if (halves !== undefined && isContainer(value)) {
    return { key: shownValue(halves.key, value["key"]), value: shownValue(halves.value, value["value"]) };
  }
  const pending = new Set([value]);
  for (const part of pending) {
    if (!isContainer(part) || ArrayBuffer.isView(part)) continue;
    for (const key of UNKNOWN_FIELDS) if (key in part) Reflect.deleteProperty(part, key);
    for (const child of Object.values(part)) if (isContainer(child)) pending.add(child);
  }
  return value;
}

/** Returns the JSON that a page gets of a snapshot's row. @param encoded the row as the JSON schema writes it */
export function shownRow(schema: Schema<unknown>, row: unknown, encoded: Buffer): string {
  const text = encoded.toString();
  const fields = parseJson(text, "unsafe");
  const shown = shownValue(schema, fields);
  return (shown === fields ? text : formatJson(shown)) + hiddenFieldsMark(row, shown);
}

/** Returns what {@link shownPayload} has just made of the same message, which is therefore valid and not null. */
export function recentPayload(schema: Schema<unknown>, stored: Buffer, { messageId }: Source): Buffer | undefined {
  const known = recent.get(keyOf(messageId));
  return known?.schema === schema && known.text === stored.toString() ? (known.changed ?? stored) : undefined;
}

function keyOf({ ledger, entry, partitionIndex, batchIndex }: Source["messageId"]): string {
  return `${ledger}:${entry}:${partitionIndex}:${batchIndex}`;
}

function shownJson(schema: Schema<unknown>, value: unknown, stored: Buffer, { topic, messageId }: Source): Buffer {
  const text = stored.toString();
  const changed = changedJson(schema, value, text);
  // All messages of a non-persistent topic have the same id.
  if (value === null || isNonPersistent(topic)) return changed ?? stored;
  recentBytes += ENTRY_BYTES + 2 * text.length + (changed?.length ?? 0);
  recent.set(keyOf(messageId), { schema, text, changed });
  timer ??= setTimeout(forgetRecent, MAX_RECENT_MS).unref();
  if (recentBytes > MAX_RECENT_BYTES) forgetRecent();
  return changed ?? stored;
}

function forgetRecent(): void {
  clearTimeout(timer);
  timer = undefined;
  recent.clear();
  recentBytes = 0;
}

/** Returns undefined if the stored JSON can be sent as it is. */
function changedJson(schema: Schema<unknown>, value: unknown, text: string): Buffer | undefined {
  const shown = shownValue(schema, value);
  const json = formatJson(shown);
  if (json === text) return undefined;
  const fields = parseJson(text, "unsafe");
  const isStored = (other: unknown): boolean => isSameJson(fields, other) && !mayRepeatName(text, json);
  // Often only the white space or the order of the fields differs.
  if (isStored(shown)) return undefined;
  const mark = hiddenFieldsMark(fields, shown);
  // A caller in another language may need all the digits of a decimal.
  if (mark === "" && isStored(parseJson(json, "unsafe"))) return undefined;
  const validator = exposedValidatorOf(schema)?.validation.validator;
  if (!hasValidator(schema) || (validator && readsBack(shown, json, planOf(validator), schema)))
    return Buffer.from(json + mark);
  // A page runs the validator again, and `encode` throws if that would change the value.
  return Buffer.concat([schema.encode(shown), Buffer.from(mark)]);
}

/** Whether a value is plain data that equals parsed JSON, in any order of fields. */
function isSameJson(parsed: unknown, value: unknown): boolean {
  if (!isContainer(parsed) || !isContainer(value)) return Object.is(parsed, value);
  if (Object.getPrototypeOf(parsed) !== Object.getPrototypeOf(value)) return false;
  if (typeof value["toJSON"] === "function") return false;
  if (Array.isArray(parsed))
    return parsed.length === value["length"] && parsed.every((item, index) => isSameJson(item, value[index]));
  const names = Object.keys(value);
  return (
    names.length === Object.keys(parsed).length &&
    names.every((name) => Object.hasOwn(parsed, name) && isSameJson(parsed[name], value[name]))
  );
}

/**
 * Parsing keeps only the last field of each name, so no validator has seen the others. Each of them adds a colon.
 *
 * @param json the same value as `text`, written again
 */
function mayRepeatName(text: string, json: string): boolean {
  return colonsIn(text) !== colonsIn(json);
}

function colonsIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf(":"); at >= 0; at = text.indexOf(":", at + 1)) count++;
  if (text.includes("\\u003")) {
    for (const [found] of text.matchAll(COLON_OR_BACKSLASH_ESCAPE)) if (found !== "\\\\") count++;
  }
  return count;
}
