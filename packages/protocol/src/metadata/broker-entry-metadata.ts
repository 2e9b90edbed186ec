import { type BrokerEntryMetadata, pulsar } from "../gen/pulsar-api.js";
import type { Int64 } from "../int64/int64.ts";
import { encodeGenerated } from "../protobuf/int64-codec.ts";
import { ProtoReader } from "../protobuf/proto-reader.ts";

const reader = new ProtoReader();

/**
 * Decodes the metadata that a broker prepends to an entry.
 *
 * @throws ProtocolError `INVALID_PROTOBUF`
 */
export function decodeBrokerEntryMetadata(buffer: Uint8Array, start: number, end: number): BrokerEntryMetadata {
  let brokerTimestamp: Int64 | undefined;
  let index: Int64 | undefined;
  reader.reset(buffer, start, end);
  while (reader.pos < reader.end) {
    const tag = reader.tag();
    if (tag === 0x08) brokerTimestamp = reader.int64();
    else if (tag === 0x10) index = reader.int64();
    else reader.skip(tag);
  }
  return { brokerTimestamp, index };
}

/** Encodes the metadata that a broker prepends to an entry. */
export function encodeBrokerEntryMetadata(metadata: BrokerEntryMetadata): Uint8Array {
  return encodeGenerated(pulsar.proto.BrokerEntryMetadata, metadata);
}
