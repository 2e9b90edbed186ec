import Pulsar from "@pulsewire/pulsar-client";
import type { Part, PartSetup } from "../part.ts";
import { DURABLE, receiveAll } from "./receive-all.ts";

function connect({ context, token, secondUrl }: PartSetup): Pulsar.Client {
  const { serviceUrl } = context.broker;
  const credentials = token === undefined ? {} : { authentication: new Pulsar.AuthenticationToken({ token }) };
  const client = new Pulsar.Client(
    secondUrl === undefined
      ? { serviceUrl, ...credentials }
      : { serviceUrlProvider: { primary: serviceUrl, secondary: [secondUrl], checkIntervalMs: 200 } },
  );
  context.onEnd(() => client.close());
  return client;
}

export const pulsarClientParts: readonly Part[] = [
  {
    name: "pulsar-client consumer",
    kind: "durable",
    open: async (setup) => {
      const consumer = await connect(setup).subscribe({ topic: setup.topic, ...DURABLE });
      receiveAll(setup, async () => {
        const message = await consumer.receive();
        setup.seen.onValue(message.getData().toString());
        consumer.acknowledge(message).catch(() => {});
      });
    },
  },
  {
    name: "pulsar-client reader",
    kind: "reader",
    open: async (setup) => {
      const { topic, seen } = setup;
      const reader = await connect(setup).createReader({ topic, startMessageId: Pulsar.MessageId.earliest() });
      receiveAll(setup, async () => seen.onValue((await reader.readNext()).getData().toString()));
    },
  },
];
