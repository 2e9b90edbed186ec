import type { ScalableTopicDAG } from "@pulsewire/protocol";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { resolveConsumerOptions } from "../../src/consumer/options/resolve-consumer-options.ts";
import { ScalableConsumer } from "../../src/scalable/scalable-consumer.ts";
import { SegmentSet } from "../../src/scalable/segment-set.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { TestBroker } from "../test-kit.ts";
import { LayoutConnection } from "./layout-connection.ts";
import { CLASSIC, FIRST, MIGRATED, SCALABLE } from "./layouts.ts";

async function subscribe(layout: ScalableTopicDAG, given: object) {
  const open = vi.spyOn(SegmentSet.prototype, "open").mockResolvedValue();
  onTestFinished(() => open.mockRestore());
  const warn = vi.fn();
  const logger = { ...silentLogger, warn };
  const { context } = new TestBroker(() => new LayoutConnection(() => layout), {});
  const options = resolveConsumerOptions({ topic: SCALABLE, subscription: "a/b", ...given }, () => 0);
  const consumer = new ScalableConsumer(options, { ...new FakeConsumerBroker().context, ...context, logger });
  onTestFinished(() => consumer.close());
  const error = await consumer.subscribe([SCALABLE], new AbortController().signal).catch((cause: unknown) => cause);
  return { error, opened: open.mock.calls.length, warnings: warn.mock.calls.map(([, fields]) => fields.code) };
}

it.each([
  ["Exclusive", FIRST],
  ["Failover", MIGRATED],
  ["Key_Shared", FIRST],
])("refuses a subscription name that would stop %s at the first split", async (subscriptionType, layout) => {
  expect(await subscribe(layout, { subscriptionType })).toMatchObject({
    error: { code: "INVALID_CONFIGURATION", problems: [{ option: "subscription", given: '"a/b"' }] },
    opened: 0,
  });
});

it.each([
  ["a Shared consumer, which can drain it", FIRST, { subscriptionType: "Shared" }, []],
  ["a non-durable subscription", FIRST, { subscriptionMode: "NonDurable" }, []],
  ["a topic that is not migrated, and warns", CLASSIC, {}, ["PULSEWIRE_SUBSCRIPTION_NAME"]],
])("accepts that name for %s", async (_, layout, given, warnings) => {
  expect(await subscribe(layout, given)).toEqual({ error: undefined, opened: 1, warnings });
});
