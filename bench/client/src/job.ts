import type { HeapTraffic } from "./heap-traffic.ts";

/**
 * `produce` keeps many sends pending, and in `await` each caller waits for its send. `consume` reads preloaded messages
 * with a listener, and `work` does so on a Shared subscription, with a worker where the client has one. `latency` times
 * one message at a time, from send to receive. `paced` sends at a fixed rate, without waiting for receipts.
 */
export type JobKind = "produce" | "await" | "consume" | "work" | "latency" | "paced";

/** Passed to a peer's program as a line of JSON on its standard input. */
export interface Job {
  readonly kind: JobKind;
  readonly serviceUrl: string;
  /** The broker's process, if the benchmark started it. */
  readonly brokerPid?: number | undefined;
  readonly topic: string;
  /** Each run uses a new subscription that starts at the earliest message. */
  readonly subscription: string;
  /** A JSON array of `Sample`s, which are sent in rotation. */
  readonly samplesFile: string;
  /** `bytes` sends a sample's text. The others encode its order. `nullable-json` has the Java client's default schema. */
  readonly format: "bytes" | "json" | "nullable-json" | "avro" | "protobuf";
  /**
   * For `json`, Pulsewire uses a topic definition with Zod. With `keyed`, its batches have one key each. With `mixed`,
   * they mix keys like those of the other clients, which ignore this field.
   */
  readonly definition?: "keyed" | "mixed" | undefined;
  /** The option of a `keyed` definition. */
  readonly keyGroups?: number | undefined;
  /** The option of a `keyed` definition, and of Java's producer. */
  readonly hashingScheme?: "Murmur3_32Hash" | undefined;
  /** Passes a definition's validator through `z.compile()`. */
  readonly compilesValidator?: boolean | undefined;
  /** Keeps keys apart: Java gets key-based batches, and Pulsewire its default. Otherwise all clients mix keys. */
  readonly keyBasedBatching?: boolean | undefined;
  /** Leaves each client its default, so that only Pulsewire keeps keys apart. */
  readonly defaultBatching?: boolean | undefined;
  readonly compression: "NONE" | "LZ4" | "SNAPPY" | "ZSTD";
  readonly batched: boolean;
  /** Maximum number of pending sends, which for `await` is the number of callers. */
  readonly openSends: number;
  /** For `produce`, a client that can publish a list with one call sends lists of this size. The others ignore it. */
  readonly listSize?: number | undefined;
  /** The rate of `paced`. */
  readonly perSecond?: number | undefined;
  /** The option of Pulsewire's worker. Listeners then use a Key_Shared subscription, or Failover for `topic`. */
  readonly ordering?: "key" | "topic" | undefined;
  /** The option of Pulsewire's worker. Default 100. With `handlerMs`, it limits Java's waiting messages too. */
  readonly concurrency?: number | undefined;
  /** How long each message of `work` waits on a timer before it is acknowledged. */
  readonly handlerMs?: number | undefined;
  /** Makes a listener read a property, and Pulsewire's also await its acknowledgement. */
  readonly awaitsAcks?: boolean | undefined;
  /** Options of the consumer in Pulsewire's worker. */
  readonly consumer?: { readonly receiverQueueSize?: number; readonly acknowledgmentGroupTimeMs?: number } | undefined;
  /** Warm-up ends at whichever limit is reached first. 0 means unlimited. */
  readonly warmUpMessages: number;
  readonly warmUpSeconds: number;
  /** The measurement ends at whichever limit is reached first. 0 means unlimited. */
  readonly messages: number;
  readonly seconds: number;
}

export const isPreloaded = ({ kind }: Pick<Job, "kind">): boolean => kind === "consume" || kind === "work";

/** Printed by a peer's program as one line of JSON. */
export interface Outcome extends Partial<HeapTraffic> {
  readonly messages: number;
  readonly seconds: number;
  /** CPU time across all threads, excluding warm-up. */
  readonly cpuSeconds: number;
  readonly brokerCpuSeconds?: number | undefined;
  /** Time from send to receipt, or from send to receive for `latency`. 0 for preloaded messages. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** Includes warm-up and earlier jobs of the process. */
  readonly peakRssMb: number;
  /** Time that the JIT compiler was busy. Only Java reports it. */
  readonly compilingSeconds?: number;
}
