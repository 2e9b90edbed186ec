import { setTimeout } from "node:timers/promises";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { expect, it, vi } from "vitest";
import { SteadyTraffic } from "../../src/suite/steady-traffic.ts";

it("stops sending when its producer is closed", async () => {
  await using broker = await EmbeddedBroker.start();
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const producer = await client.createProducer({ topic: "numbers" });
  await producer.close();
  const send = vi.spyOn(producer, "send");
  const traffic = new SteadyTraffic(producer);
  const firstSends = send.mock.calls.length;
  // Outlasts the pause between sends.
  await setTimeout(20);
  expect((await traffic.stop()).rejected).toEqual(Array(firstSends).fill("ALREADY_CLOSED"));
});
