import type { SchemaInfo } from "@pulsewire/protocol";
import { packKeyValue, parseDefinitionJson, unlessThrown, unpackKeyValue } from "@pulsewire/protocol/internal";
import { isJsonObject, type JsonValue } from "../storage/storage.ts";
import { httpError } from "./http-errors.ts";

/**
 * Formats a key-value schema as `{"key": ..., "value": ...}`. Primitive types have an empty string as their definition.
 */
export function keyValueDataToText({ schemaData }: SchemaInfo): string {
  const { key, value } = unpackKeyValue(schemaData);
  return JSON.stringify({ key: definitionOf(key), value: definitionOf(value) });
}

/** Inverse of `keyValueDataToText`. @throws ServerFailure 422 if the input is malformed */
export function keyValueTextToData(text: string): Uint8Array {
  const parsed = parse(text);
  if (!isJsonObject(parsed)) throw httpError(422, "A key-value schema must be a JSON object with key and value");
  return packKeyValue({ key: bytesOf(parsed["key"]), value: bytesOf(parsed["value"]) });
}

function definitionOf(bytes: Uint8Array | null): JsonValue {
  if (bytes === null) return "";
  const text = Buffer.from(bytes).toString("utf8");
  return parse(text) ?? text;
}

function bytesOf(definition: JsonValue | undefined): Uint8Array {
  if (definition === undefined) throw httpError(422, "A key-value schema must have key and value");
  return Buffer.from(definition === "" ? definition : JSON.stringify(definition), "utf8");
}

function parse(text: string): JsonValue | undefined {
  return unlessThrown(() => parseDefinitionJson(text) as JsonValue);
}
