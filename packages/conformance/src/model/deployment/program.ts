import fc from "fast-check";
import { brokerSettings, flag, type Generated, pick, protections, rarely, seldom, weighted } from "../program.ts";

export const CLOSE_TIMEOUT_MS = 60_000;
export const HANDLER_TIMEOUT_MS = 2000;
export const LARGE_BYTES = 8000;
export const QUEUE_BYTES: number = 8 * LARGE_BYTES;
/** Long enough to show whether other keys continue meanwhile. */
const SLOW_WORK_MS = 7000;
/** A draining close cannot wait for this retry. */
const LONG_DELAY_MS = 70_000;
/** These wait behind one slow update of their key. */
const HOT_UPDATES = 120;
const SHARED_RETRY_TOPIC = { ordering: "none", type: "Shared", retryMode: "retryTopic" } as const;

/** A program in which instances of one worker join, leave and crash while they apply updates to a store. */
export type Deployment = Omit<Generated<typeof anyDeployment>, "steps"> & {
  readonly steps: readonly Step[];
  readonly worker: Partial<Generated<typeof protections>>;
  /** Set for a scalable topic: its initial segments. */
  readonly segments?: number;
  /** Set if the publisher uses a topic definition with this option. */
  readonly keyGroups?: number;
};
export type Step =
  | Generated<typeof step>
  | Generated<typeof layoutStep>
  | Generated<typeof flood>
  | Generated<typeof refusal>
  // Only an example uses this step.
  | { readonly op: "cut"; readonly at: "GET_SCHEMA"; readonly index: number };
export type UpdateSpec = Generated<typeof update>;
export type InstanceSpec = Generated<typeof instance>;

const index = fc.nat(5);

const update = fc.record({
  key: pick<string[]>("a", "b", "c", "d", "e"),
  usesSecondTopic: seldom,
  workMs: fc.oneof(
    { withCrossShrink: true },
    weighted(60, pick<number[]>(0, 5, 30, 30, 200)),
    weighted(1, pick(SLOW_WORK_MS)),
  ),
  /** The number of calls that throw. */
  failures: rarely<number | "all" | "nonRetriable">(0, 6, 1, 1, 2, "all", "nonRetriable"),
  bytes: rarely(10, 30, LARGE_BYTES),
});

const instance = fc.record({
  /** A broker orders Failover consumers by name. */
  name: pick("m", "a", "z"),
  /** The fields of its schema, compared with the publisher's. */
  fields: pick("same", "fewer", "more"),
  isSlow: seldom,
  /** How long its handler takes to return once its signal has aborted. */
  cleanupMs: pick(0, 0, 1500),
});

const publish = fc.record({
  op: pick("publish"),
  updates: fc.array(update, { minLength: 1, maxLength: 14, size: "max" }),
  /** With a gap, they are sent three at a time while the following steps run. */
  gapMs: pick(0, 0, 10, 300),
});
const pause = fc.record({ op: pick("sleep"), ms: pick(20, 3, 100, 100, 400, 1200, 6000) });

const gracefulStep = fc.oneof(
  weighted(8, publish),
  weighted(7, pause),
  weighted(3, fc.record({ op: pick("join"), instance })),
  // "restart" stops an instance and then starts one. "deploy" replaces each instance, and starts the new one first.
  weighted(
    6,
    fc.record({ op: pick("leave", "restart", "restart", "deploy"), how: pick("worker", "client"), index, instance }),
  ),
  weighted(1, fc.record({ op: pick("settle") })),
  weighted(1, fc.record({ op: pick("storeOutage"), ms: pick<number[]>(300, 3000) })),
);

const step = fc.oneof(
  weighted(26, gracefulStep),
  weighted(3, fc.record({ op: pick("leave", "restart"), how: pick("crash", "crash", "force"), index, instance })),
  weighted(4, fc.record({ op: pick("cut"), at: pick("now", "now", "ACK", "SEND", "SEND_RECEIPT"), index })),
  // The longest outlasts the send timeout of a retry or dead letter.
  weighted(1, fc.record({ op: pick("outage"), ms: pick(300, 3000, 40_000), index })),
  weighted(3, fc.record({ op: pick("unload", "unload", "unload", "restartBroker"), index })),
  weighted(1, fc.record({ op: pick("pause", "pause", "resume"), index })),
);

const interruption = fc.oneof(
  fc.record({ op: pick("restart"), how: pick("crash", "force"), index, instance }),
  fc.record({ op: pick("cut"), at: pick("now"), index }),
  fc.record({ op: pick("join"), instance }),
);

const crash = fc.record({ op: pick("restart"), how: pick("crash"), index, instance });

const layoutStep = fc.record({ op: pick("split", "merge"), index });

/** Publishes several times as many bytes as an instance may hold, while the store is down. */
const flood = fc.record({
  op: pick("flood"),
  outageMs: pick(3000, 300),
  workMs: pick(0, 30),
  /** Small updates make the receiver queue grow first. */
  startsSmall: seldom,
});

/** The broker refuses the next retries, shared jobs and dead letters, while the consumers stay connected. */
const refusal = fc.record({ op: pick("refuseCopies"), count: pick(1, 2, 5) });

const stepsOf = (one: fc.Arbitrary<Step>, maxLength = 12): fc.Arbitrary<Step[]> =>
  fc.array(one, { maxLength, size: "max" });

const anyDeployment = fc.record({
  steps: fc
    .tuple(publish, fc.oneof(stepsOf(gracefulStep), stepsOf(step), stepsOf(step)))
    .map(([first, rest]): Step[] => [first, ...rest]),
  instances: fc.array(instance, { minLength: 1, maxLength: 2 }),
  topics: pick("one", "one", "list", "pattern"),
  partitions: pick(0, 0, 1, 3),
  schema: pick("json", "avro", "bytes"),
  /** Whether an earlier release has created the retry and dead letter topics, with a field that is now gone. */
  hasOldTopics: seldom,
  brokerSettings,
  producer: fc.record({
    batching: pick("off", "MixedKeys", "Default", "KeyBased"),
    chunks: seldom,
    suppliesIds: seldom,
  }),
  worker: fc.record({
    ordering: pick("none", "none", "key", "topic"),
    type: pick("Shared", "Shared", "Key_Shared", "Failover"),
    concurrency: pick(1, 2, 4),
    batchSize: pick(undefined, undefined, 6),
    retryMode: pick("inline", "nack", "retryTopic"),
    maxAttempts: pick(3, 3, 4, 1),
    retryDelayMs: pick(100, 100, 600, 1500, LONG_DELAY_MS),
    hasTimeout: seldom,
    maxMessagesPerSecond: rarely<number | undefined>(undefined, 3, 4, 20, 2.5),
    queueSize: pick(undefined, undefined, 2),
    ackGroupMs: pick(undefined, undefined, 0, 100),
    ackReceipt: flag,
    shareWork: flag,
    maxCrashes: pick<(number | undefined)[]>(undefined, undefined, undefined, 3),
  }),
});

const simulated = fc
  .tuple(anyDeployment, protections)
  .map(([program, options]): Deployment => ({ ...program, worker: { ...program.worker, ...options } }));

export function deployments(): fc.Arbitrary<Deployment> {
  return simulatedDeployments().map(withValidOptions);
}

/** The five keys share a few groups, so batches mix keys however many instances there are. */
export function groupedDeployments(): fc.Arbitrary<Deployment> {
  return fc.tuple(simulatedDeployments(), pick(2, 1, 3), seldom).map(([program, keyGroups, keepsWorker]) =>
    withValidOptions({
      ...program,
      keyGroups,
      producer: { ...program.producer, batching: "KeyBased" },
      worker: { ...program.worker, ...(!keepsWorker && { ordering: "key" }) },
    }),
  );
}

function simulatedDeployments(): fc.Arbitrary<Deployment> {
  const flooded = fc
    .tuple(simulated, flood, stepsOf(pause, 1))
    .map(([program, first, rest]) => ({ ...program, steps: [first, ...rest] }));
  const hotKey = fc.tuple(simulated, update).map(([program, spec]): Deployment => {
    const queued = { ...spec, bytes: 10, workMs: 0, failures: 0 } as const;
    const updates = [
      { ...queued, workMs: SLOW_WORK_MS } as const,
      ...Array.from({ length: HOT_UPDATES }, () => queued),
    ];
    return { ...program, steps: [{ op: "publish", updates, gapMs: 0 }, ...program.steps.slice(0, 3)] };
  });
  // An instance loses a producer's batch halfway, on a broker that cannot store its progress.
  const interrupted = fc.tuple(simulated, fc.array(update, { minLength: 4, maxLength: 8 }), interruption).map(
    ([program, specs, fault]): Deployment => ({
      ...program,
      instances: program.instances.slice(0, 1),
      brokerSettings: { ...program.brokerSettings, batchIndexAckEnabled: false },
      producer: { ...program.producer, batching: "MixedKeys" },
      steps: [
        // Waits for a Failover consumer to become active.
        { op: "sleep", ms: 1200 },
        { op: "publish", updates: specs.map((spec) => ({ ...spec, workMs: 200 })), gapMs: 0 },
        { op: "sleep", ms: 400 },
        { op: "sleep", ms: 100 },
        fault,
        ...program.steps.slice(0, 4),
      ],
    }),
  );
  // Quick updates make the prefetch grow, and slow ones make an instance return it.
  const slowdown = fc.tuple(simulated, update, instance).map(([program, spec, joining]): Deployment => {
    const updates = Array.from(
      { length: 100 },
      (_, n): UpdateSpec => ({
        ...spec,
        bytes: 10,
        failures: n === 60 ? spec.failures : 0,
        workMs: n < 56 ? 0 : 600 + 100 * (n % 4),
      }),
    );
    return {
      ...program,
      worker: { ...program.worker, ordering: "none", type: "Shared", maxMessagesPerSecond: undefined },
      steps: [{ op: "publish", updates, gapMs: 0 }, { op: "join", instance: joining }, ...program.steps.slice(0, 5)],
    };
  });
  const refused = fc.tuple(simulated, refusal, update, flag).map(
    ([program, first, spec, usesRetryTopic]): Deployment => ({
      ...program,
      worker: { ...program.worker, ...(usesRetryTopic && SHARED_RETRY_TOPIC) },
      steps: [
        first,
        { op: "publish", updates: [{ ...spec, failures: "all" }], gapMs: 0 },
        ...program.steps.slice(0, 3),
      ],
    }),
  );
  // The longer outage makes an open breaker return its messages.
  const storeDown = fc.tuple(simulated, publish, pick(3000, 45_000), pick(2, 5, 1)).map(
    ([program, first, ms, failureThreshold]): Deployment => ({
      ...program,
      worker: { ...program.worker, failureThreshold },
      steps: [first, { op: "sleep", ms: 100 }, { op: "storeOutage", ms }, ...program.steps.slice(0, 5)],
    }),
  );
  // A slow update is interrupted several times, but not always by a crash.
  const crashLoop = fc
    .tuple(
      simulated,
      update,
      pick(2, 3),
      pick(6000, 1200),
      fc.array(fc.oneof(crash, interruption), { minLength: 2, maxLength: 5 }),
    )
    .map(
      ([program, spec, maxCrashes, ms, faults]): Deployment => ({
        ...program,
        worker: { ...program.worker, maxCrashes },
        steps: [
          { op: "publish", updates: [{ ...spec, workMs: SLOW_WORK_MS }], gapMs: 0 },
          ...program.steps.slice(0, 1),
          ...faults.flatMap((fault): Step[] => [{ op: "sleep", ms }, fault]),
        ],
      }),
    );
  // A producer's batch of slow jobs is worth sharing.
  const slowBatch = fc.tuple(simulated, fc.array(update, { minLength: 8, maxLength: 12 }), stepsOf(refusal, 1)).map(
    ([program, specs, refusals]): Deployment => ({
      ...program,
      producer: { ...program.producer, batching: "MixedKeys" },
      worker: { ...program.worker, ...SHARED_RETRY_TOPIC, shareWork: true },
      steps: [
        ...refusals,
        { op: "publish", updates: specs.map((spec) => ({ ...spec, workMs: 200 })), gapMs: 0 },
        ...program.steps.slice(1, 6),
      ],
    }),
  );
  return fc.oneof(
    weighted(18, simulated),
    weighted(3, refused),
    weighted(4, storeDown),
    weighted(4, crashLoop),
    weighted(2, slowBatch),
    weighted(3, slowdown),
    weighted(5, interrupted),
    weighted(3, flooded),
    weighted(1, hotKey),
  );
}

/** These run on real time and on a shared broker, so waits are short and nothing is unloaded or restarted. */
export function scalableDeployments(): fc.Arbitrary<Deployment> {
  return fc.tuple(anyDeployment, pick(1, 2), index, layoutStep).map(([program, segments, at, change]) => {
    const steps = program.steps.slice(0, 8).flatMap((one): Step[] => {
      if (one.op === "outage" || one.op === "unload" || one.op === "restartBroker") return [];
      if (one.op === "sleep" && one.ms > 400) return [{ ...one, ms: 400 }];
      if (one.op === "publish") return [{ ...one, updates: one.updates.map(withShortWork) }];
      // A crashed instance keeps its segments for a minute, unless one of its name takes them.
      return [one.op === "leave" ? { ...one, op: "restart" } : one];
    });
    steps.splice(1 + (at % steps.length), 0, change);
    return withValidOptions({
      ...program,
      steps,
      segments,
      partitions: 0,
      topics: "one",
      hasOldTopics: false,
      brokerSettings: { batchIndexAckEnabled: true, transactionCoordinatorEnabled: true },
      producer: { ...program.producer, chunks: false },
      worker: { ...program.worker, retryDelayMs: 100, hasTimeout: false, maxMessagesPerSecond: undefined },
    });
  });
}

const withShortWork = (spec: UpdateSpec): UpdateSpec => (spec.workMs > 30 ? { ...spec, workMs: 30 } : spec);

/** Replaces the combinations that the API rejects or the guide warns of. */
function withValidOptions(program: Deployment): Deployment {
  const worker = { ...program.worker };
  const producer = { ...program.producer };
  let { steps, instances } = program;
  if (worker.ordering !== "none") {
    worker.type = worker.ordering === "key" ? "Key_Shared" : "Failover";
    worker.retryMode = "inline";
    worker.batchSize = undefined;
  }
  if (worker.retryMode === "retryTopic" && program.topics === "pattern") worker.retryMode = "nack";
  if (worker.retryMode === "nack" && worker.type === "Failover") worker.type = "Shared";
  if (needsOneInstance({ ...program, worker })) {
    instances = instances.slice(0, 1);
    steps = steps.flatMap((one): Step[] => (one.op === "join" ? [] : ["how" in one ? { ...one, op: "restart" } : one]));
  }
  worker.shareWork &&= worker.type === "Shared" && worker.retryMode === "retryTopic";
  if (isFlooded(program)) {
    worker.maxCrashes = undefined;
    // The held bytes are measured on the wire, which needs whole messages and prompt acknowledgements.
    producer.chunks = false;
    worker.ackGroupMs = undefined;
  }
  return { ...program, steps, instances, worker, producer };
}

export function isFlooded({ steps }: Deployment): boolean {
  return steps[0]?.op === "flood";
}

/** Returns the delay that follows a failed attempt. */
export function retryDelayMs({ worker }: Deployment, attempt: number): number {
  return worker.retryDelayMs * Math.min(2 ** (attempt - 1), 3);
}

/** The broker routes a batch by its first key, so batches with several keys only keep their order on one instance. */
export function needsOneInstance({ worker, producer, segments }: Deployment): boolean {
  return worker.type === "Key_Shared" && producer.batching === "MixedKeys" && segments === undefined;
}
