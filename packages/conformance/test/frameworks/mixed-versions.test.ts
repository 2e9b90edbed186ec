import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { internalsOf } from "@pulsewire/client/internal";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import { WebSocketGateway } from "@pulsewire/gateway";
import { PulsarClientProxy, PulsarServer } from "@pulsewire/nestjs";
import { afterAll, beforeAll, expect, it } from "vitest";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

it.each<[string, (client: PulsarClient) => unknown]>([
  ["createCaller()", (client) => createCaller({ client })],
  ["createPulsar()", (client) => createPulsar({ client })],
  ["WebSocketGateway", (client) => new WebSocketGateway({ client, allowTopics: "any" })],
  ["PulsarServer", (client) => new PulsarServer({ client, subscription: "s" })],
  ["PulsarClientProxy", (client) => new PulsarClientProxy({ client })],
])("%s refuses a client of another version", async (_, create) => {
  await using client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
  Object.assign(internalsOf(client) ?? {}, { version: "0.0.1" });

  expect(() => create(client)).toThrow("upgrade all Pulsewire packages together");
});
