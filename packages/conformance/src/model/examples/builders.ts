// The parts of the example programs.
import {
  type MessageSpec,
  NO_TIMEOUT_MS,
  type ProducerSpec,
  type Program,
  type Step,
  type StepOf,
} from "../program.ts";

type Settings = Partial<Pick<Program, "partitions" | "schema" | "brokerSettings" | "interleavesProducers">> & {
  readonly [Part in "consumer" | "worker" | "client" | "protections"]?: Partial<Program[Part]>;
} & { readonly producers?: readonly Partial<ProducerSpec>[] };

/** By default, one Exclusive consumer receives single messages, and acknowledges each at once. */
export function program(settings: Settings, steps: readonly Step[]): Program {
  const { producers = [{}], consumer, worker, client, protections, ...rest } = settings;
  return {
    broker: "simulated",
    steps,
    partitions: 0,
    deduplication: false,
    schema: "bytes",
    interleavesProducers: false,
    producers: producers.map((producer) => ({
      batching: "off",
      chunking: "off",
      compression: "NONE",
      encryption: "off",
      maxPending: 0,
      blocks: true,
      usesSecondTopic: false,
      ...producer,
    })),
    consumer: {
      type: "Exclusive",
      count: 1,
      topics: "one",
      queueSize: 1000,
      receiving: "receive",
      concurrency: 1,
      batchWaitMs: 30,
      workMs: 0,
      forwards: false,
      ack: "message",
      ackReceipt: false,
      ackGroupMs: 0,
      hasAckTimeout: false,
      batchIndexAck: true,
      onFailure: "none",
      maxPendingChunked: 10,
      chunkExpiryMs: 2000,
      ...consumer,
    },
    worker: {
      isOrdered: false,
      hasBatches: false,
      retryMode: "inline",
      retryDelayMs: 100,
      handlerTimeoutMs: 0,
      maxMessagesPerSecond: undefined,
      ...worker,
    },
    client: {
      sendTimeoutMs: 0,
      operationTimeoutMs: 2000,
      transactionTimeoutMs: NO_TIMEOUT_MS,
      memoryLimitBytes: 0,
      sharesSignal: false,
      hasLargeMessages: false,
      ...client,
    },
    protections: {
      failureThreshold: undefined,
      maxCrashes: undefined,
      hasAckTimeout: false,
      chosenDelayMs: undefined,
      ...protections,
    },
    ...rest,
  };
}

type Send = Partial<MessageSpec> & { readonly producer?: number };

export const sends = (...specs: Send[]): StepOf<"send">["sends"] =>
  specs.map(({ producer = 0, ...spec }) => ({
    producer,
    message: { bytes: 10, isCompressible: false, key: "a", delayMs: 0, fails: false, reuse: "none", ...spec },
  }));
/** Three or six messages are sent as a list. */
export const send = (...specs: Send[]): Step => ({ op: "send", sends: sends(...specs) });
export const sendInTransaction = (...specs: Send[]): Step => ({ op: "sendInTransaction", sends: sends(...specs) });
export const sleep = (ms: StepOf<"sleep">["ms"]): Step => ({ op: "sleep", ms });
export const cut = (at: StepOf<"cut">["at"], index = 0): Step => ({ op: "cut", at, index });
export const seek = (to: StepOf<"seek">["to"], index = 0): Step => ({ op: "seek", to, index });
export const stall = (ms: StepOf<"outage">["ms"]): Step => ({ op: "outage", how: "stall", sends: [], ms });
export const misbehave = (who: StepOf<"misbehave">["who"], how: StepOf<"misbehave">["how"], index = 0): Step => ({
  op: "misbehave",
  who,
  how,
  index,
});
export const read = (
  start: StepOf<"read">["start"],
  how: StepOf<"read">["how"] = "poll",
  index = 0,
): StepOf<"read"> => ({
  op: "read",
  how,
  start,
  isInclusive: false,
  seeks: false,
  queueSize: 1000,
  index,
});
export const forceClose = (what: StepOf<"close">["what"]): Step => ({
  op: "close",
  what,
  how: "force",
  at: "now",
  afterMs: 0,
  index: 0,
});
export const flush: Step = { op: "flush" };
export const drain: Step = { op: "drain" };
export const commit: Step = { op: "commit" };
