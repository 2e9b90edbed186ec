import fc from "fast-check";
import type { BrokerName } from "../broker/broker-adapter.ts";

/** The broker's limit. It is low so that payloads around it are cheap. */
export const MAX_MESSAGE_BYTES = 32_768;
export const BATCH_BYTES = 8192;
export const CHUNK_BYTES = 4096;
const CHUNK_EXPIRY_MS = 300;
/** Outlasts any wait for a restart. */
export const NO_TIMEOUT_MS = 3_600_000;

export type Generated<A> = A extends fc.Arbitrary<infer T> ? T : never;
export type Program = Omit<Generated<typeof anyProgram>, "steps"> & {
  readonly steps: readonly Step[];
  /** "simulated" is the embedded broker on virtual time. */
  readonly broker: BrokerName | "simulated";
  /** Set for a scalable topic: its initial segments. With 0, it starts as a classic topic that a step may migrate. */
  readonly segments?: number;
  /** Only the simulation varies them. By default, both are on. */
  readonly brokerSettings?: BrokerSettings;
  readonly protections?: Generated<typeof protections>;
};
export type BrokerSettings = Generated<typeof brokerSettings>;
export type Layout = Pick<Program, "segments"> & { readonly partitions: number };
export type LayoutChange = Pick<StepOf<"split">, "op" | "index">;
export type Step =
  | Generated<typeof step>
  | Generated<typeof layoutStep>
  // Only examples use this step.
  | {
      readonly op: "loseCommand";
      readonly how: "lost";
      readonly only: "GET_SCHEMA";
      readonly ms: number;
      readonly index: 0;
    };
export type StepOf<Op extends Step["op"]> = Step extends infer S
  ? S extends { op: infer Ops }
    ? Op extends Ops
      ? S
      : never
    : never
  : never;
export type MessageSpec = Generated<typeof message>;
export type ProducerSpec = Generated<typeof producer>;

// Every choice shrinks to its first value, so that one is the simplest. Repeating a value makes it more likely.
export const pick = fc.constantFrom;
export const flag = pick(false, true);
export const seldom = pick(false, false, false, true);
export const weighted = <T>(weight: number, arbitrary: fc.Arbitrary<T>) => ({ weight, arbitrary });
export const rarely = <T>(usual: T, odds: number, ...others: T[]): fc.Arbitrary<T> =>
  fc.oneof({ withCrossShrink: true }, weighted(odds, fc.constant(usual)), weighted(1, pick(...others)));
const around = (bytes: number) => fc.integer({ min: bytes - 200, max: bytes + 20 });

export const brokerSettings = fc.record({
  batchIndexAckEnabled: pick(true, false),
  transactionCoordinatorEnabled: pick(true, false),
});

/** Only simulated workers have these options, because they cause long waits and their checks need exact times. */
export const protections = fc.record({
  /** Turns the circuit breaker on. */
  failureThreshold: rarely<number | undefined>(undefined, 3, 2, 5, 1),
  maxCrashes: rarely<number | undefined>(undefined, 3, 2, 3),
  hasAckTimeout: seldom,
  /** The delay that a failing handler asks for. */
  chosenDelayMs: rarely<number | undefined>(undefined, 2, 5000, 300, 0),
});

const message = fc.record({
  bytes: fc.oneof(
    { withCrossShrink: true },
    weighted(16, pick(10, 0, 1, 300)),
    ...[CHUNK_BYTES, BATCH_BYTES, MAX_MESSAGE_BYTES].map((bytes) => weighted(2, around(bytes))),
    weighted(1, around(3 * MAX_MESSAGE_BYTES)),
  ),
  isCompressible: flag,
  key: pick(null, "a", "b", "c"),
  delayMs: pick(0, 0, 0, 400),
  /** Whether the application fails to process it. The consumer's `onFailure` says what happens then. */
  fails: seldom,
  /** How the application reuses the value as soon as `send()` returns. */
  reuse: pick("none", "overwrite", "detach"),
});

const producer = fc.record({
  batching: pick("off", "MixedKeys", "KeyBased", "Default"),
  chunking: pick("off", "brokerLimit", "small"),
  compression: pick("NONE", "NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"),
  /** No consumer or reader has the private key for "unreadable". */
  encryption: fc.oneof(
    { withCrossShrink: true },
    weighted(4, pick("off")),
    weighted(1, pick("readable", "readable", "unreadable")),
  ),
  maxPending: pick(0, 0, 0, 2),
  blocks: pick(true, true, false),
  /** Only if the consumer has a list or a pattern. */
  usesSecondTopic: flag,
});

const consumer = fc.record({
  type: pick("Exclusive", "Failover", "Shared", "Key_Shared"),
  count: pick(1, 2),
  /** "polledPattern" includes non-persistent topics, which no watcher reports. */
  topics: pick("one", "one", "one", "one", "list", "pattern", "polledPattern"),
  queueSize: pick(1000, 1000, 10, 3, 2, 1, 0),
  /** With `ack: "list"`, a consumer always calls `batchReceive()`. */
  receiving: pick("receive", "receiveWithTimeout", "iterator", "listener", "listener", "worker"),
  concurrency: pick(1, 1, 3),
  batchWaitMs: pick(30, 30, 2500),
  workMs: pick(0, 0, 10, 40),
  /** Whether the handler publishes a result before it acknowledges, in the same transaction if there is one. */
  forwards: pick(false, false, true),
  ack: pick("message", "id", "list", "cumulative", "transaction"),
  ackReceipt: flag,
  ackGroupMs: pick(0, 100),
  hasAckTimeout: seldom,
  batchIndexAck: pick(true, false),
  /** "deadLetter" fails on every delivery, the others only on the first. */
  onFailure: pick("none", "none", "nack", "redeliverAll", "ackTimeout", "abort", "retry", "deadLetter"),
  maxPendingChunked: pick(10, 10, 1),
  /** Leftover chunks stay in the backlog until they expire, so the default of a minute is too long. */
  chunkExpiryMs: pick(2000, CHUNK_EXPIRY_MS),
});

/** Applies with `receiving: "worker"`, beside the consumer's settings. */
const worker = fc.record({
  /** By key on Key_Shared, and by partition on Exclusive and Failover. */
  isOrdered: flag,
  hasBatches: seldom,
  retryMode: pick("inline", "nack", "retryTopic", "retryTopic"),
  /** The longer delay passes on the broker. */
  retryDelayMs: pick(100, 100, 1100),
  handlerTimeoutMs: pick(0, 1000),
  maxMessagesPerSecond: pick(undefined, undefined, undefined, 10),
});

const client = fc.record({
  sendTimeoutMs: pick(0, 0, 1000, 1000, 1000),
  operationTimeoutMs: pick<number[]>(NO_TIMEOUT_MS, 2000),
  transactionTimeoutMs: pick(NO_TIMEOUT_MS, NO_TIMEOUT_MS, 1500),
  memoryLimitBytes: pick(0, 0, 0, 20_000),
  /** Whether all calls get one signal that never aborts. */
  sharesSignal: flag,
  /** Whether a payload of a few kilobytes takes the path for large messages. Only the simulation can arrange that. */
  hasLargeMessages: seldom,
});

/** Indexes are taken modulo the number of candidates, so that every shrunk program is valid. */
const index = fc.nat(11);
const sends = fc.array(fc.record({ producer: index, message }), { minLength: 1, maxLength: 8 });
/** Spans the stages of a call: before its request, before the response, and during a retry. */
const afterMs = pick(0, 1, 2, 3, 5, 8, 15, 50, 400);

const step = fc.oneof(
  weighted(26, fc.record({ op: pick("send"), sends })),
  weighted(8, fc.record({ op: pick("sendInTransaction"), sends })),
  weighted(7, fc.record({ op: pick("commit", "abort") })),
  weighted(8, fc.record({ op: pick("flush", "flush", "drain") })),
  // "block" stops taking messages, as a busy application does. "pause" calls pause(). "resume" ends both.
  weighted(6, fc.record({ op: pick("resume", "block", "pause") })),
  weighted(8, fc.record({ op: pick("sleep"), ms: pick(20, 3, 200, 600) })),
  // Lets the receiver queue fill up, and leaves it full for longer than the short chunk expiry.
  weighted(3, fc.record({ op: pick("fallBehind"), how: pick("block", "pause"), sends, ms: pick(5 * CHUNK_EXPIRY_MS) })),
  // "now" seeks to the start while messages are being handled. The others wait until the backlog is zero.
  weighted(4, fc.record({ op: pick("seek"), to: pick("earliest", "message", "now", "now"), index })),
  weighted(2, fc.record({ op: pick("unload"), index })),
  weighted(6, fc.record({ op: pick("cut"), at: pick("now", "SEND", "SEND_RECEIPT", "MESSAGE", "ACK"), index })),
  weighted(1, fc.record({ op: pick("restart"), sends })),
  weighted(1, fc.record({ op: pick("inspect") })),
  // The reader stays open while the following steps run.
  weighted(
    6,
    fc.record({
      op: pick("read"),
      how: pick("poll", "poll", "listener", "iterator", "tableView"),
      start: pick("earliest", "latest", "message", "timestamp", "rollback"),
      isInclusive: flag,
      /** Whether it opens at the beginning, and then seeks to its start. */
      seeks: seldom,
      queueSize: pick(1000, 1, 3),
      index,
    }),
  ),
  // Publishes numbered lines in the background, and starts again with a new producer after any error.
  weighted(2, fc.record({ op: pick("upload"), sends, gapMs: pick(1, 300), skipsStoredLines: flag })),
  // Closes something in the background, while the following steps run. It is opened again when a step needs it.
  weighted(
    7,
    fc.record({
      op: pick("close"),
      what: pick("consumer", "consumer", "producer", "reader", "client", "client", "client"),
      how: pick("drain", "drain", "force", "timeout", "signal", "drainThenForce", "inHandler"),
      /** Waits for one of the next such frames, so that the close meets a running handler or a fresh dead letter. */
      at: pick("now", "now", "MESSAGE", "SEND_RECEIPT", "deadLetter", "deadLetter", "deadLetter"),
      afterMs,
      index,
    }),
  ),
  // Aborts one of the next calls that take a signal. With -1, the signal has aborted before the call.
  weighted(4, fc.record({ op: pick("abortCall"), afterMs: fc.oneof(afterMs, afterMs, pick(-1)), index })),
  // Counts the next kinds of command instead of frames, so that a rare command is as likely as a frequent one.
  weighted(
    6,
    fc.record({
      op: pick("loseCommand"),
      how: pick("lost", "lost", "lost", "ServiceNotReady", "PersistenceError", "TooManyRequests", "AuthorizationError"),
      /** Overrides the count. */
      only: pick(undefined, undefined, undefined, "END_TXN", "END_TXN_RESPONSE"),
      ms: pick(0, 0, 2500, 40_000),
      index,
    }),
  ),
  weighted(
    3,
    fc.record({
      op: pick("outage"),
      how: pick("refuse", "stall"),
      /** Sent one by one over its first second, so that only some are older than the send timeout when it ends. */
      sends: fc.oneof(pick([]), sends),
      ms: fc.oneof(
        { withCrossShrink: true },
        weighted(30, pick(300, 1300, 3000, 70_000)),
        weighted(1, pick(3_600_000)),
      ),
    }),
  ),
  weighted(1, fc.record({ op: pick("suspend"), ms: pick(600_000) })),
  weighted(
    4,
    fc.record({
      op: pick("misbehave"),
      who: pick("handler", "handler", "interceptor", "schema", "keyReader", "tokenSupplier"),
      how: pick("throws", "isSlow", "hangs"),
      index: fc.nat(3),
    }),
  ),
);

/** The messages are sent while the layout changes. */
export const layoutStep = fc.record({ op: pick("split", "split", "merge", "merge", "migrate"), index, sends });

export const anyProgram = fc.record({
  steps: fc.array(step, { minLength: 1, maxLength: 16, size: "max" }),
  producers: fc.array(producer, { minLength: 1, maxLength: 3 }),
  consumer,
  worker,
  client,
  partitions: pick(0, 0, 2),
  deduplication: flag,
  schema: pick("bytes", "bytes", "string", "json", "avro"),
  interleavesProducers: flag,
});

/** Whether the subscription spreads a partition's messages over its consumers. */
export function isShared({ consumer: { type } }: Program): boolean {
  return type === "Shared" || type === "Key_Shared";
}

export function isScalable(program: Layout): boolean {
  return program.segments !== undefined;
}

/** Whether the broker learns which messages of a batch are acknowledged. */
export function hasBatchIndexAck({ consumer, brokerSettings }: Program): boolean {
  return consumer.batchIndexAck && brokerSettings?.batchIndexAckEnabled !== false;
}

export function isWorker({ consumer }: Program): boolean {
  return consumer.receiving === "worker";
}

/** Undefined without a worker. */
export function retryModeOf(program: Program): Program["worker"]["retryMode"] | undefined {
  return isWorker(program) ? program.worker.retryMode : undefined;
}

export function hasDeadLetters(program: Program): boolean {
  return isWorker(program) || program.consumer.onFailure === "deadLetter";
}

export function hasPattern({ consumer: { topics } }: Program): boolean {
  return topics === "pattern" || topics === "polledPattern";
}

/** The interval for anything that repeats. It grows with the longest fault, so that an hour takes few rounds. */
export function pollIntervalMs({ steps }: Program): number {
  return Math.max(1000, ...steps.map((one) => (one.op === "outage" || one.op === "loseCommand" ? one.ms / 10 : 0)));
}

export function misbehaves({ steps }: Program, who: StepOf<"misbehave">["who"]): boolean {
  return steps.some((one) => one.op === "misbehave" && one.who === who);
}

/** Whether a step can make calls fail, however long their timeouts are. */
export function isDisruptive(one: Step): boolean {
  if (one.op === "close") return one.how !== "drain";
  return ["abortCall", "loseCommand", "outage", "suspend", "misbehave"].includes(one.op);
}

export function withoutTransactions(steps: readonly Step[]): Step[] {
  return steps.map((one) => (one.op === "sendInTransaction" ? { ...one, op: "send" } : one));
}
