import { Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ClientsModule, type ReadPacket } from "@nestjs/microservices";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient, Schema } from "@pulsewire/client";
import { firstValueFrom, lastValueFrom } from "rxjs";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { PULSAR_PROPERTIES, PulsarClientProxy, PulsarRecord, type PulsarSendError } from "../src/index.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

it("registers with ClientsModule and fails pending requests on shutdown", async () => {
  const options = { client: { serviceUrl: pulsar.serviceUrl } };
  @Module({ imports: [ClientsModule.register([{ name: "ORDERS", customClass: PulsarClientProxy, options }])] })
  class AppModule {}

  const app = await NestFactory.createApplicationContext(AppModule, { logger: false });
  const client = app.get<PulsarClientProxy>("ORDERS");
  const topic = pulsar.topic();
  const answer = lastValueFrom(client.send(topic, "anybody?")).catch((error: unknown) => error);
  await pulsar.topics.waitFor(topic);
  await pulsar.topics.get(topic).waitForMessages(1);
  await app.close();
  expect(await answer).toMatchObject({ code: "ALREADY_CLOSED" });
});

it("creates no reply topic for events and reopens after close", async () => {
  const client = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl } });
  const topic = pulsar.topic();
  const before = pulsar.topics.list();
  await firstValueFrom(client.emit(topic, { n: 1 }));
  await client.close();
  await firstValueFrom(client.emit(topic, new PulsarRecord({ n: 2 }, { key: "k", eventTime: 7 })));
  await client.close();
  const stored = await pulsar.topics.get(topic).messages();
  expect(stored.map(({ text, key }) => [text, key])).toEqual([
    ['{"n":1}', undefined],
    ['{"n":2}', "k"],
  ]);
  expect(pulsar.topics.list().filter((name) => !before.includes(name))).toEqual([topic]);
});

it("emits sendError when an event cannot be published", async () => {
  const client = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl } });
  const failed = new Promise<PulsarSendError>((resolve) => client.on("sendError", resolve));
  const circular: unknown[] = [];
  circular.push(circular);
  client.emit("orders", circular).subscribe({ error: () => {} });
  expect(await failed).toMatchObject({
    topic: "persistent://public/default/orders",
    error: { code: "SCHEMA_SERIALIZATION" },
  });
  await client.close();
});

it("reports each failed event of a batch and publishes the others", async () => {
  await using client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
  const topic = pulsar.topic();
  const producer = await client.createProducer({ topic });
  const send = vi.spyOn(producer, "send");
  vi.spyOn(client, "createProducer").mockResolvedValue(producer);
  const proxy = new PulsarClientProxy({ client });
  const failures: unknown[] = [];
  proxy.on("sendError", ({ error }) => failures.push(error));
  const invalid = new PulsarRecord(0, { eventTime: -1 });
  const circular: unknown[] = [];
  circular.push(circular);

  const receipts = await firstValueFrom(proxy.emitBatch(topic, [1, 2]));
  expect(receipts.map(({ messageId }) => messageId.batchIndex)).toEqual([0, 1]);
  const code = "INVALID_MESSAGE";
  await expect(firstValueFrom(proxy.emitBatch(topic, [3, invalid, 4, invalid]))).rejects.toMatchObject({ code });
  await expect(firstValueFrom(proxy.emitBatch(topic, [circular, 5]))).rejects.toThrow("circular");
  await proxy.close();
  expect(failures).toMatchObject([{ code }, { code }, { code: "SCHEMA_SERIALIZATION" }]);
  expect((await pulsar.topics.get(topic).messages()).map(({ text }) => text).join("")).toBe("12345");
  expect(send).not.toHaveBeenCalled();
});

it("encodes a batch's values with their schema at once, even if the queue is full", async () => {
  const values = [1, 2, 3, 4, 5].map((id) => ({ id }));
  const onSendAcknowledgement = (): void => {
    for (const value of values) value.id = 0;
  };
  const producer = { schema: Schema.json(), maxPendingMessages: 1, interceptors: [{ onSendAcknowledgement }] };
  const proxy = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl }, producer });
  const topic = pulsar.topic();
  await firstValueFrom(proxy.emitBatch(topic, values));
  await proxy.close();
  const stored = await pulsar.topics.get(topic).messages();
  expect(stored.map(({ text }) => text)).toEqual([1, 2, 3, 4, 5].map((id) => `{"id":${id}}`));
});

it("rejects a string as a batch, instead of publishing its characters", async () => {
  const proxy = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl } });
  await expect(firstValueFrom(proxy.emitBatch(pulsar.topic(), "abc" as never))).rejects.toThrow(TypeError);
  await proxy.close();
});

it("passes each event of a batch to a subclass's dispatchEvent()", async () => {
  class Doubling extends PulsarClientProxy {
    protected override dispatchEvent<T>(packet: ReadPacket<number>): Promise<T> {
      return super.dispatchEvent({ ...packet, data: packet.data * 2 });
    }
  }
  const proxy = new Doubling({ client: { serviceUrl: pulsar.serviceUrl } });
  const topic = pulsar.topic();
  await firstValueFrom(proxy.emitBatch(topic, [1, 2]));
  await proxy.close();
  expect((await pulsar.topics.get(topic).messages()).map(({ text }) => text)).toEqual(["2", "4"]);
});

it("emits sendError for events that fail before dispatch, even if a listener throws", async () => {
  const serviceUrl = process.env["A_VARIABLE_THAT_IS_NOT_SET"] ?? "";
  const client = new PulsarClientProxy({ client: { serviceUrl } });
  const failures: (readonly [topic: string, message: string])[] = [];
  client.on("sendError", () => {
    throw new Error("out of order");
  });
  client.on("sendError", ({ topic, error }) => failures.push([topic, (error as Error).message]));
  client.emit("orders", 1);
  client.emit("orders", undefined);
  client.emit(/orders/, 1);
  await expect(firstValueFrom(client.emitBatch("orders", [1]))).rejects.toMatchObject({
    code: "INVALID_CONFIGURATION",
  });
  await expect.poll(() => failures.length, { timeout: 20_000 }).toBe(4);
  const noUrl = ["persistent://public/default/orders", expect.stringContaining("serviceUrl must be") as unknown];
  expect(failures.filter(([topic]) => topic !== "/orders/")).toEqual([
    [noUrl[0], expect.stringContaining("null")],
    noUrl,
    noUrl,
  ]);
  await client.close();
});

it("flushes events and fails requests issued just before close", async () => {
  const client = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl } });
  const states: string[] = [];
  client.status.subscribe((state) => states.push(state));
  const topic = pulsar.topic();
  client.emit(topic, "last words");
  const answer = lastValueFrom(client.send(topic, "anybody?")).catch((error: unknown) => error);
  await client.close();
  expect((await pulsar.topics.get(topic).messages()).map(({ text }) => text)).toContain('"last words"');
  expect(await answer).toMatchObject({ code: "ALREADY_CLOSED" });
  await pulsar.topics.get(topic).waitForProducers(0);
  expect(states.at(-1)).toBe("closed");
});

it("uses the topic's or record's schema and respects maxProducers", async () => {
  const [first, second] = [pulsar.topic(), pulsar.topic()];
  const producers = { [first]: { schema: Schema.string as Schema<unknown> } };
  const client = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl }, producers, maxProducers: 1 });
  await firstValueFrom(client.emit(first, "text"));
  await firstValueFrom(client.emit(second, new PulsarRecord("more", { schema: Schema.string as Schema<unknown> })));
  await pulsar.topics.get(first).waitForProducers(0);
  await firstValueFrom(client.emit(first, "again"));
  expect((await pulsar.topics.get(first).messages()).map(({ text }) => text)).toEqual(["text", "again"]);
  expect((await pulsar.topics.get(second).messages()).map(({ text }) => text)).toEqual(["more"]);
  await client.close();
});

it("publishes a record's message fields", async () => {
  const client = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl } });
  const topic = pulsar.topic();
  const options = { sequenceId: 7n, orderingKey: Buffer.from("o"), deliverAt: 2 ** 40, properties: { source: "shop" } };
  await firstValueFrom(client.emit(topic, new PulsarRecord(1, options)));
  const [stored] = await pulsar.topics.get(topic).messages();
  expect(stored).toMatchObject({ sequenceId: 7n, deliverAtMs: 2 ** 40, properties: { source: "shop" } });
  expect(stored?.orderingKey?.toString()).toBe("o");
  await client.close();
});

it("fails a request whose reply cannot be decoded", async () => {
  const client = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl } });
  const other = client.unwrap<PulsarClient>();
  const topic = pulsar.topic();
  await other.subscribe({
    topic,
    subscription: "a service in another language",
    messageListener: async ({ properties }) => {
      const replies = await other.createProducer({ topic: properties[PULSAR_PROPERTIES.replyTo] ?? "" });
      const { id, sequence, end } = PULSAR_PROPERTIES;
      const own = { [id]: properties[id] ?? "", [sequence]: "0", [end]: "1" };
      await replies.send({ value: Buffer.from("{ no json"), properties: own });
    },
  });
  await expect(lastValueFrom(client.send(topic, 1))).rejects.toThrow(SyntaxError);
  await client.close();
});

it("publishes the bytes that a buffer had when it was emitted", async () => {
  const client = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl } });
  const topic = pulsar.topic();
  const buffer = Buffer.from("a");
  client.emit(topic, buffer);
  buffer.write("b");
  client.emitBatch(topic, [buffer]);
  buffer.write("c");
  await client.close();
  expect((await pulsar.topics.get(topic).messages()).map(({ text }) => text).sort()).toEqual(["a", "b"]);
});
