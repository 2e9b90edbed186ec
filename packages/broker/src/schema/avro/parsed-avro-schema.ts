import { type AvroSchema, parseAvroSchema } from "@pulsewire/protocol/internal";

/** Together, these limit the cache to a few MiB. */
const MAX_CACHED = 64;
const MAX_CACHED_LENGTH = 32_000;

/** LRU cache keyed by definition, with the most recently used entry last. */
const cache = new Map<string, AvroSchema>();

/**
 * A cached {@link parseAvroSchema}. Many clients send the same schema, and each is compared with the topic's stored
 * versions.
 *
 * Unlike Pulsar, it accepts a comment after the definition's end, a size written as `2.0`, and an empty or hexadecimal
 * string as the default of a `float` or `double`.
 *
 * @throws AvroSchemaError
 */
export function parsedAvroSchema(text: string): AvroSchema {
  const known = cache.get(text);
  if (known !== undefined) {
    cache.delete(text);
    cache.set(text, known);
    return known;
  }
  const schema = parseAvroSchema(text);
  if (text.length > MAX_CACHED_LENGTH) return schema;
  cache.set(text, schema);
  if (cache.size > MAX_CACHED) {
    for (const oldest of cache.keys()) {
      cache.delete(oldest);
      break;
    }
  }
  return schema;
}
