// @module-tag long
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { type CliContext, cliJson, jsonLines, runCli } from "../../../src/cli/run-cli.ts";
import { keepMessages } from "../../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const order = (...names: string[]) =>
  Schema.avro<object>({
    type: "record",
    name: "Order",
    fields: names.map((name) => ({ name, type: ["null", "string"], default: null })),
  });

async function versionsOf({ admin }: CliContext, topic: string): Promise<object[]> {
  const all = await admin.schemas.getAllSchemas(topic);
  return all.map(({ type, schemaData, properties }) => ({
    type,
    data: Buffer.from(schemaData).toString(),
    properties,
  }));
}

onEachBroker("pulsewire schemas", (behaviour) => {
  behaviour("copies every version to a partitioned topic through a partition", async (context) => {
    const { admin, topic, broker } = context;
    const copy = context.newTopic();
    await admin.topics.createPartitionedTopic(copy, 2);
    for (const schema of [order("id"), order("id", "note")]) await admin.schemas.createSchema(topic, schema);
    const { stdout: input } = await runCli(context, ["schemas", "list", topic]);
    const { stdout } = await runCli(context, ["schemas", "create", `${copy}-partition-1`], { input });
    const registered = { topic: copy, type: "AVRO", cluster: broker.adminUrl };
    expect(jsonLines(stdout)).toEqual([registered, registered]);
    expect(await versionsOf(context, copy)).toEqual(await versionsOf(context, topic));
    expect(await admin.topics.getList(context.namespace)).not.toContain(topic);
  });

  behaviour("copies a key/value schema whose key is a bare Avro type", async (context) => {
    const { admin, connect, topic } = context;
    const copy = context.newTopic();
    const schema = Schema.keyValue(Schema.avro('"string"'), order("id"), "SEPARATED");
    await admin.topics.createPartitionedTopic(topic, 2);
    await connect().createProducer({ topic, schema });
    const { stdout: input } = await runCli(context, ["schemas", "show", topic]);
    expect(await runCli(context, ["schemas", "create", copy], { input })).toMatchObject({ code: 0 });
    const consumer = await connect().subscribe({ topic: copy, subscription: "s", schema: Schema.autoConsume });
    const values = ['{"key":"eu","value":{"id":"1"}}', '{"key":"eu","value":{"id":"2","note":"a"}}'];
    const { code, stderr } = await runCli(context, ["produce", copy, ...values]);
    expect(code).toBe(2);
    expect(stderr).toMatch(/value 2: the topic's schema has no field "value.note".*\(1 message stored\)/);
    expect((await consumer.receive()).value?.value).toEqual({ key: "eu", value: { id: "1" } });
  });

  behaviour("refuses exactly the schemas whose producers the broker would refuse", async (context) => {
    const { admin, connect, since } = context;
    const withField = (type: string, value: string) =>
      `{"type":"record","name":"R","fields":[{"name":"f","type":${type},"default":${value}}]}`;
    const cases = [
      ["AVRO", withField('["float","null"]', "1.0"), true],
      ["AVRO", withField('["float","null"]', "null"), since("4.1")],
      ["JSON", withField('{"type":"array","items":["null","int"]}', "[1]"), since("4.1")],
      ["PROTOBUF", withField('"string"', "null"), false],
      ["JSON", '{"type":"object","id":"order","properties":{}}', false],
    ] as const;
    for (const [type, definition, isUsable] of cases) {
      const [checked, unchecked] = [context.newTopic(), context.newTopic()];
      const info = { name: "", type, schemaData: Buffer.from(definition), properties: {} };
      const register = () => admin.schemas.createSchema(unchecked, info);
      // A second registration makes the same comparison as a producer, and fails without retries.
      const isAccepted = await register()
        .then(register)
        .then(
          () => true,
          () => false,
        );
      const { code } = await runCli(context, ["schemas", "create", checked], {
        input: JSON.stringify({ type, definition }),
      });
      const stored = await versionsOf(context, checked);
      expect([isAccepted, code, stored.length], definition).toEqual(isUsable ? [true, 0, 1] : [false, 2, 0]);
      if (isUsable) await connect().createProducer({ topic: checked, schema: { ...Schema.bytes, info } });
    }
  });

  behaviour("says what a deletion leaves undecodable", async (context) => {
    const { admin, connect, topic, broker } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    await keepMessages(connect(), topic);
    const producer = await connect().createProducer({ topic, schema: order("id"), batchingEnabled: false });
    for (const id of ["1", "2"]) await producer.send({ value: { id } });
    await producer.close();
    const plan = {
      topic,
      versions: 1,
      unreadable: { count: 2, unit: "entries", bound: "up to" },
      cluster: broker.adminUrl,
    };
    const remove = (flag: string) => cliJson(context, "schemas", "delete", `${topic}-partition-0`, flag);
    expect(await remove("--dry-run")).toEqual([{ ...plan, dryRun: true }]);
    expect(await remove("--yes")).toEqual([{ ...plan, deleted: true }]);
    expect(await remove("--yes")).toMatchObject([{ deleted: false }]);
    const { stdout, stderr } = await runCli(context, ["read", topic]);
    expect(jsonLines(stdout)).toHaveLength(2);
    expect(stderr).toMatch(/^warning: cannot decode message .*no longer has version 0.*\n$/);
  });
});
