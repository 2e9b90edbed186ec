// @module-tag long-on-pulsar
import { Schema } from "@pulsewire/client";
import { schemaVersionFromBytes } from "@pulsewire/protocol";
import { expect } from "vitest";
import { z } from "zod";
import { type CliContext, runCli } from "../../../src/cli/run-cli.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { receive } from "../../../src/suite/receiving.ts";

type AnySchema = Schema<unknown>;

const record = (...strings: string[]) => ({
  type: "record",
  name: "Order",
  namespace: "shop",
  fields: [{ name: "id", type: "int" }, ...strings.map((name) => ({ name, type: ["null", "string"], default: null }))],
});
const [first, second] = [Schema.json({ definition: record() }), Schema.json({ definition: record("note") })];
const worker = Schema.json({ validator: z.object({ id: z.int() }) });
const [avro, newerAvro] = [Schema.avro(record()), Schema.avro(record("note"))];
const pair = (key: object, value: object, encoding: "SEPARATED" | "INLINE" = "SEPARATED") =>
  Schema.keyValue(key as AnySchema, value as AnySchema, encoding);

interface Origin {
  readonly versions: readonly object[];
  /** The schema of each dead letter. */
  readonly stored: readonly object[];
  /** The version of each copy. */
  readonly replayed: readonly (number | undefined)[];
  readonly partitions?: number;
}

const ORIGINS: Record<string, Origin> = {
  "JSON with several versions": { versions: [first, second], stored: [worker, first, second], replayed: [1, 0, 1] },
  "JSON with partitions": { versions: [first], stored: [worker], replayed: [0], partitions: 2 },
  "a SEPARATED pair": {
    versions: [pair(first, first)],
    stored: [pair(worker, worker), pair(Schema.bytes, worker)],
    replayed: [0, 0],
  },
  "an INLINE pair": {
    versions: [pair(Schema.string, first, "INLINE")],
    stored: [pair(Schema.string, second, "INLINE")],
    replayed: [0],
  },
  "a pair with an Avro key": { versions: [pair(avro, first)], stored: [pair(avro, worker)], replayed: [0] },
  "a pair that had another encoding": {
    versions: [pair(first, first), pair(first, second, "INLINE")],
    stored: [pair(worker, worker)],
    replayed: [0],
  },
  "Avro that was JSON": { versions: [first, avro], stored: [worker], replayed: [0] },
  "Avro that has the version": { versions: [avro, newerAvro], stored: [avro], replayed: [0] },
};

async function setPolicy({ admin, namespace }: CliContext, name: string, body: unknown): Promise<void> {
  const path = `/admin/v2/namespaces/${namespace}/${name}`;
  await admin.request(name === "schemaValidationEnforced" ? "POST" : "PUT", path, { body });
  await eventually(async () => expect(await admin.request("GET", path)).toBe(body));
}

/** Creates an origin, and stores its dead letters in the test's topic. Each one's payload is its index. */
async function prepare(context: CliContext, { versions, stored, partitions }: Omit<Origin, "replayed">) {
  const { admin } = context;
  const [client, topic] = [context.connect(), context.newTopic()];
  if (partitions !== undefined) await admin.topics.createPartitionedTopic(topic, partitions);
  for (const version of versions) await client.createProducer({ topic, schema: version as AnySchema });
  const consumer = await client.subscribe({ topic, subscription: "s" });
  const producer = await client.createProducer({ topic: context.topic, batchingEnabled: false });
  const properties = { REAL_TOPIC: partitions === undefined ? topic : `${topic}-partition-1` };
  for (const [index, each] of stored.entries()) {
    // As plain data, a validator's schema is registered after another client's too.
    const { info } = each as AnySchema;
    const schema = { ...Schema.bytes, info: info && { ...info } };
    await producer.send({ value: Buffer.from(String(index)), schema, properties });
  }
  return {
    topic,
    countVersions: async () => (await admin.schemas.getAllSchemas(topic).catch(() => [])).length,
    copies: async (count = stored.length) =>
      (await receive(consumer, count)).map(({ data, schemaVersion }) => [
        Number(data.toString()),
        schemaVersion && Number(schemaVersionFromBytes(schemaVersion)),
      ]),
  };
}

/** Lets the dead letter topic hold every type. */
async function setUp(context: CliContext): Promise<void> {
  await setPolicy(context, "schemaCompatibilityStrategy", "ALWAYS_COMPATIBLE");
  await context.admin.topics.createSubscription(context.topic, "hold", "earliest");
}

const replay = (context: CliContext, ...flags: string[]) =>
  runCli(context, ["dead-letters", "replay", context.topic, ...flags]);

onEachBroker("the schemas of replayed dead letters", (behaviour) => {
  for (const strategy of ["BACKWARD", "FULL"]) {
    behaviour(`add no version to an origin under ${strategy}`, async (context) => {
      await setUp(context);
      const prepared = [];
      for (const [title, origin] of Object.entries(ORIGINS))
        prepared.push({ title, ...origin, ...(await prepare(context, origin)) });
      await setPolicy(context, "schemaCompatibilityStrategy", strategy);
      if (strategy === "FULL") await setPolicy(context, "schemaValidationEnforced", true);
      expect(await replay(context)).toMatchObject({ code: 0, stderr: "" });
      for (const { title, versions, replayed, countVersions, copies } of prepared) {
        expect(await countVersions(), title).toBe(versions.length);
        expect(await copies(), title).toEqual([...replayed.entries()]);
      }
    });
  }

  behaviour("add a version for Avro, with one warning", async (context) => {
    await setUp(context);
    const plain = await prepare(context, { versions: [avro], stored: [avro, newerAvro, newerAvro] });
    const half = await prepare(context, { versions: [pair(avro, first)], stored: [pair(newerAvro, first)] });
    const empty = await prepare(context, { versions: [], stored: [pair(avro, first)] });
    const { code, stderr } = await replay(context);
    expect(code).toBe(0);
    expect(stderr.match(/(?<=warning: .* as a new version of )[^,]+/g)?.sort()).toEqual(
      [plain.topic, half.topic, empty.topic].sort(),
    );
    expect([await plain.countVersions(), await half.countVersions()]).toEqual([2, 2]);
  });

  behaviour("leave a topic without a schema as it is, and warn if it may have lost one", async (context) => {
    await setUp(context);
    const plain = await prepare(context, { versions: [], stored: [worker, pair(worker, worker)] });
    const lost = await prepare(context, { versions: [first], stored: [first, first] });
    await context.admin.schemas.deleteSchema(lost.topic);
    const { code, stderr } = await replay(context);
    expect([code, stderr.match(/\S+(?= has no schema)/g)]).toEqual([0, [lost.topic]]);
    for (const { countVersions, copies } of [plain, lost])
      expect([await countVersions(), await copies()]).toEqual([0, [...[undefined, undefined].entries()]]);
  });

  behaviour("keep JSON off a topic that has only another type", async (context) => {
    await setUp(context);
    const { countVersions } = await prepare(context, { versions: [avro], stored: [worker] });
    await setPolicy(context, "schemaCompatibilityStrategy", "FULL");
    expect(await replay(context)).toMatchObject({ code: 1, stderr: expect.stringMatching(/AVRO/) });
    expect(await countVersions()).toBe(1);
  });

  behaviour("hold up no later dead letter if the origin refuses the first", async (context) => {
    await setUp(context);
    const { copies } = await prepare(context, { versions: [avro], stored: [worker, avro, worker, avro, avro] });
    await setPolicy(context, "schemaCompatibilityStrategy", "FULL");
    expect(await replay(context)).toMatchObject({ code: 1, stderr: expect.stringContaining("2 dead letters could") });
    expect((await copies(3)).map(([index]) => index)).toEqual([1, 3, 4]);
  });

  behaviour("are registered on the target of --to", async (context) => {
    await setUp(context);
    const { topic, copies } = await prepare(context, { versions: [first], stored: [worker] });
    expect(await replay(context, "--to", topic)).toMatchObject({ code: 0, stderr: "" });
    expect(await copies()).toEqual([[0, 1]]);
  });
});
