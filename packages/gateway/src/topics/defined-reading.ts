import { type Message, Schema } from "@pulsewire/client";
import { acceptingAnySchema, isJsonSchema, schemaOfDefinition, shownPayload } from "@pulsewire/client/internal";
import type { SchemaDecoder, SchemaInfo } from "@pulsewire/protocol";
import { schemaHashOf } from "@pulsewire/protocol/internal";
import type { ClientFaults } from "../faults/client-faults.ts";
import type { AllowedTopics } from "./allowed-topics.ts";

/** Returns the decoder for one message, given the schema of its topic's definition. */
type DecoderOf = (schema: Schema<unknown>) => SchemaDecoder<unknown>;

/** What a session gets of a message's payload. */
export interface ShownPayload {
  readonly data: Buffer;
  readonly isInvalid?: true;
  readonly schemaHash?: number | undefined;
}

const INVALID: ShownPayload = { data: Buffer.alloc(0), isInvalid: true };

/** Limits what a session reads to the fields of its topics' definitions. */
export class DefinedReading {
  /**
   * The schema of the session's consumer or reader. It declares nothing, because a page that reads a topic first must
   * not make the broker refuse the consumers that declare one. A consumer has one schema, but its topics may have
   * different definitions, so a message's value is only a {@link DecoderOf}.
   */
  readonly schema: Schema<Uint8Array>;
  readonly #allowTopics: AllowedTopics;
  readonly #faults: ClientFaults;
  /** By the name of a topic or partition. */
  readonly #schemas: Map<string, Schema<unknown> | undefined> = new Map();

  private constructor(schemas: readonly Schema<unknown>[], allowTopics: AllowedTopics, faults: ClientFaults) {
    this.#allowTopics = allowTopics;
    this.#faults = faults;
    const reading: Schema<unknown> = {
      ...Schema.bytes,
      decode: (): DecoderOf => (schema) => schema,
      load: () => Promise.all(schemas.map(async (schema) => schema.load?.())),
      ...(schemas.some((schema) => schema.forWriter !== undefined) && {
        forWriter: (writer) => forWriter(schemas, writer),
      }),
    };
    this.schema = acceptingAnySchema(reading as Schema<Uint8Array>);
  }

  /** Returns undefined if none of the topics has a definition. */
  static of(
    topics: readonly string[],
    allowTopics: AllowedTopics | undefined,
    faults: ClientFaults,
  ): DefinedReading | undefined {
    const schemas = new Set(topics.flatMap((topic) => allowTopics?.definitionOf(topic) ?? []).map(schemaOfDefinition));
    return allowTopics && schemas.size > 0 ? new DefinedReading([...schemas], allowTopics, faults) : undefined;
  }

  payloadOf(message: Message<unknown>): ShownPayload {
    const { data } = message;
    const schema = this.#schemaOf(message.topic);
    // An empty payload has no fields, and may stand for a deletion.
    if (schema === undefined || data.length === 0 || message.encryptionContext?.isDecryptionFailed) return { data };
    try {
      const decoder = (message.value as DecoderOf)(schema);
      const value = decoder.join ? decoder.join({ key: message.keyBytes ?? null, value: data }) : decoder.decode(data);
      const shown = shownPayload(schema, value, data, message);
      return isJsonSchema(schema) || shown.equals(data)
        ? { data: shown }
        : { data: shown, schemaHash: schemaHashOf(schema) };
    } catch (error) {
      this.#faults.onInvalidValue(message, error);
      return INVALID;
    }
  }

  #schemaOf(topic: string): Schema<unknown> | undefined {
    if (!this.#schemas.has(topic)) {
      const definition = this.#allowTopics.definitionOf(topic);
      this.#schemas.set(topic, definition && schemaOfDefinition(definition));
    }
    return this.#schemas.get(topic);
  }
}

export function payloadOf(message: Message<unknown>, reading: DefinedReading | undefined): ShownPayload {
  return reading === undefined ? { data: message.data } : reading.payloadOf(message);
}

/** The writer's schema belongs to one of the topics, so it need not fit the definitions of the others. */
async function forWriter(schemas: readonly Schema<unknown>[], writer: SchemaInfo): Promise<SchemaDecoder<DecoderOf>> {
  const results = await Promise.allSettled(schemas.map(async (schema) => schema.forWriter?.(writer) ?? schema));
  const decoderOf: DecoderOf = (schema) => {
    const result = results[schemas.indexOf(schema)];
    if (result?.status !== "fulfilled") throw result?.reason;
    return result.value;
  };
  return { decode: () => decoderOf };
}
