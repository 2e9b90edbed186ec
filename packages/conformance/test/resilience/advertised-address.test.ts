import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { encodeCommand } from "@pulsewire/protocol";
import { afterEach, expect, it } from "vitest";
import { startFaultProxy } from "../../src/fault-proxy/fault-proxy.ts";
import { type ProxiedFrame, pass } from "../../src/fault-proxy/frame-hook.ts";

const topic = "persistent://public/default/advertised";
const cleanups: (() => Promise<unknown>)[] = [];

afterEach(async () => {
  for (const end of cleanups.splice(0).reverse()) await end();
});

function clientOf(serviceUrl: string, listenerName?: string): PulsarClient {
  const client = new PulsarClient({ serviceUrl, listenerName });
  cleanups.push(() => client.close());
  return client;
}

async function roundTrip(client: PulsarClient): Promise<void> {
  const consumer = await client.subscribe({ topic, subscription: "s" });
  const producer = await client.createProducer({ topic });
  await producer.send({ value: Buffer.from("there and back") });
  expect((await consumer.receive()).data.toString()).toBe("there and back");
  await producer.close();
  await consumer.close();
}

it("connects to the listener named by listenerName", async () => {
  const proxy = await startFaultProxy({ target: "pulsar://127.0.0.1:1" });
  cleanups.push(() => proxy.close());
  const broker = await EmbeddedBroker.start({ advertisedListeners: { outside: { serviceUrl: proxy.serviceUrl } } });
  cleanups.push(() => broker.close());
  proxy.retarget(broker.serviceUrl);
  await roundTrip(clientOf(broker.serviceUrl));
  expect(proxy.acceptedConnections).toBe(0);
  await roundTrip(clientOf(broker.serviceUrl, "outside"));
  expect(proxy.acceptedConnections).toBe(1);
});

it("connects through the service URL with proxyToBrokerUrl when the lookup requires it", async () => {
  const broker = await EmbeddedBroker.start({ advertisedAddress: "broker-inside", proxyThroughServiceUrl: true });
  cleanups.push(() => broker.close());
  const proxy = await startFaultProxy({ target: `pulsar://127.0.0.1:${new URL(broker.serviceUrl).port}` });
  cleanups.push(() => proxy.close());
  const named: (string | undefined)[] = [];
  proxy.onFrame(({ command }) => {
    if (command.type === "CONNECT") named.push(command.body.proxyToBrokerUrl);
    return pass;
  });
  await roundTrip(clientOf(proxy.serviceUrl));
  const { port } = new URL(broker.serviceUrl);
  expect(named).toEqual([undefined, `broker-inside:${port}`]);
});

it("follows a topic migration to another cluster without losing messages", async () => {
  const [blue, green] = [await EmbeddedBroker.start({}), await EmbeddedBroker.start({})];
  const proxy = await startFaultProxy({ target: blue.serviceUrl });
  cleanups.push(
    () => proxy.close(),
    () => blue.close(),
    () => green.close(),
  );
  const client = clientOf(proxy.serviceUrl);
  const producer = await client.createProducer({ topic, sendTimeoutMs: 0 });
  const consumer = await client.subscribe({ topic, subscription: "s", subscriptionInitialPosition: "Earliest" });
  await producer.send({ value: Buffer.from("blue") });
  expect((await consumer.receive()).data.toString()).toBe("blue");
  // From here on, blue responds to every PRODUCER and SUBSCRIBE with only TOPIC_MIGRATED.
  const moved = ({ type, command, direction }: ProxiedFrame): Buffer | undefined => {
    if (direction !== "toBroker" || (type !== "PRODUCER" && type !== "SUBSCRIBE")) return undefined;
    const body = command.body as { readonly producerId?: number; readonly consumerId?: number };
    const resourceType = type === "PRODUCER" ? 0 : 1;
    const resourceId = body.producerId ?? body.consumerId ?? -1;
    return Buffer.from(
      encodeCommand("TOPIC_MIGRATED", { resourceType, resourceId, brokerServiceUrl: green.serviceUrl }),
    );
  };
  proxy.onFrame((frame) => {
    const answer = moved(frame);
    if (answer === undefined) return pass;
    frame.connection.inject("toClient", answer);
    return { kind: "drop" };
  });
  const startedAt = performance.now();
  proxy.cutAll();
  await producer.send({ value: Buffer.from("green") });
  expect((await consumer.receive()).data.toString()).toBe("green");
  // The client must not wait for the unanswered requests to time out.
  expect(performance.now() - startedAt).toBeLessThan(5000);
});
