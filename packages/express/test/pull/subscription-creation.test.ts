import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient, Schema, TokenAuthentication } from "@pulsewire/client";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import type { ExpressPulsarOptions } from "../../src/index.ts";
import { printedLines, SOON, startLockedBroker } from "../operator.ts";
import { addCleanup, pulsarFor } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const ALWAYS = Number.POSITIVE_INFINITY;

function mount(topic: string, options: Partial<ExpressPulsarOptions> = {}) {
  const { lines, logger } = printedLines();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger, ...options });
  pulsar.pull({ allow: [{ topic, subscription: "jobs" }] });
  return { pulsar, printed: () => lines.join("\n") };
}

const untilCreated = (topic: string) => vi.waitFor(() => broker.topics.get(topic).waitForBacklog("jobs", 0), SOON);

it("creates the subscription after an outage that outlasts the operation timeout", async () => {
  const topic = broker.topic();
  using outage = broker.faults.stall();
  const { printed } = mount(topic, { clientOptions: { operationTimeoutMs: 200 } });
  await expect.poll(printed, SOON).toContain('could not create subscription "jobs"');
  outage.remove();
  await untilCreated(topic);
});

it("reports a missing grant, and creates the subscription once it has the grant", async () => {
  const { broker: locked, admin, tokenOf } = await startLockedBroker();
  await admin.topics.createNonPartitionedTopic("orders");
  const clientOptions = { authentication: new TokenAuthentication(tokenOf("shop")) };
  const { printed } = mount("orders", { serviceUrl: locked.serviceUrl, clientOptions });
  await expect.poll(printed, SOON).toMatch(/PULSEWIRE_REFUSED .*could not create subscription "jobs".*grant/u);
  await admin.topics.grantPermission("orders", "shop", ["consume"]);
  await expect.poll(() => admin.topics.getSubscriptions("orders"), SOON).toEqual(["jobs"]);
});

it("lets a consumer with a schema join the new topic at the same time", async () => {
  const topic = broker.topic();
  using closing = broker.faults.incoming("CLOSE_CONSUMER", { topic }).swallow();
  const { pulsar } = mount(topic, { connectTimeoutMs: 50 });
  await closing.hit();
  await expect(pulsar.client.subscribe({ topic, subscription: "s", schema: Schema.string })).resolves.toBeDefined();
});

it("finishes creating the subscription when it closes", async () => {
  const topic = broker.topic();
  using slow = broker.faults.incoming("LOOKUP", { topic }).delay(50);
  const { pulsar } = mount(topic);
  await slow.hit();
  await pulsar.close();
  await broker.topics.get(topic).waitForBacklog("jobs", 0);
});

it("stops trying when it closes, also on a client that stays open", async () => {
  const topic = broker.topic();
  using refusal = broker.faults.incoming("SUBSCRIBE", { topic, times: ALWAYS }).refuse("ServiceNotReady");
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, operationTimeoutMs: 600_000 });
  addCleanup(() => client.close());
  const subscribe = vi.spyOn(client, "subscribe");
  const { pulsar, printed } = mount(topic, { serviceUrl: undefined, client, connectTimeoutMs: 50 });
  await refusal.hit();
  await pulsar.close();
  await expect(subscribe.mock.results[0]?.value).rejects.toThrow();
  expect([subscribe.mock.calls.length, printed()]).toEqual([1, ""]);
});
