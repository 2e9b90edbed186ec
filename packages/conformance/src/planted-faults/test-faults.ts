import type { Fault } from "./fault.ts";

/** Faults in corners that few tests reach, each with the test file that must catch it. */
export const TEST_FAULTS: readonly Fault[] = [
  {
    name: "an acknowledgement waits for only one of two earlier batches",
    file: "client/src/handling/jobs/held-messages.ts",
    find: "if (--later.blockers > 0) continue;",
    replace: "later.blockers = 0;",
    caughtBy: "client/test/handling/jobs/held-messages.test.ts",
  },
  {
    name: "a close drops a retry's delay",
    file: "client/src/handling/job-flow.ts",
    find: "leavesNow) this.#publish(job, delayMs);",
    replace: "leavesNow) this.#publish(job, this.#workload.drain === undefined ? delayMs : 0);",
    caughtBy: "conformance/test/behaviours/worker-closing-retries.test.ts",
  },
  {
    name: "followEvents resumes from an old id at its second reconnect",
    file: "websocket/src/events/follow-events.ts",
    find: 'if (id !== "") query.set(',
    replace: 'if (id !== "" && !query.has("lastEventId")) query.set(',
    caughtBy: "websocket/test/events/follow-events.test.ts",
  },
  {
    name: "a definition's key of 0 is dropped",
    file: "protocol/src/definitions/define.ts",
    find: "encoded.output : value) ?? undefined;",
    replace: "encoded.output : value) || undefined;",
    caughtBy: "client/test/producer/defined-message.test.ts",
  },
];
