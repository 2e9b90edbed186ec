import fc from "fast-check";
import {
  anyProgram,
  BATCH_BYTES,
  type Generated,
  MAX_MESSAGE_BYTES,
  type MessageSpec,
  type ProducerSpec,
  pick,
} from "./program.ts";

type Draft = Generated<typeof anyProgram>;
type Step = Draft["steps"][number];

/** Pins a few settings and the first steps, to reach a situation that random programs seldom meet. */
interface Theme {
  readonly consumer?: Partial<Draft["consumer"]>;
  readonly producer?: Partial<ProducerSpec>;
  readonly steps: readonly Step[];
}

/** The random steps that follow a theme's own. */
const MAX_RANDOM_STEPS = 5;

/** Sends from the first producer. If `fails` is set, every third message fails. */
function send(count: number, { bytes = 10, fails = false }: Partial<MessageSpec> = {}): Step {
  const message = (n: number): MessageSpec => ({
    bytes,
    isCompressible: false,
    key: n % 4 < 2 ? "a" : "b",
    delayMs: 0,
    fails: fails && n % 3 === 1,
    reuse: "none",
  });
  return { op: "send", sends: Array.from({ length: count }, (_, n) => ({ producer: 0, message: message(n) })) };
}

const drain: Step = { op: "drain" };
const flush: Step = { op: "flush" };
const cut: Step = { op: "cut", at: "now", index: 0 };

const failureBeforeAnyFault = fc
  .record({
    onFailure: pick("nack", "ackTimeout", "retry", "deadLetter"),
    type: pick("Shared", "Key_Shared", "Exclusive"),
    ack: pick("message", "id", "list"),
  })
  .map((consumer): Theme => ({ consumer, steps: [send(5, { fails: true }), drain] }));

const closeMeetsHandlers = fc
  .tuple(pick("listener", "listener", "worker"), pick("consumer", "client"), pick(15, 50))
  .map(
    ([receiving, what, afterMs]): Theme => ({
      consumer: { receiving, count: 1, workMs: 40, ack: "message", onFailure: "none", hasAckTimeout: false },
      steps: [send(8), flush, { op: "close", what, how: "drain", at: "now", afterMs, index: 0 }, drain],
    }),
  );

const cutUnderBackpressure: Theme = {
  producer: { maxPending: 0 },
  steps: [
    send(1),
    flush,
    { op: "outage", how: "stall", sends: [], ms: 300 },
    ...[1, 2, 3].flatMap((): Step[] => [send(4, { bytes: MAX_MESSAGE_BYTES - 2000 }), { op: "sleep", ms: 20 }]),
    cut,
  ],
};

const cutAfterAcknowledgements: Theme = {
  consumer: { onFailure: "none", hasAckTimeout: false },
  steps: [send(4), { op: "sleep", ms: 600 }, cut, send(4), drain],
};

const fullQueues = fc.tuple(pick(0, 2), pick(3, 10)).map(
  ([maxPending, queueSize]): Theme => ({
    producer: { maxPending, blocks: true },
    consumer: { queueSize, workMs: 10 },
    steps: [{ op: "block" }, send(14, { bytes: BATCH_BYTES / 4 }), flush, drain],
  }),
);

const readerReconnects = pick("tableView", "poll", "listener").map(
  (how): Theme => ({
    steps: [
      send(4),
      flush,
      { op: "read", how, start: "earliest", isInclusive: false, seeks: false, queueSize: 3, index: 0 },
      send(7),
      { op: "cut", at: "MESSAGE", index: 1 },
      send(1, { bytes: 0 }),
      drain,
    ],
  }),
);

const theme = fc.oneof(
  { weight: 3, arbitrary: failureBeforeAnyFault },
  { weight: 2, arbitrary: closeMeetsHandlers },
  { weight: 2, arbitrary: pick(cutAfterAcknowledgements, cutUnderBackpressure) },
  fullQueues,
  readerReconnects,
);

export const themedProgram: fc.Arbitrary<Draft> = fc.tuple(anyProgram, theme).map(([program, pinned]) => ({
  ...program,
  steps: [...pinned.steps, ...program.steps.slice(0, MAX_RANDOM_STEPS)],
  producers: program.producers.map((spec, index) => (index === 0 ? { ...spec, ...pinned.producer } : spec)),
  consumer: { ...program.consumer, ...pinned.consumer },
}));
