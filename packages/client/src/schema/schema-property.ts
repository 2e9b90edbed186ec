import type { MessageMetadata, SchemaInfo } from "@pulsewire/protocol";
import { isSchemaType, parseBoundedJson } from "@pulsewire/protocol/internal";
import { storedIdentityOf } from "../message-identity.ts";

/** Holds the writer schema of a retry or dead letter whose topic rejects that schema. */
export const SCHEMA_PROPERTY = "pw-schema";

export function formatSchemaProperty({ type, schemaData, properties }: SchemaInfo): string {
  return JSON.stringify({ type, definitionBase64: Buffer.from(schemaData).toString("base64"), properties });
}

/** Returns undefined for an invalid value, which any producer can set. */
function parseSchemaProperty(text: string): SchemaInfo | undefined {
  try {
    const { type, definitionBase64, properties } = Object(parseBoundedJson(text));
    const strings = [type, definitionBase64, ...Object.values(properties)];
    if (strings.some((value) => typeof value !== "string") || !isSchemaType(type)) return undefined;
    if (type.startsWith("AUTO")) return undefined;
    return { name: "", type, schemaData: Buffer.from(definitionBase64, "base64"), properties };
  } catch {
    return undefined;
  }
}

/**
 * The property counts only with an id for this topic, because other clients may forward it with another value. It then
 * overrides a schema version: a client that copies a message without a version labels it with the reader's schema.
 */
function schemaPropertyOf(topic: string, { properties }: MessageMetadata): string | undefined {
  const text = properties?.find(({ key }) => key === SCHEMA_PROPERTY)?.value;
  if (properties === undefined || text === undefined) return undefined;
  const id = storedIdentityOf(topic, Object.fromEntries(properties.map(({ key, value }) => [key, value])));
  return id === undefined ? undefined : text;
}

const MAX_CACHED = 1000;
const MAX_CACHED_CHARACTERS = 4 * 1024 * 1024;

/** Caches what is built from a schema property. Bounded, because producers choose the values. */
export class SchemaPropertyCache<V> {
  readonly #values: Map<string, V> = new Map();
  readonly #build: (info: SchemaInfo) => V;
  #characters = 0;

  constructor(build: (info: SchemaInfo) => V) {
    this.#build = build;
  }

  /** Returns undefined unless the entry has a valid schema property. */
  of(topic: string, metadata: MessageMetadata): V | undefined {
    const text = schemaPropertyOf(topic, metadata);
    if (text === undefined) return undefined;
    const known = this.#values.get(text);
    const info = known === undefined ? parseSchemaProperty(text) : undefined;
    if (info === undefined) return known;
    if (this.#values.size >= MAX_CACHED || this.#characters >= MAX_CACHED_CHARACTERS) {
      this.#values.clear();
      this.#characters = 0;
    }
    const value = this.#build(info);
    this.#values.set(text, value);
    this.#characters += text.length;
    return value;
  }
}
