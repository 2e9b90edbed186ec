import { isUtf8 } from "node:buffer";
import type { SchemaInfo } from "@pulsewire/protocol";
import { isRecord, isSchemaType } from "@pulsewire/protocol/internal";
import { textOf } from "../terminal/text.ts";
import { fromBase64 } from "./base64.ts";

export interface SchemaJson {
  readonly type: string;
  readonly definition?: string;
  readonly definitionBase64?: string;
  readonly properties: SchemaInfo["properties"];
}

/** Returns the form that `schemas show` and `read` print. */
export function schemaToJson({ type, schemaData, properties }: SchemaInfo): SchemaJson {
  const data = Buffer.from(schemaData);
  if (type !== "KEY_VALUE" && isUtf8(data)) return { type, definition: data.toString(), properties };
  return { type, definitionBase64: data.toString("base64"), properties };
}

/** Reverses {@link schemaToJson}. Returns undefined without a type and a definition. */
export function schemaFromJson(json: unknown): SchemaInfo | undefined {
  if (!isRecord(json)) return undefined;
  const { type, schema, definition = schema, definitionBase64, properties } = json;
  const schemaData = definition === undefined ? fromBase64(definitionBase64) : Buffer.from(textOf(definition));
  if (typeof type !== "string" || !isSchemaType(type) || schemaData === undefined) return undefined;
  const pairs = Object.entries(isRecord(properties) ? properties : {}).map(([name, value]) => [name, textOf(value)]);
  return { name: "", type, schemaData, properties: Object.fromEntries(pairs) };
}
