import type { SchemaInfo } from "@pulsewire/protocol";
import { primitiveInfo } from "../primitive/primitive-schema.ts";
import type { Schema } from "../schema.ts";
import { decoderOfInfo } from "./decoder-of-info.ts";
import { type GenericRecord, genericRecords } from "./generic-record.ts";

const BYTES: SchemaInfo = primitiveInfo("NONE", "Bytes");

/** Decodes each message with its writer's schema. */
export const autoConsume: Schema<GenericRecord> = {
  info: primitiveInfo("AUTO_CONSUME", "AutoConsume"),
  encode: () => {
    throw new TypeError("autoConsume cannot encode: use autoProduceBytes to publish bytes with the topic's schema");
  },
  // Used for messages without a schema version, as in the Java client.
  decode: genericRecords(BYTES, []),
  forWriter: async (writer) => {
    const { fields, decoder } = await decoderOfInfo(writer);
    const wrap = genericRecords(writer, fields);
    const decode = (data: Uint8Array): GenericRecord => wrap(decoder.decode(data));
    if (decoder.join === undefined) return { decode };
    return { decode, join: (parts) => wrap(decoder.join?.(parts)) };
  },
};
