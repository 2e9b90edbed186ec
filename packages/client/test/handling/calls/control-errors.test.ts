import { expect, it, vi } from "vitest";
import { RetryLaterError } from "../../../src/index.ts";
import { start } from "../../worker/worker-fixture.ts";

it.for([
  [90_000, 90_000],
  [50, 50],
  [undefined, 1000],
  [Number.NaN, 1000],
  [-1, 1000],
] as const)(
  "retries a RetryLaterError with a delay of %s after %i ms, despite nonRetriable",
  async ([given, delayMs]) => {
    const error = new RetryLaterError("rate limited", given);
    const handler = vi.fn<() => Promise<void>>().mockRejectedValueOnce(error);
    const { advance, failures } = await start(["a"], { handler, nonRetriable: [Error] });
    await advance(0);
    await advance(delayMs - 1);
    expect(handler).toHaveBeenCalledTimes(1);
    await advance(1);
    expect(handler).toHaveBeenCalledTimes(2);
    expect(failures).toMatchObject([{ error, attempt: 1, reason: "rate limited" }]);
  },
);
