import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { afterAll, beforeAll, expect, it } from "vitest";
import { ControlTopic } from "../src/requests/control-topic.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

it("a service stays ready if it loses its control topic", async () => {
  await using client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
  const topic = `non-${pulsar.topic()}`;
  const errors: unknown[] = [];
  const control = new ControlTopic(client, topic, (error) => errors.push(error));
  await control.open();
  // The topic may be a caller's.
  expect((await client.checkHealth()).attachments).toEqual([]);
  pulsar.faults.incoming("SUBSCRIBE", { topic, times: Number.POSITIVE_INFINITY }).refuse("AuthorizationError");
  pulsar.faults.closeConsumers(topic);
  await expect.poll(() => errors, { timeout: 20_000, interval: 10 }).toMatchObject([{ code: "AUTHORIZATION" }]);
  expect([control.isRefused, await client.checkReadiness()]).toMatchObject([true, { isReady: true }]);
});
