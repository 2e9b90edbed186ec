import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { resolveConsumerOptions } from "../../src/consumer/options/resolve-consumer-options.ts";
import { ScalableConsumer } from "../../src/scalable/scalable-consumer.ts";
import { SegmentSet } from "../../src/scalable/segment-set.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { TestBroker } from "../test-kit.ts";
import { LayoutConnection } from "./layout-connection.ts";
import { FIRST, SCALABLE } from "./layouts.ts";

// Such a subscription may already exist, with a backlog.
it("opens a stream subscription with a slash in its name, and warns", async () => {
  const open = vi.spyOn(SegmentSet.prototype, "open").mockResolvedValue();
  onTestFinished(() => open.mockRestore());
  const logger = { ...silentLogger, warn: vi.fn() };
  const { context } = new TestBroker(() => new LayoutConnection(() => FIRST), {});
  const options = resolveConsumerOptions({ topic: SCALABLE, subscription: "a/b" }, () => 0);
  const consumer = new ScalableConsumer(options, { ...new FakeConsumerBroker().context, ...context, logger });
  await consumer.subscribe([SCALABLE], new AbortController().signal);
  expect(open).toHaveBeenCalledOnce();
  expect(logger.warn.mock.calls).toMatchObject([[expect.any(String), { code: "PULSEWIRE_SUBSCRIPTION_NAME" }]]);
  await consumer.close();
});
