import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { TimeoutError } from "../../../src/errors.ts";
import { type Options, start } from "../../worker/worker-fixture.ts";

it("fails an attempt that times out, and ignores its late result", async () => {
  const late = new Deferred<void>();
  const signals: AbortSignal[] = [];
  const options: Options = {
    handlerTimeoutMs: 100,
    handler: (_, { signal }) => signals.push(signal) > 1 || late.promise,
  };
  const { advance, failures, connection } = await start(["a"], options);
  await advance(100);
  expect(signals[0]?.reason).toBeInstanceOf(TimeoutError);
  late.resolve();
  await advance(999);
  expect([failures.map(({ error }) => error), connection.acked]).toEqual([[signals[0]?.reason], []]);
  await advance(500);
  expect([signals[1]?.aborted, connection.acked]).toEqual([false, ["1:0"]]);
});
