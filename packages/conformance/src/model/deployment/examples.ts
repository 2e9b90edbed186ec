import { drain, program, send, stall } from "../examples/builders.ts";
import type { Program } from "../program.ts";
import {
  crash,
  cut,
  deployment,
  instance,
  join,
  longWait,
  publish,
  slowUpdate,
  takeKeyGroup,
  unload,
  wait,
} from "./builders.ts";
import { type Deployment, LARGE_BYTES, type Step } from "./program.ts";

/** A deployment or program that is written by hand, so that it reaches its rare situation whatever the generators do. */
export interface Example {
  readonly program: Deployment | Program;
  /** Matches the log of a run that has reached the situation. */
  readonly reaches: RegExp;
}

/** Restarts while the acknowledgement of key "b" waits for an earlier batch of key "a". */
function restartBehind(earlier: Step[], retryDelayMs: 100 | 70_000 = 100): Deployment {
  const mixed = publish(4, (n) => ({ key: n === 1 ? "a" : "b", workMs: n > 1 ? 900 : 0 }));
  return {
    ...deployment(
      { ordering: "key", type: "Key_Shared", retryMode: "inline", concurrency: 4, retryDelayMs },
      [wait, ...earlier, mixed, { op: "sleep", ms: 20 }, { ...crash, how: "worker" }],
      { batching: "MixedKeys" },
    ),
    brokerSettings: { batchIndexAckEnabled: true, transactionCoordinatorEnabled: false },
  };
}

export const EXAMPLES: Readonly<Record<string, Example>> = {
  "a failing key does not hold up its key group": {
    program: {
      ...deployment(
        { ordering: "key", type: "Key_Shared", retryMode: "inline", retryDelayMs: 70_000 },
        [
          publish(3, (n) => (n === 1 ? { failures: 1 } : { key: "b" })),
          wait,
          publish(2, () => ({ key: "b" })),
          longWait,
          unload,
        ],
        { batching: "KeyBased" },
      ),
      keyGroups: 1,
    },
    reaches: /sent #1 \(a, 1:0:-1:1\).*failed #1.*applied #4.*step unload/s,
  },
  "a bad message that has opened the breaker lets its key group move in the end": {
    program: {
      ...deployment(
        { ordering: "key", type: "Key_Shared", retryMode: "inline", failureThreshold: 1 },
        [publish(1, () => ({ failures: "all" })), wait, takeKeyGroup, publish(1, () => ({ key: "b" }))],
        { batching: "KeyBased" },
      ),
      keyGroups: 1,
    },
    reaches: /z1 starts.*dead letter #0.*z1 applied #1/s,
  },
  "a close gives up a batch that waits for the same key on another topic": {
    program: {
      ...deployment(
        { ordering: "key", type: "Key_Shared", retryMode: "inline" },
        [
          publish(1, () => ({ failures: "all" })),
          publish(2, (n) => ({ key: n === 0 ? "a" : "b", usesSecondTopic: true })),
          { op: "sleep", ms: 20 },
          { ...crash, how: "worker" },
        ],
        { batching: "KeyBased" },
      ),
      topics: "pattern",
      keyGroups: 1,
    },
    reaches: /applied #2.*m0 stops.*applied #2/s,
  },
  "a redelivery succeeds before the retry of the first delivery arrives": {
    program: program(
      {
        producers: [{ batching: "MixedKeys" }],
        consumer: { type: "Shared", count: 2, queueSize: 1, workMs: 40, ack: "list", onFailure: "retry" },
      },
      [send({ fails: true }, { fails: true }, {}), { op: "sleep", ms: 20 }, { op: "cut", at: "now", index: 0 }],
    ),
    reaches: /received #1 as 1:.*step cut.*received #1 as 1:.*received #1 as 2:/s,
  },
  "a chosen delay outlasts a refunded attempt and a disconnect": {
    program: {
      ...deployment({ concurrency: 1, retryMode: "nack", failureThreshold: 2, chosenDelayMs: 5000 }, [
        publish(1),
        { op: "sleep", ms: 100 },
        { op: "storeOutage", ms: 3000 },
        publish(1),
        { ...cut, at: "ACK" },
        cut,
      ]),
      instances: [{ ...instance, isSlow: true }],
    },
    reaches: /is disconnected.*failed #0.*opened its circuit breaker.*is disconnected in ACK.*applied #0/s,
  },
  "a send timeout fails the rest of a list": {
    program: program({ producers: [{ maxPending: 2 }], client: { sendTimeoutMs: 1000 } }, [
      send({}),
      drain,
      stall(3000),
      send(...Array.from({ length: 9 }, () => ({}))),
    ]),
    reaches: /sending #9 failed: TimeoutError/,
  },
  "the next instance keeps the delay of a retry that a close has passed on": {
    program: deployment({ failureThreshold: 5, retryDelayMs: 70_000 }, [
      publish(1, () => ({ failures: 1 })),
      wait,
      { ...crash, how: "worker" },
    ]),
    reaches: /failed #0.*stops \(worker\).*runs #0 \(.*\), attempt 2/s,
  },
  "a refused dead letter repeats no other message of its batch": {
    program: deployment(
      { maxAttempts: 1 },
      [{ op: "refuseCopies", count: 1 }, publish(2, (n) => (n === 0 ? { failures: "all" } : { workMs: 900 }))],
      { batching: "MixedKeys" },
    ),
    reaches: /runs #1.*cannot copy #0.*applied #1/s,
  },
  "a call has an ack timeout while the breaker is closed": {
    program: deployment({ retryMode: "nack", hasAckTimeout: true, failureThreshold: 5 }, [slowUpdate]),
    reaches: /runs #0 \(.*\), attempt 2/,
  },
  "a close that leaves a last attempt finishes the other batches": {
    program: deployment(
      { retryMode: "inline", retryDelayMs: 600 },
      [
        publish(2, (n) => ({ failures: 2 * n })),
        { op: "sleep", ms: 100 },
        publish(4, () => ({ workMs: 900 })),
        wait,
        { ...crash, how: "worker" },
      ],
      { batching: "MixedKeys" },
    ),
    reaches: /failed #1.*applied #2.*stops \(worker\).*applied #5.*has stopped.*starts/s,
  },
  "a close soon after an unload does not count as a crash": {
    program: deployment({ maxCrashes: 2, retryMode: "inline", retryDelayMs: 70_000 }, [
      publish(1, () => ({ workMs: 7000, failures: 3 })),
      wait,
      { ...crash, how: "worker" },
      ...[1, 2].flatMap((): Step[] => [wait, wait, unload, { op: "sleep", ms: 400 }, { ...crash, how: "worker" }]),
    ]),
    reaches: /(runs #0.*step unload.*stops \(worker\).*){2}runs #0/s,
  },
  "a handler that slows down returns its prefetch, but no started entry": {
    program: deployment({}, [publish(60), wait, publish(30, (n) => ({ workMs: 900 + 300 * (n % 2) })), wait, join]),
    reaches: /returns its prefetch/,
  },
  "an open breaker keeps a batch that is partly finished": {
    program: deployment(
      { retryMode: "nack", failureThreshold: 2 },
      [publish(8, () => ({ workMs: 900 })), wait, { op: "storeOutage", ms: 45_000 }, join],
      { batching: "MixedKeys" },
    ),
    reaches: /applied #0.*opened its circuit breaker/s,
  },
  "a message is retried although its copy is refused": {
    program: deployment({}, [{ op: "refuseCopies", count: 1 }, publish(1, () => ({ failures: 1 }))]),
    reaches: /cannot copy #0/,
  },
  "a message is retried if the connection ends before its dead letter is sent": {
    program: {
      ...deployment({ maxAttempts: 1, retryDelayMs: 70_000 }, [
        { op: "cut", at: "GET_SCHEMA", index: 0 },
        publish(1, () => ({ failures: "all" })),
      ]),
      schema: "json",
    },
    reaches: /could not dead-letter.*attempt 2.*dead letter #0/s,
  },
  "the delay of a refused copy replaces the ack timeout of its batch": {
    program: deployment(
      { hasAckTimeout: true, retryDelayMs: 70_000 },
      [{ op: "refuseCopies", count: 1 }, publish(2, (n) => (n === 0 ? { failures: 1 } : { workMs: 7000 }))],
      { batching: "MixedKeys" },
    ),
    reaches: /runs #1.*cannot copy #0.*applied #1.*runs #0/s,
  },
  "a close finishes a batch of which a message was shared before any ran": {
    program: deployment(
      { concurrency: 1, shareWork: true, maxMessagesPerSecond: 2.5 },
      [
        publish(2),
        { op: "sleep", ms: 400 },
        publish(2),
        { op: "sleep", ms: 100 },
        { op: "sleep", ms: 20 },
        { ...crash, how: "worker" },
      ],
      { batching: "MixedKeys" },
    ),
    reaches: /stops \(worker\).*runs #2.*has stopped.*runs #3 \(a, \d+:\d+:-1\)/s,
  },
  "a close retries a batch that an acknowledgement waits for": {
    program: restartBehind([publish(2, (n) => ({ failures: n === 0 ? 1 : 0 }))]),
    reaches: /failed #0.*applied #2.*stops \(worker\).*applied #1.*has stopped.*starts/s,
  },
  "a close starts a batch that an acknowledgement waits for": {
    program: restartBehind([publish(1, () => ({ workMs: 200 })), publish(2)]),
    reaches: /applied #3.*stops \(worker\).*runs #1.*has stopped.*starts/s,
  },
  "a close runs no more of a batch whose acknowledgement waits for a late retry": {
    program: restartBehind([publish(2, (n) => ({ failures: n === 0 ? 1 : 0 }))], 70_000),
    reaches: /applied #2.*stops \(worker\)(?:(?!runs).)*has stopped.*starts/s,
  },
  "a close starts no batch behind one that it gives up": {
    program: restartBehind(
      [publish(2, (n) => (n === 0 ? { workMs: 200 } : { key: "c", failures: 1 })), publish(2)],
      70_000,
    ),
    reaches: /applied #4.*stops \(worker\)(?:(?!runs).)*has stopped.*starts/s,
  },
  "a batch that two crashed instances acknowledged in parts leaves the backlog after an unload": {
    program: {
      ...deployment(
        { retryMode: "inline", retryDelayMs: 70_000, hasAckTimeout: true },
        [
          join,
          publish(2, (n) => (n === 0 ? { failures: 1 } : { workMs: 1200 })),
          wait,
          { op: "sleep", ms: 400 },
          { ...crash, index: 1 },
          crash,
        ],
        { batching: "MixedKeys" },
      ),
      brokerSettings: { batchIndexAckEnabled: false, transactionCoordinatorEnabled: true },
    },
    reaches: /unloading for the split batches.*applied #1/s,
  },
  "two unloads start no second series of retries on one instance": {
    program: deployment(
      { concurrency: 1, retryDelayMs: 1500 },
      [publish(12, (n) => (n === 4 ? { failures: "all" } : { workMs: 500 })), wait, wait, wait, unload, wait, unload],
      { batching: "MixedKeys" },
    ),
    reaches: /failed #4.*step unload.*runs #0.*step unload.*runs #0.*dead letter #4/s,
  },
  "a job runs although it cannot be shared": {
    program: deployment({ shareWork: true }, [{ op: "refuseCopies", count: 2 }, publish(10, () => ({ workMs: 900 }))], {
      batching: "MixedKeys",
    }),
    reaches: /cannot copy/,
  },
  "a call that outlasts its ack timeout and fails uses one attempt": {
    program: deployment({ retryMode: "nack", hasAckTimeout: true, hasTimeout: true }, [join, slowUpdate]),
    reaches: /m0 runs #0.*m1 runs #0|m1 runs #0.*m0 runs #0/s,
  },
  "a delay that the handler chooses in an outage outlasts a reconnect": {
    program: deployment({ retryMode: "inline", failureThreshold: 1, chosenDelayMs: 5000 }, [
      publish(1, () => ({ failures: 1 })),
      wait,
      cut,
    ]),
    reaches: /opened its circuit breaker.*is disconnected/s,
  },
  "a failure after an outage uses an attempt": {
    program: deployment({ retryMode: "inline", failureThreshold: 2 }, [
      publish(2, (n) => ({ failures: n === 1 ? "all" : 1 })),
    ]),
    reaches: /closed its circuit breaker.*dead letter #1/s,
  },
  "a handler's batch that outlasts its ack timeout and fails its last attempt is split": {
    program: deployment({ type: "Failover", retryMode: "inline", batchSize: 6, maxAttempts: 1, hasAckTimeout: true }, [
      publish(2, (n) => (n === 0 ? { failures: "all" } : { workMs: 7000 })),
    ]),
    reaches: /failed #1.*dead letter #0/s,
  },
  "a bad message does not reopen the breaker with one handler's batch after another": {
    program: deployment(
      { retryMode: "nack", batchSize: 6, failureThreshold: 1, hasTimeout: true, hasAckTimeout: true, concurrency: 4 },
      [slowUpdate],
      { batching: "MixedKeys" },
    ),
    reaches: /closed its circuit breaker.*opened its circuit breaker.*dead letter #0/s,
  },
  "two crashes make a dead letter": {
    program: deployment({ maxCrashes: 2 }, [
      publish(1, () => ({ workMs: 40_000 })),
      longWait,
      crash,
      longWait,
      crash,
      longWait,
      crash,
    ]),
    reaches: /dead letter #0/,
  },
  "a close gives up a batch that waits for a suspect": {
    program: deployment(
      { type: "Key_Shared", retryMode: "nack", concurrency: 1, maxCrashes: 2 },
      [
        wait,
        publish(4, () => ({ workMs: 200 })),
        { op: "sleep", ms: 400 },
        { op: "sleep", ms: 100 },
        crash,
        publish(2, (n) => ({ key: n === 0 ? "b" : "a" })),
        { op: "sleep", ms: 400 },
        { ...crash, how: "worker" },
      ],
      { batching: "MixedKeys" },
    ),
    reaches: /applied #4.*stops \(worker\).*runs #4/s,
  },
  "a close finishes a batch while a suspect from another topic waits to run alone": {
    program: {
      ...deployment(
        { ordering: "topic", type: "Failover", retryMode: "inline", concurrency: 1, maxCrashes: 2 },
        [
          wait,
          publish(4, () => ({ workMs: 200 })),
          { op: "sleep", ms: 400 },
          { op: "sleep", ms: 100 },
          crash,
          publish(2, (n) => ({ usesSecondTopic: true, workMs: n === 0 ? 7000 : 0 })),
          longWait,
          { ...crash, how: "client" },
        ],
        { batching: "MixedKeys" },
      ),
      topics: "list",
    },
    reaches: /runs #4.*stops \(client\).*applied #5.*has stopped.*runs #0/s,
  },
  "a lost connection is no crash": {
    program: deployment({ maxCrashes: 2 }, [
      publish(1, () => ({ workMs: 40_000 })),
      longWait,
      crash,
      longWait,
      join,
      cut,
      longWait,
      { ...cut, index: 1 },
      longWait,
      cut,
    ]),
    reaches: /m2 runs #0/,
  },
  "a reconnect during a write to the crash topic holds up no call": {
    program: deployment({ maxCrashes: 2 }, [wait, { op: "cut", at: "SEND", index: 0 }, publish(1)]),
    reaches: /is disconnected in SEND.*runs #0/s,
  },
  "a key waits for a minute after it has moved between two chunks": {
    program: deployment(
      { ordering: "key", type: "Key_Shared", retryMode: "inline", queueSize: 2 },
      [
        publish(1),
        wait,
        { op: "pause", index: 0 },
        publish(1, () => ({ key: "b", bytes: LARGE_BYTES })),
        wait,
        { op: "join", instance: { ...instance, name: "a" } },
        wait,
      ],
      { chunks: true },
    ),
    reaches: /dropped an incomplete chunked message/,
  },
};
