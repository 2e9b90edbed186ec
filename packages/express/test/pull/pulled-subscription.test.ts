import { expect, it, vi } from "vitest";
import { PulledSubscription, type PulledSubscriptionParts } from "../../src/pull/pulled-subscription.ts";

it("does not open a consumer for an aborted request, which would leak after shutdown", async () => {
  const attach = vi.fn();
  const parts = { availability: { attach }, options: { maxUnacknowledged: 1 } } as unknown as PulledSubscriptionParts;
  const subscription = new PulledSubscription({ topic: "t", subscription: "s" }, parts);
  expect(await subscription.pull(1, 0, AbortSignal.abort())).toEqual([]);
  expect(attach).not.toHaveBeenCalled();
});
