import type { Fault } from "./fault.ts";

const caughtBy = "conformance/test/simulation/requests.test.ts";

/** Faults that the gate's seeded requests must catch. */
export const REQUEST_FAULTS: readonly Fault[] = [
  {
    name: "a caller permits every copy of a request",
    file: "client/src/requests/reply-consumer.ts",
    find: "pending.permittedRun ??= run;",
    replace: "pending.permittedRun = run;",
    caughtBy,
  },
  {
    name: "a reply stream joins two different runs",
    file: "client/src/requests/reply-stream.ts",
    find: " || run.checksum !== expected",
    replace: "",
    caughtBy,
  },
  {
    name: "a second run cannot continue a stream that it repeats",
    file: "client/src/requests/reply-stream.ts",
    find: "run.checksum !== expected",
    replace: "true",
    caughtBy,
  },
  {
    name: "a call times out if one permission is lost",
    file: "nestjs/src/requests/at-most-once.ts",
    find: "const REPEAT_MS = 250;",
    replace: "const REPEAT_MS = 60_000;",
    caughtBy,
  },
  {
    name: "a quiet stream stays open after its caller has gone",
    file: "nestjs/src/requests/stream-watchdog.ts",
    find: "this.#call.abort(new CancelledError(reason));",
    replace: "if (this.#lastReplyAtMs !== undefined) this.#call.abort(new CancelledError(reason));",
    caughtBy,
  },
  {
    name: "requests exceed concurrency after their caller was silent",
    file: "nestjs/src/requests/at-most-once.ts",
    find: "await slots.reacquire(call);",
    replace: "",
    caughtBy,
  },
];
