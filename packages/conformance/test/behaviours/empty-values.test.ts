// @module-tag long-on-pulsar
import { Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import protobuf from "protobufjs";
import descriptors from "protobufjs/ext/descriptor.js";
import { expect } from "vitest";
import { serve } from "../../src/express/serve.ts";
import { compact } from "../../src/suite/compact.ts";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

const { root } = protobuf.parse('syntax = "proto3"; message Stock { int32 count = 1; }');
const Stock = root.lookupType("Stock");
const fileDescriptorSet = descriptors.FileDescriptorSet.encode(root.toDescriptor("proto3")).finish();
const native = Schema.protobufNative<object>(Stock, { fileDescriptorSet, messageType: "Stock" });
const definition = { type: "record", name: "Stock", fields: [{ name: "count", type: "int", default: 0 }] };

onEachBroker("a value without bytes", (behaviour) => {
  const cases: readonly (readonly [string, Schema<unknown>, unknown, boolean])[] = [
    ["Protobuf's defaults", Schema.protobuf<object>(Stock, { definition }), { count: 0 }, true],
    ["native Protobuf's defaults", native, { count: 0 }, true],
    ["an empty string", Schema.string, "", false],
    ["an empty buffer", Schema.bytes, Buffer.alloc(0), false],
    ["an Avro record without fields", Schema.avro({ ...definition, fields: [] }), {}, false],
  ];
  for (const [name, schema, value, isKept] of cases) {
    behaviour(`${isKept ? "keeps" : "deletes"} its key for ${name}`, async ({ connect, topic, admin }) => {
      const client = connect();
      await keepMessages(client, topic);
      const producer = await client.createProducer({ topic, schema });
      for (const key of ["empty", "null"]) await producer.send({ key, value });
      await producer.send({ key: "null", value: null });
      const keys = async () => [...(await client.createTableView({ topic, schema, requireCompaction: false })).keys()];
      expect(await keys()).toEqual(isKept ? ["empty"] : []);
      await compact(admin, topic);
      expect(await keys()).toEqual(isKept ? ["empty"] : []);
    });
  }

  behaviour("keeps a pair's Protobuf value, and leaves its key as other clients write it", async (context) => {
    const { connect, topic, admin } = context;
    const client = connect();
    const schema = Schema.keyValue(native, native, "SEPARATED");
    const consumer = await client.subscribe({ topic, subscription: "s", schema });
    const producer = await client.createProducer({ topic, schema });
    for (const count of [0, 1]) await producer.send({ value: { key: { count }, value: { count: 0 } } });
    expect((await receive(consumer, 2)).map(({ key }) => key ?? "")).toEqual(["", "CAE="]);
    await compact(admin, topic);
    const view = await client.createTableView({ topic, schema, requireCompaction: false });
    expect(view.get("CAE=")).toMatchObject({ key: { count: 1 }, value: { count: 0 } });
  });

  behaviour("keeps Protobuf's defaults from a page, and shows no reader the filler", async (context) => {
    const decode = (data: Uint8Array) =>
      Stock.decode(Object.assign(protobuf.Reader.create(data), { discardUnknown: false }));
    const schema = {
      ...Schema.protobuf<object>({ encode: (value) => Stock.encode(value), decode }, { definition }),
      info: native.info,
    };
    const topic = defineTopic({ name: context.topic, schema });
    const client = context.connect();
    const typed = await client.subscribe({ topic, subscription: "typed" });
    const any = await client.subscribe({ topic: topic.name, subscription: "any", schema: Schema.autoConsume });
    const serviceUrl = await serve(context, (_, pulsar, server) => {
      pulsar.websocket({ allowTopics: [{ topic, publish: true }] }).attach(server);
    });
    const page = new PulsarWebSocketClient({ serviceUrl });
    context.onEnd(() => page.close());
    await (await page.createProducer({ topic: topic.name })).send({ key: "tea", value: new Uint8Array() });
    const { data, value } = await typed.receive();
    expect(data.toString("hex")).toBe("f8e10900");
    expect(Object.getOwnPropertyNames(value)).toEqual([]);
    expect((await any.receive()).value?.value).toEqual({ count: 0 });
  });
});
