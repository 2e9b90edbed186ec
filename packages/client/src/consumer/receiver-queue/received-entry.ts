import type { BrokerEntryMetadata, Int64, MessageId, MessageMetadata } from "@pulsewire/protocol";
import type { Schema } from "../../schema/schema.ts";
import type { WriterSchema, WriterSchemas } from "../../schema/writer-schemas.ts";
import type { AckableEntry } from "../acknowledgement/ack-tracker.ts";
import type { BatchAcks } from "../acknowledgement/pending-acks.ts";
import type { EntryPosition } from "../redelivery/negative-acks.ts";

/** State shared by all entries of a consumer. */
export interface EntrySource<T> {
  readonly topic: string;
  /** -1 for a non-partitioned topic. */
  readonly partitionIndex: number;
  readonly schema: Schema<T>;
  /** Set if decoding needs each message's writer schema. */
  readonly writers: WriterSchemas<T> | undefined;
  /** Identifies the cluster that the consumer last attached to. */
  clusterEpoch: number;
}

/** The entries that make up a chunked message. */
export interface ChunkPositions {
  readonly firstChunkMessageId: MessageId;
  readonly all: readonly EntryPosition[];
}

/** State shared by all messages of a received entry. */
export interface ReceivedEntry<T> extends AckableEntry {
  readonly source: EntrySource<T>;
  readonly clusterEpoch: number;
  readonly ledger: Int64;
  readonly entry: Int64;
  readonly batchSize: number;
  readonly ackSet: readonly Int64[] | undefined;
  readonly redeliveryCount: number;
  readonly metadata: MessageMetadata;
  readonly brokerEntryMetadata: BrokerEntryMetadata | undefined;
  /** The decrypted and decompressed message or batch. */
  readonly payload: Buffer;
  /** Set if decoding needs the writer schema. */
  readonly writer: WriterSchema<T> | undefined;
  /** Present when the entry is the last chunk of a message. */
  readonly chunks: ChunkPositions | undefined;
  batchAcks: BatchAcks | undefined;
}
