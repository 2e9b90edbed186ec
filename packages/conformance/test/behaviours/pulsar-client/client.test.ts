import { setTimeout } from "node:timers/promises";
import Pulsar, { Client, type Consumer, type Message, MessageId } from "@pulsewire/pulsar-client";
import { expect } from "vitest";
import { connectClient, receiveTexts, sendTexts, textsOf } from "../../../src/pulsar-client/connect-client.ts";
import { TcpProxy } from "../../../src/pulsar-client/tcp-proxy.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered } from "../../../src/suite/receiving.ts";

onEachBroker("pulsar-client: Client", (behaviour) => {
  behaviour("logs the error and continues when a listener throws or rejects", async (context) => {
    const { topic } = context;
    const lines: string[] = [];
    Client.setLogHandler(
      (level, _file, _line, message) => void (level === Pulsar.LogLevel.ERROR && lines.push(message)),
    );
    context.onEnd(async () => Client.setLogHandler(null));
    const client = connectClient(context);
    const seen: string[] = [];
    const rejectingListener = async (message: Message): Promise<void> => {
      seen.push(message.getData().toString());
      throw new Error(`no ${message.getData().toString()} please`);
    };
    const listener = (message: Message): void => {
      seen.push(message.getData().toString());
      throw new Error("not at once either");
    };
    await client.subscribe({ topic, subscription: "a", listener: rejectingListener });
    await client.subscribe({ topic, subscription: "b", listener });
    await client.createReader({ topic, startMessageId: MessageId.latest(), listener: rejectingListener });
    await sendTexts(await client.createProducer({ topic }), ["m-0", "m-1"]);
    await eventually(async () => expect(seen.length).toBe(6));
    await eventually(async () => {
      expect(lines.filter((line) => line.includes("no m-1 please"))).toHaveLength(2);
      expect(lines.filter((line) => line.includes("not at once either"))).toHaveLength(2);
    });
  });

  behaviour("calls a listener with one message at a time and its consumer", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    let [inFlight, maxInFlight] = [0, 0];
    const seen: string[] = [];
    const consumers = new Set<Consumer>();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      listener: async (message, self) => {
        maxInFlight = Math.max(maxInFlight, ++inFlight);
        consumers.add(self);
        await setTimeout(1);
        await self.acknowledge(message);
        inFlight -= 1;
        seen.push(message.getData().toString());
        // Closing from inside the listener must not deadlock.
        if (seen.length === 20) await self.close();
      },
    });
    await expect(consumer.receive()).rejects.toThrow("Failed to receive message: InvalidConfiguration");
    await sendTexts(await client.createProducer({ topic, batchingEnabled: false }), numbered(30));
    await eventually(async () => expect(seen.length).toBeGreaterThanOrEqual(20));
    expect(await consumer.close()).toBeNull();
    expect([maxInFlight, seen, [...consumers]]).toEqual([1, numbered(20), [consumer]]);
    const rest = await client.subscribe({ topic, subscription: "s" });
    expect(await receiveTexts(rest, 10)).toEqual(numbered(10, 20));
  });

  behaviour("registers schemas and leaves payloads unchanged", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const root = Pulsar.ProtobufNativeSchema.createRootFromJson({
      nested: { shop: { nested: { Order: { fields: { id: { type: "string", id: 1 } } } } } },
    });
    const schema = Pulsar.ProtobufNativeSchema.createSchemaInfoFromRoot({
      root,
      rootMessageTypeName: "shop.Order",
      rootFileDescriptorName: "order.proto",
    });
    const consumer = await client.subscribe({ topic, subscription: "s", schema });
    const producer = await client.createProducer({ topic, schema });
    const order = root.lookupType("shop.Order");
    await producer.send({ data: Buffer.from(order.encode({ id: "o-1" }).finish()) });
    expect(order.decode((await consumer.receive(20_000)).getData())).toMatchObject({ id: "o-1" });
    // A client without the type can decode the message with the topic's schema.
    const { PulsarClient, Schema } = await import("@pulsewire/client");
    const native = new PulsarClient({ serviceUrl: context.broker.serviceUrl });
    context.onEnd(() => native.close());
    const reader = await native.createReader({ topic, startMessageId: "earliest", schema: Schema.autoConsume });
    expect((await reader.readNext({ timeoutMs: 20_000 })).value).toMatchObject({ value: { id: "o-1" } });

    const definition = '{"type":"record","name":"a","fields":[{"name":"a","type":"int"}]}';
    const avro = { schemaType: "Avro", schema: definition } as const;
    await expect(client.createProducer({ topic, schema: avro })).rejects.toThrow(
      "Failed to create producer: IncompatibleSchema",
    );
    // Like the official client, this one does not register an Int32 schema.
    await client.createProducer({ topic, schema: { schemaType: "Int32" } });
  });

  behaviour("fails over to a secondary cluster and switches back", async (context) => {
    const { topic, broker } = context;
    const proxy = new TcpProxy(broker.serviceUrl);
    await proxy.open();
    context.onEnd(() => proxy.close());
    const client = new Client({
      serviceUrlProvider: {
        primary: proxy.serviceUrl,
        secondary: [{ serviceUrl: broker.serviceUrl }],
        checkIntervalMs: 50,
        failoverThreshold: 2,
        switchBackThreshold: 2,
      },
    });
    context.onEnd(() => client.close());
    const producer = await client.createProducer({ topic });
    const consumer = await client.subscribe({ topic, subscription: "s" });
    await sendTexts(producer, ["a"]);
    const moves: string[] = [];
    Client.setLogHandler((_level, _file, _line, message) => void moves.push(message));
    context.onEnd(async () => Client.setLogHandler(null));
    const until = (text: string) =>
      eventually(async () => expect(moves.some((line) => line.includes(text))).toBe(true));
    await proxy.close();
    await until(`to=${broker.serviceUrl}`);
    await sendTexts(producer, ["b"]);
    await proxy.open();
    await until(`to=${proxy.serviceUrl}`);
    await sendTexts(producer, ["c"]);
    const received = new Set<string>();
    while (received.size < 3) for (const text of textsOf([await consumer.receive(20_000)])) received.add(text);
  });
});
