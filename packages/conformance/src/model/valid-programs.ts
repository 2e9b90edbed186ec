import fc from "fast-check";
import {
  anyProgram,
  BATCH_BYTES,
  brokerSettings,
  type Generated,
  isDisruptive,
  isScalable,
  isShared,
  isWorker,
  layoutStep,
  misbehaves,
  NO_TIMEOUT_MS,
  type Program,
  protections,
  type Step,
  withoutTransactions,
} from "./program.ts";
import { avoidPulsarFaults } from "./pulsar-faults.ts";

/** On real time, no fault or timeout of a disrupted program lasts longer. */
const MAX_REAL_WAIT_MS = 4000;

export function programs(broker: Program["broker"]): fc.Arbitrary<Program> {
  return anyProgram.map((program) => finish({ ...program, broker }));
}

/** Each simulated program has its own broker, so the broker's settings vary too. */
export function simulatedPrograms(drafts: fc.Arbitrary<Generated<typeof anyProgram>>): fc.Arbitrary<Program> {
  return fc.tuple(drafts, brokerSettings, protections).map(([draft, settings, options]) => {
    const { steps, consumer } = draft;
    const acksInTransactions = consumer.ack === "transaction" || consumer.onFailure === "abort";
    const hasTransactions = acksInTransactions || steps.some(({ op }) => op === "sendInTransaction");
    // Without batch index acknowledgement, a batch stays in the backlog unless one consumer sees all its commits.
    const faults = ["close", "cut", "unload", "restart", "seek"];
    const mayMissCommits = consumer.count > 1 || steps.some((one) => isDisruptive(one) || faults.includes(one.op));
    return finish({
      ...draft,
      broker: "simulated",
      ...(consumer.receiving === "worker" && { protections: options }),
      brokerSettings: {
        batchIndexAckEnabled: settings.batchIndexAckEnabled || (acksInTransactions && mayMissCommits),
        transactionCoordinatorEnabled: settings.transactionCoordinatorEnabled || hasTransactions,
      },
    });
  });
}

/**
 * Inserts changes of the layout into a program. It runs on a shared broker, so nothing is unloaded or restarted. The
 * model knows neither the positions nor the timeouts of segments, so there are no readers, workers or disruptions either.
 */
export function scalablePrograms(): fc.Arbitrary<Program> {
  const changes = fc.array(fc.tuple(fc.nat(16), layoutStep), { minLength: 1, maxLength: 3, size: "max" });
  return fc.tuple(anyProgram, fc.constantFrom(1, 1, 2, 0), changes).map(([program, segments, inserted]) => {
    const omitted = ["seek", "unload", "restart", "read", "upload", "inspect"];
    const steps: Step[] = program.steps.filter(
      (one) => !omitted.includes(one.op) && !isDisruptive(one) && (one.op !== "close" || one.what === "consumer"),
    );
    for (const [at, change] of inserted) steps.splice(at % (steps.length + 1), 0, change);
    return finish({
      ...program,
      steps,
      segments,
      partitions: segments === 0 ? program.partitions : 0,
      broker: "apache-pulsar",
      consumer: {
        ...program.consumer,
        receiving: program.consumer.receiving === "worker" ? "listener" : program.consumer.receiving,
        topics: "one",
        forwards: false,
        hasAckTimeout: false,
      },
      client: {
        ...program.client,
        sendTimeoutMs: 0,
        operationTimeoutMs: NO_TIMEOUT_MS,
        transactionTimeoutMs: NO_TIMEOUT_MS,
      },
    });
  });
}

function finish(program: Program): Program {
  return limitWaits(avoidPulsarFaults(withValidSteps(withValidConsumer(withValidWorker(program)))));
}

/** A worker settles its messages itself, cannot seek, and rejects some combinations of options. */
function withValidWorker(program: Program): Program {
  if (!isWorker(program)) return program;
  const consumer = { ...program.consumer, ack: "message" as const, hasAckTimeout: false };
  // A worker does not tell the model when it gives chunks back.
  consumer.maxPendingChunked = 10;
  const worker = { ...program.worker };
  // Here, "nack" stands for a failure of the first attempt.
  if (consumer.onFailure !== "none")
    consumer.onFailure = ["retry", "abort", "deadLetter"].includes(consumer.onFailure) ? "deadLetter" : "nack";
  consumer.queueSize ||= 1;
  worker.isOrdered &&= consumer.type !== "Shared";
  worker.hasBatches &&= !worker.isOrdered;
  if (worker.retryMode === "retryTopic" && consumer.topics !== "one") worker.retryMode = "nack";
  const canNack = isShared(program) && consumer.topics !== "polledPattern";
  if (worker.isOrdered || (worker.retryMode === "nack" && !canNack)) worker.retryMode = "inline";
  // A breaker needs healthy traffic to get past a message that always fails, and only deployments send that.
  const withoutBreaker = consumer.onFailure === "deadLetter" &&
    program.protections && { protections: { ...program.protections, failureThreshold: undefined } };
  return { ...program, ...withoutBreaker, consumer, worker, steps: program.steps.filter(({ op }) => op !== "seek") };
}

/** Replaces settings that the API rejects, or with which the application itself would discard messages. */
function withValidConsumer(program: Program): Program {
  const valid = { ...program.consumer };
  if (valid.type === "Exclusive") valid.count = 1;
  if (valid.ack === "cumulative" && isShared(program)) valid.ack = "message";
  if (valid.ack === "cumulative" && valid.onFailure !== "retry") valid.onFailure = "none";
  if (valid.ack === "cumulative") valid.concurrency = 1;
  if (valid.ack === "list") valid.receiving = "receive";
  if (valid.onFailure === "ackTimeout") valid.hasAckTimeout = true;
  const hasOneTopic = program.partitions === 0 && valid.topics === "one" && valid.onFailure !== "retry";
  if (valid.queueSize === 0 && (!hasOneTopic || isScalable(program))) valid.queueSize = 1;
  let { steps } = program;
  if (program.segments === 0) {
    // A transaction is either classic or scalable, so none can span a migration.
    if (valid.ack === "transaction") valid.ack = "message";
    if (valid.onFailure === "abort") valid.onFailure = "nack";
    steps = withoutTransactions(steps);
  }
  const producers = program.producers.map((spec, index) => ({
    ...spec,
    usesSecondTopic: spec.usesSecondTopic && index > 0 && valid.topics !== "one",
    // Consumers discard unreadable messages, and cannot tell them from those whose key reader failed.
    encryption: spec.encryption === "unreadable" && misbehaves(program, "keyReader") ? "readable" : spec.encryption,
  }));
  return { ...program, steps, producers, consumer: valid };
}

function withValidSteps(program: Program): Program {
  const { count, ack, onFailure } = program.consumer;
  const { batchIndexAckEnabled = true, transactionCoordinatorEnabled = true } = program.brokerSettings ?? {};
  // Such a broker withholds the acknowledged part of an unfinished batch, even after a seek.
  const withholds = isShared(program) && transactionCoordinatorEnabled && !batchIndexAckEnabled;
  // A seek cannot cancel the acknowledgements of another consumer, of a stored id or of a transaction.
  const canSeekNow = count === 1 && ack !== "id" && ack !== "transaction" && onFailure !== "abort" && !withholds;
  const steps = program.steps.map((one): Step => {
    if (one.op === "seek" && one.to === "now" && !canSeekNow) return { ...one, to: "earliest" };
    if (one.op === "close" && one.at === "deadLetter" && onFailure !== "deadLetter") return { ...one, at: "MESSAGE" };
    if (one.op !== "upload") return one;
    if (!program.deduplication) return { op: "send", sends: one.sends };
    // The lines must fit without chunks, and stay in one partition.
    const sends = one.sends.map(({ producer, message }) => {
      const bytes = program.producers[0]?.chunking === "off" ? Math.min(message.bytes, BATCH_BYTES) : message.bytes;
      return { producer, message: { ...message, bytes, key: "a", delayMs: 0 } as const };
    });
    return { ...one, sends };
  });
  return { ...program, steps };
}

/** A disrupted program waits for its timeouts, so they must end while it runs. */
function limitWaits(program: Program): Program {
  const isReal = program.broker !== "simulated";
  // Closing the client can leave a transaction open.
  if (!program.steps.some((one) => isDisruptive(one) || (one.op === "close" && one.what === "client"))) return program;
  const limit = (ms: number): number => Math.min(ms, isReal ? MAX_REAL_WAIT_MS : 30_000);
  const { operationTimeoutMs, transactionTimeoutMs } = program.client;
  return {
    ...program,
    steps: program.steps.map((one) => (isReal && "ms" in one ? ({ ...one, ms: limit(one.ms) } as Step) : one)),
    client: {
      ...program.client,
      operationTimeoutMs: limit(operationTimeoutMs),
      transactionTimeoutMs: limit(transactionTimeoutMs),
    } as Program["client"],
  };
}
