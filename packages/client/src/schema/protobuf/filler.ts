// A Protobuf message whose fields all have their defaults has no bytes. An empty payload deletes its key in compaction
// and in table views, and the Go client can skip it. So such a message is stored as a filler.
import type { SchemaInfo } from "@pulsewire/protocol";

/** A zero in field 19999. No .proto file may use that number, so every parser treats it as an unknown field. */
const FILLER = [0xf8, 0xe1, 0x09, 0x00];

export function isProtobuf(info: SchemaInfo | undefined): boolean {
  return info?.type === "PROTOBUF" || info?.type === "PROTOBUF_NATIVE";
}

/** Returns the payload for an encoded message. */
export function withFiller(message: Uint8Array): Uint8Array {
  return message.length > 0 ? message : Buffer.from(FILLER);
}

/** Returns the encoded message in a payload. */
export function withoutFiller(payload: Uint8Array): Uint8Array {
  const isFiller = payload.length === FILLER.length && FILLER.every((byte, at) => payload[at] === byte);
  return isFiller ? payload.subarray(0, 0) : payload;
}
