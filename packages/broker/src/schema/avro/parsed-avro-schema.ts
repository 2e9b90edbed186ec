import type { AvroSchema } from "./avro-schema.ts";
import { parseAvroSchema } from "./parse-avro-schema.ts";

/** Together, these limit the cache to a few MiB. */
const MAX_KEPT = 64;
const MAX_KEPT_LENGTH = 32_000;

/** LRU cache keyed by definition, with the most recently used entry last. */
const kept = new Map<string, AvroSchema>();

/**
 * A cached {@link parseAvroSchema}. Many clients send the same schema, and each is compared with the topic's stored
 * versions. @throws AvroSchemaError
 */
export function parsedAvroSchema(text: string): AvroSchema {
  const known = kept.get(text);
  if (known !== undefined) {
    kept.delete(text);
    kept.set(text, known);
    return known;
  }
  const schema = parseAvroSchema(text);
  if (text.length > MAX_KEPT_LENGTH) return schema;
  kept.set(text, schema);
  if (kept.size > MAX_KEPT) {
    for (const oldest of kept.keys()) {
      kept.delete(oldest);
      break;
    }
  }
  return schema;
}
