import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient, Schema } from "@pulsewire/client";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { ControlTopic } from "../src/requests/control-topic.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

/** Returns a control topic whose name has a persistent topic with a schema. */
async function setUp(operationTimeoutMs = 30_000) {
  const serviceUrl = pulsar.serviceUrl;
  const persistent = pulsar.topic();
  await using owner = new PulsarClient({ serviceUrl });
  await owner.createProducer({ topic: persistent, schema: Schema.string });
  const client = new PulsarClient({ serviceUrl, operationTimeoutMs });
  onTestFinished(() => client.close());
  const topic = `non-${persistent}`;
  const errors: unknown[] = [];
  return { control: new ControlTopic(client, topic, (error) => errors.push(error)), topic, errors };
}

it.for([
  ["GET_SCHEMA", "a lost connection"],
  ["GET_SCHEMA", "ServiceNotReady"],
  ["PARTITIONED_METADATA", "ServiceNotReady"],
] as const)("does not risk a schema if %s first fails with %s", async ([type, failure]) => {
  const { control, topic, errors } = await setUp();
  const command = pulsar.faults.incoming(type, { topic });
  const fault = failure === "a lost connection" ? command.closeConnection() : command.refuse(failure);
  await Promise.all([control.open(), fault.hit()]);
  expect([control.isReady, control.isRefused, errors]).toMatchObject([false, true, [{ code: "NOT_ALLOWED" }]]);
});

it("stays closed while the broker cannot answer the check, and asks again at the next use", async () => {
  const { control, topic, errors } = await setUp(200);
  const fault = pulsar.faults.incoming("GET_SCHEMA", { topic, times: Number.POSITIVE_INFINITY }).closeConnection();
  await control.open();
  expect([control.isReady, control.isRefused, errors]).toMatchObject([false, false, [{ retryable: true }]]);
  fault.remove();
  await expect.poll(() => control.open().then(() => control.isRefused), { timeout: 10_000 }).toBe(true);
});

it("subscribes if the role may not check", async () => {
  const { control, topic } = await setUp();
  pulsar.faults.incoming("GET_SCHEMA", { topic }).refuse("AuthorizationError");
  await control.open();
  expect(control.isReady).toBe(true);
});

it("closes quietly during the check", async () => {
  const { control, topic, errors } = await setUp();
  const fault = pulsar.faults.incoming("GET_SCHEMA", { topic }).swallow();
  void control.open();
  await fault.hit();
  await control.close();
  expect([control.isReady, errors]).toEqual([false, []]);
});
