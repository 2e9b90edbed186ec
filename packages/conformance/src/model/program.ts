import fc from "fast-check";
import type { BrokerName } from "../broker/broker-adapter.ts";

/** The broker's limit. It is low so that payloads around it are cheap. */
export const MAX_MESSAGE_BYTES = 32_768;
export const BATCH_BYTES = 8192;
export const CHUNK_BYTES = 4096;
const CHUNK_EXPIRY_MS = 300;

type Generated<A> = A extends fc.Arbitrary<infer T> ? T : never;
export type Program = Omit<Generated<typeof anyProgram>, "steps"> & {
  readonly steps: readonly Step[];
  readonly broker: BrokerName;
  /** Set for a scalable topic: its initial segments. With 0, it starts as a classic topic that a step may migrate. */
  readonly segments?: number;
};
export type Step = Generated<typeof step> | Generated<typeof layoutStep>;
export type MessageSpec = Generated<typeof message>;
export type ProducerSpec = Generated<typeof producer>;

// Every choice shrinks to its first value, so that one is the simplest. Repeating a value makes it more likely.
const pick = fc.constantFrom;
const flag = pick(false, true);
const weighted = <T>(weight: number, arbitrary: fc.Arbitrary<T>) => ({ weight, arbitrary });
const around = (bytes: number) => fc.integer({ min: bytes - 200, max: bytes + 20 });

const message = fc.record({
  bytes: fc.oneof(
    { withCrossShrink: true },
    weighted(10, pick(10, 0, 1, 300)),
    ...[CHUNK_BYTES, BATCH_BYTES, MAX_MESSAGE_BYTES, 3 * MAX_MESSAGE_BYTES].map((bytes) => weighted(2, around(bytes))),
  ),
  isCompressible: flag,
  key: pick(null, "a", "b", "c"),
  delayMs: pick(0, 0, 0, 400),
  /** Whether the application fails to process it. The consumer's `onFailure` says what happens then. */
  fails: pick(false, false, false, true),
});

const producer = fc.record({
  batching: pick("off", "Default", "KeyBased"),
  chunking: pick("off", "brokerLimit", "small"),
  compression: pick("NONE", "NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"),
  isEncrypted: pick(false, false, true),
});

const consumer = fc.record({
  type: pick("Exclusive", "Failover", "Shared", "Key_Shared"),
  count: pick(1, 2),
  queueSize: pick(1000, 1000, 10, 3, 2, 1, 0),
  workMs: pick(0, 0, 10),
  ack: pick("message", "id", "list", "cumulative", "transaction"),
  ackReceipt: flag,
  ackGroupMs: pick(0, 100),
  batchIndexAck: pick(true, false),
  /** "deadLetter" fails on every delivery, the others only on the first. */
  onFailure: pick("none", "none", "nack", "redeliverAll", "ackTimeout", "abort", "retry", "deadLetter"),
  maxPendingChunked: pick(10, 10, 1),
  /** Leftover chunks stay in the backlog until they expire, so the default of a minute is too long. */
  chunkExpiryMs: pick(2000, CHUNK_EXPIRY_MS),
});

/** Indexes are taken modulo the number of candidates, so that every shrunk program is valid. */
const index = fc.nat(11);
const sends = fc.array(fc.record({ producer: index, message }), { minLength: 1, maxLength: 8 });

const step = fc.oneof(
  weighted(24, fc.record({ op: pick("send"), sends })),
  weighted(6, fc.record({ op: pick("sendInTransaction"), sends })),
  weighted(6, fc.record({ op: pick("commit", "abort") })),
  weighted(9, fc.record({ op: pick("flush", "flush", "drain") })),
  // "block" stops calling receive(), as a busy application does. "pause" calls pause(). "resume" ends both.
  weighted(9, fc.record({ op: pick("resume", "block", "pause") })),
  weighted(4, fc.record({ op: pick("sleep"), ms: pick(20, 200) })),
  // Lets the receiver queue fill up, and leaves it full for longer than the short chunk expiry.
  weighted(5, fc.record({ op: pick("fallBehind"), how: pick("block", "pause"), sends, ms: pick(5 * CHUNK_EXPIRY_MS) })),
  weighted(3, fc.record({ op: pick("seek"), to: pick("earliest", "message"), index })),
  weighted(6, fc.record({ op: pick("unload", "replaceConsumer"), index })),
  weighted(8, fc.record({ op: pick("cut"), at: pick("now", "SEND", "SEND_RECEIPT", "MESSAGE", "ACK"), index })),
  weighted(1, fc.record({ op: pick("restart"), sends })),
);

/** The messages are sent while the layout changes. */
const layoutStep = fc.record({ op: pick("split", "split", "merge", "merge", "migrate"), index, sends });

const anyProgram = fc.record({
  steps: fc.array(step, { minLength: 1, maxLength: 16, size: "max" }),
  producers: fc.array(producer, { minLength: 1, maxLength: 3 }),
  consumer,
  partitions: pick(0, 0, 2),
  deduplication: flag,
  schema: pick("bytes", "string", "json", "avro"),
  interleavesProducers: flag,
});

/** Whether the subscription spreads a partition's messages over its consumers. */
export function isShared({ consumer: { type } }: Program): boolean {
  return type === "Shared" || type === "Key_Shared";
}

export function isScalable(program: Program): boolean {
  return program.segments !== undefined;
}

function withoutTransactions(steps: readonly Step[]): Step[] {
  return steps.map((one) => (one.op === "sendInTransaction" ? { ...one, op: "send" } : one));
}

/** Replaces settings that the API rejects, or with which the application itself would discard messages. */
function makeValid(program: Program): Program {
  const valid = { ...program.consumer };
  if (valid.type === "Exclusive") valid.count = 1;
  if (valid.ack === "cumulative" && isShared(program)) valid.ack = "message";
  if (valid.ack === "cumulative" && valid.onFailure !== "retry") valid.onFailure = "none";
  if (valid.queueSize === 0 && (program.partitions > 0 || valid.onFailure === "retry" || isScalable(program)))
    valid.queueSize = 1;
  if (program.segments !== 0) return { ...program, consumer: valid };
  // A transaction is either classic or scalable, so none can span a migration.
  if (valid.ack === "transaction") valid.ack = "message";
  if (valid.onFailure === "abort") valid.onFailure = "nack";
  return { ...program, steps: withoutTransactions(program.steps), consumer: valid };
}

/** Replaces the combinations that Apache Pulsar 4.0.7 itself gets wrong. See docs/pulsar-known-issues.md. */
function avoidPulsarFaults(program: Program): Program {
  if (program.broker !== "apache-pulsar") return program;
  let { steps } = program;
  const safe = { ...program.consumer };
  if (isScalable(program) && safe.type !== "Shared") {
    // Pulsar 5.0.1 can skip entries after a rewind and drops the read that would reveal it, so stream consumers never
    // ask for a redelivery. Their dead letters are explicit.
    if (safe.onFailure !== "none" && safe.onFailure !== "deadLetter") safe.onFailure = "retry";
    safe.maxPendingChunked = 10;
  }
  const acksInTransactions = safe.ack === "transaction" || safe.onFailure === "abort";
  // A retry copy is uncompressed, so it may need chunks although the original did not.
  const hasChunks = safe.onFailure === "retry" || program.producers.some(({ chunking }) => chunking !== "off");
  const omit = (...ops: Step["op"][]): void => {
    steps = steps.filter(({ op }) => !ops.includes(op));
  };
  if (safe.type === "Shared" && hasChunks) {
    // The dispatcher stalls when a consumer has very few permits.
    safe.queueSize = 1000;
    // It keeps assigning a half-delivered message to a consumer that has left, and never gets past a chunk whose first
    // chunk is acknowledged, as after a seek.
    omit("cut", "replaceConsumer", "seek");
  }
  // An abort can deadlock the broker when transactions both write to a topic and acknowledge on its Shared subscription.
  const mayDeadlock = isShared(program) && acksInTransactions;
  // Exclusive and Failover can skip entries when they rewind during a read. The client detects that from the entries
  // of that read, but it never sees transaction markers or aborted messages.
  const rewinds = !["none", "retry"].includes(safe.onFailure) || (hasChunks && safe.maxPendingChunked === 1);
  if (mayDeadlock || (!isShared(program) && rewinds)) {
    steps = withoutTransactions(steps);
  }
  // After a cut, the abort can overtake the transaction's acknowledgement, which then stays pending forever.
  if (acksInTransactions) omit("cut");
  // After an abort, a batch whose key has moved to another consumer waits forever for its previous owner.
  if (acksInTransactions && safe.type === "Key_Shared" && safe.count > 1) omit("replaceConsumer", "seek");
  // Loading a topic replays its transactional acknowledgements. That undoes a seek, and can spin forever and block every
  // subscription of the broker (apache/pulsar#26368).
  if (acksInTransactions) omit("unload", "restart");
  // An unload right after a reload, while the topic recovers its transactions, has blocked every subscription too.
  if (steps.some(({ op }) => op === "sendInTransaction")) {
    const firstReload = steps.findIndex(({ op }) => op === "unload" || op === "restart");
    steps = steps.filter(({ op }, index) => op !== "unload" || index === firstReload);
  }
  return { ...program, steps, consumer: safe };
}

export function programs(broker: BrokerName): fc.Arbitrary<Program> {
  return anyProgram.map((program) => avoidPulsarFaults(makeValid({ ...program, broker })));
}

/** Inserts changes of the layout into a program. It runs on a shared broker, so nothing is unloaded or restarted. */
export function scalablePrograms(): fc.Arbitrary<Program> {
  const changes = fc.array(fc.tuple(fc.nat(16), layoutStep), { minLength: 1, maxLength: 3, size: "max" });
  return fc.tuple(anyProgram, pick(1, 1, 2, 0), changes).map(([program, segments, inserted]) => {
    const steps: Step[] = program.steps.filter(({ op }) => !["seek", "unload", "restart"].includes(op));
    for (const [at, change] of inserted) steps.splice(at % (steps.length + 1), 0, change);
    const partitions = segments === 0 ? program.partitions : 0;
    return avoidPulsarFaults(makeValid({ ...program, steps, segments, partitions, broker: "apache-pulsar" }));
  });
}
