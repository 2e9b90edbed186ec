import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { PulsarAdmin } from "@pulsewire/admin";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import { Deferred, silentLogger } from "@pulsewire/protocol/internal";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { expect, it, onTestFinished, vi } from "vitest";

const topic = "tasks";
const logger = { ...silentLogger };

/** New brokers number their entries alike, so each one's ids are also valid positions in the other. */
async function startRegion(partitions: number) {
  const broker = await EmbeddedBroker.start();
  const { serviceUrl } = broker;
  const client = new PulsarClient({ serviceUrl });
  onTestFinished(() => client.close().then(() => broker.close()));
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
  const producer = await client.createProducer({ topic });
  return { serviceUrl, send: (text: string) => producer.send({ key: "ada", value: Buffer.from(text) }) };
}

it.each([0, 2])("reports a gap to a WebSocket reader of %i partitions only after a switch", async (partitions) => {
  const [east, west] = [await startRegion(partitions), await startRegion(partitions)];
  const pulsar = createPulsar({ serviceUrl: east.serviceUrl, clientOptions: { geoReplication: "standby" }, logger });
  const sockets: Socket[] = [];
  const server = createServer().on("connection", (socket) => sockets.push(socket));
  let online = Promise.resolve();
  pulsar.websocket({ allowTopics: [topic], authorize: () => online.then(() => true) }).attach(server);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => pulsar.close().then(() => void server.close()));
  const whileAway = async (work: () => unknown): Promise<void> => {
    const back = new Deferred<void>();
    online = back.promise;
    for (const socket of sockets.splice(0)) socket.destroy();
    await work();
    back.resolve();
  };

  await using page = new PulsarWebSocketClient({
    serviceUrl: `ws://127.0.0.1:${(server.address() as AddressInfo).port}`,
  });
  const reader = await page.createReader({ topic, startMessageId: "earliest" });
  const seen: string[] = [];
  reader.on("gap", ({ code }) => void seen.push(code));
  const readUpTo = async (last: string): Promise<string[]> => {
    while (seen.at(-1) !== last) seen.push(Buffer.from((await reader.readNext()).data).toString());
    return seen.splice(0);
  };

  await east.send("a");
  await readUpTo("a");
  await whileAway(() => east.send("b"));
  expect(await readUpTo("b")).toEqual(["b"]);

  for (const text of ["x", "y", "z"]) await west.send(text);
  await whileAway(() => pulsar.client.updateServiceUrl(west.serviceUrl));
  expect(await readUpTo("z")).toEqual(["UNKNOWN_POSITION", "x", "y", "z"]);

  // A reader that is connected during a switch gets its gap then, and not again.
  pulsar.client.updateServiceUrl(east.serviceUrl);
  expect(await readUpTo("b")).toEqual(["UNKNOWN_POSITION", "a", "b"]);
  await whileAway(() => east.send("c"));
  expect(await readUpTo("c")).toEqual(["c"]);

  // During an outage, the page returns before the switch, and its reader opens after it.
  await west.send("end");
  const createReader = pulsar.client.createReader.bind(pulsar.client);
  vi.spyOn(pulsar.client, "createReader").mockImplementationOnce((options, call) => {
    const opening = createReader(options, call);
    pulsar.client.updateServiceUrl(west.serviceUrl);
    return opening;
  });
  await whileAway(() => {});
  expect(await readUpTo("end")).toEqual(["UNKNOWN_POSITION", "x", "y", "z", "end"]);
});
