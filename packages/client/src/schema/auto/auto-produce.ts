import { bytes } from "../primitive/text-schemas.ts";
import type { Schema } from "../schema.ts";
import { decoderOfInfo } from "./decoder-of-info.ts";

/** Validates pre-encoded payloads against the topic's schema and publishes them with it. */
export const autoProduceBytes: Schema<Uint8Array> = {
  ...bytes,
  forTopic: async (current) => {
    if (current === undefined) return bytes;
    const { decoder } = await decoderOfInfo(current);
    return {
      info: current,
      encode: (payload) => {
        bytes.encode(payload);
        // With SEPARATED key/value encoding, the payload holds only the value.
        if (decoder.join === undefined) decoder.decode(payload);
        else decoder.join({ key: null, value: payload });
        return payload;
      },
      decode: (payload) => payload,
    };
  },
};
