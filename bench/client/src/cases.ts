import type { Job } from "./job.ts";

export interface Case
  extends Pick<
    Job,
    | "kind"
    | "format"
    | "definition"
    | "keyGroups"
    | "hashingScheme"
    | "keyBasedBatching"
    | "defaultBatching"
    | "compression"
    | "batched"
    | "openSends"
    | "listSize"
    | "ordering"
    | "perSecond"
    | "concurrency"
    | "consumer"
    | "handlerMs"
    | "awaitsAcks"
  > {
  readonly name: string;
  /** The size of a text. The formats other than `bytes` send orders. */
  readonly textBytes?: number;
  /** 0 for a non-partitioned topic. */
  readonly partitions: number;
  /** Number of messages to preload. */
  readonly stored: number;
}

const orders = { format: "json", compression: "NONE", batched: true, openSends: 1000, partitions: 0 } as const;
const produce = { ...orders, kind: "produce", stored: 0 } as const;
const consume = { ...orders, kind: "consume", stored: 1_000_000 } as const;
const texts = { format: "bytes", textBytes: 1024 } as const;
const small = { format: "bytes", textBytes: 100 } as const;

export const PRODUCE_JSON: Case = { ...produce, name: "produce-json" };
export const CONSUME_JSON: Case = { ...consume, name: "consume-json" };

export const CASES: readonly Case[] = [
  PRODUCE_JSON,
  { ...produce, name: "produce-json-send-many", listSize: 250 },
  { ...produce, name: "produce-json-16-partitions", partitions: 16 },
  { ...produce, name: "produce-avro", format: "avro" },
  { ...produce, name: "produce-protobuf", format: "protobuf" },
  { ...produce, ...texts, name: "produce-lz4", compression: "LZ4" },
  { ...produce, ...texts, name: "produce-snappy", compression: "SNAPPY" },
  { ...produce, ...texts, name: "produce-zstd", compression: "ZSTD" },
  { ...produce, ...small, name: "produce-100-bytes-10000-open", openSends: 10_000 },
  { ...produce, name: "await-1-caller", kind: "await", openSends: 1 },
  { ...produce, name: "await-32-callers", kind: "await", openSends: 32 },
  CONSUME_JSON,
  { ...consume, name: "consume-json-nullable-async", format: "nullable-json", awaitsAcks: true },
  { ...consume, name: "consume-json-unbatched", batched: false, stored: 200_000 },
  { ...consume, name: "consume-avro", format: "avro" },
  { ...consume, name: "consume-protobuf", format: "protobuf" },
  { ...consume, ...texts, name: "consume-lz4", compression: "LZ4" },
  { ...consume, ...texts, name: "consume-snappy", compression: "SNAPPY" },
  { ...consume, ...texts, name: "consume-zstd", compression: "ZSTD" },
  { ...consume, name: "worker-json", kind: "work" },
  { ...consume, name: "worker-json-by-key", kind: "work", ordering: "key" },
  { ...produce, name: "latency-20000-per-second", kind: "paced", perSecond: 20_000 },
  { ...produce, ...small, name: "latency-non-persistent", kind: "latency", batched: false },
];

const partitioned = { ...produce, partitions: 16 } as const;
/** Both Pulsewire and Java keep each key's order across instances. Keys rarely repeat, so an entry has one message. */
const inKeyOrder = { keyBasedBatching: true } as const;
const entries = { ...consume, ...inKeyOrder, stored: 200_000 } as const;
const orderedWork = { ...entries, kind: "work", ordering: "key" } as const;
const grouped = { ...inKeyOrder, definition: "keyed", keyGroups: 64 } as const;

export const PRODUCE_VALIDATED: Case = { ...partitioned, name: "produce-mixed-validated", definition: "mixed" };
export const CONSUME_VALIDATED: Case = { ...consume, name: "consume-validated", definition: "keyed" };

/** The default cases of `--ordered`. */
export const ORDERED_CASES: readonly Case[] = [
  { ...partitioned, ...inKeyOrder, name: "produce-keys" },
  { ...partitioned, ...inKeyOrder, name: "produce-keys-validated", definition: "keyed" },
  { ...partitioned, ...inKeyOrder, ...small, name: "produce-keys-100-bytes" },
  { ...produce, ...inKeyOrder, name: "produce-keys-no-partitions" },
  { ...entries, name: "consume-keys" },
  { ...entries, ...small, name: "consume-keys-100-bytes" },
  { ...orderedWork, name: "worker-keys" },
  { ...orderedWork, name: "worker-keys-acks-100-ms", consumer: { acknowledgmentGroupTimeMs: 100 } },
  { ...orderedWork, ...small, name: "worker-keys-100-bytes" },
  { ...partitioned, ...grouped, name: "produce-groups-murmur3", hashingScheme: "Murmur3_32Hash" },
  { ...consume, ...grouped, name: "worker-groups", kind: "work", ordering: "key", stored: 300_000 },
  { ...consume, name: "worker-by-topic", kind: "work", ordering: "topic" },
  { ...consume, name: "worker-by-topic-validated", kind: "work", ordering: "topic", definition: "keyed" },
  CONSUME_VALIDATED,
  PRODUCE_VALIDATED,
  { ...partitioned, name: "produce-both-defaults", defaultBatching: true },
];

const unbatched = { batched: false, stored: 200_000 } as const;
/** A worker with its default concurrency. */
const work = { ...consume, kind: "work", concurrency: 1 } as const;
const byKey = { ...work, ordering: "key" } as const;
const waits = { ...unbatched, concurrency: 500, handlerMs: 20 } as const;

/** The default cases of `--round-trip-ms`. */
export const DISTANT_CASES: readonly Case[] = [
  { ...produce, name: "publish" },
  { ...produce, name: "publish-unbatched", batched: false },
  { ...produce, name: "publish-4-partitions", partitions: 4 },
  { ...consume, name: "listener" },
  { ...consume, ...unbatched, name: "listener-unbatched" },
  { ...work, name: "worker" },
  { ...work, ...unbatched, name: "worker-unbatched" },
  { ...work, ...unbatched, name: "worker-unbatched-4-partitions", partitions: 4 },
  { ...work, ...waits, name: "worker-unbatched-waits-20-ms" },
  { ...byKey, name: "by-key" },
  { ...byKey, name: "by-key-queue-8000", consumer: { receiverQueueSize: 8000 } },
  { ...byKey, ...unbatched, name: "by-key-unbatched" },
  { ...byKey, ...unbatched, name: "by-key-unbatched-4-partitions", partitions: 4 },
  { ...byKey, ...waits, name: "by-key-unbatched-waits-20-ms" },
];
