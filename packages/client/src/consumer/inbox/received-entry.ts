import type { BrokerEntryMetadata, Int64, MessageId, MessageMetadata } from "@pulsewire/protocol";
import type { Schema } from "../../schema/schema.ts";
import type { WriterSchema, WriterSchemas } from "../../schema/writer-schemas.ts";
import type { AckableEntry } from "../acknowledgement/ack-tracker.ts";
import type { BatchAcks } from "../acknowledgement/pending-acks.ts";
import type { EntryPosition } from "../redelivery/negative-acks.ts";

/** What the entries of one consumer have in common. */
export interface EntrySource<T> {
  readonly topic: string;
  /** -1 where the topic has no partitions. */
  readonly partitionIndex: number;
  readonly schema: Schema<T>;
  /** Present where the schema reads each message by the one that it was written with. */
  readonly writers: WriterSchemas<T> | undefined;
  /** Identifies the cluster that the consumer last attached to. */
  clusterEpoch: number;
}

/** Where the chunks of a message are that arrived as several entries. */
export interface ChunkPositions {
  readonly firstChunkMessageId: MessageId;
  readonly all: readonly EntryPosition[];
}

/** One entry that has arrived: what all its messages share, held once. */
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
  /** The payload, or the container of the batch; decrypted and decompressed. */
  readonly payload: Buffer;
  /** What it was written with, where the consumer's schema asks for that. */
  readonly writer: WriterSchema<T> | undefined;
  /** Present when the entry is the last chunk of a message. */
  readonly chunks: ChunkPositions | undefined;
  batchAcks: BatchAcks | undefined;
}
