// @module-tag long
// Joins the topics of real services. `vitest -u` rewrites the captures that behaviours/cli/generate.test.ts replays.
import { join } from "node:path";
import { silentLogger } from "@pulsewire/protocol/internal";
import { defineTopic, type TopicDefinition } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import { z } from "zod";
import { compile, type Generated, generate } from "../../src/cli/generated-definitions.ts";
import type { CliContext } from "../../src/cli/run-cli.ts";
import { type CapturedTopic, capture } from "../../src/interop/captured-topic.ts";
import { OWNED_TOPICS } from "../../src/interop/owned-topics.ts";
import { Peer } from "../../src/interop/peer.ts";
import { interopFolder } from "../../src/interop/peer-build.ts";
import { buildJava, buildPythonEnvironment } from "../../src/interop/peer-recipes.ts";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { groupFixture, onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

const TIMEOUT_MS = 180_000;
const SPRING_SOURCES = ["pom.xml", "src/main/java/shop/Service.java", "src/main/java/shop/Events.java"];
const PROGRAMS = {
  spring: () => buildJava("spring", SPRING_SOURCES, "shop.Service"),
  python: async () => ({
    command: await buildPythonEnvironment(),
    args: ["-u", join(interopFolder, "python/owner.py")],
  }),
};
const earliest = { subscription: "node", subscriptionInitialPosition: "Earliest" } as const;
const quiet = { logger: { ...silentLogger } };

/** Starts the owner's listener if it is not running, and returns its next values. */
const heard = (owner: Peer, topic: string, schema: string, count: number) =>
  owner.receiveValues({ topic, subscription: "owner", schema, count, timeoutMs: 20_000 });

const valuesOf = (messages: readonly { value: unknown }[]) => messages.map(({ value }) => value);

function orders<T>(steps: readonly T[]): T[][] {
  if (steps.length <= 1) return [[...steps]];
  return steps.flatMap((step, index) => orders(steps.toSpliced(index, 1)).map((rest) => [step, ...rest]));
}

onEachBroker("another team's topic", (declare, broker) => {
  const start = async (name: keyof typeof PROGRAMS) => Peer.start(await PROGRAMS[name](), broker.serviceUrl);
  const stop = (peer: Peer) => peer[Symbol.asyncDispose]();
  const owners = {
    spring: groupFixture(() => start("spring"), stop),
    python: groupFixture(() => start("python"), stop),
  };
  const behaviour = (name: string, body: (context: CliContext) => Promise<void>) => declare(name, body, TIMEOUT_MS);

  /** Generates a definition from a topic to which the owner has sent its samples. */
  async function definitionOf(context: CliContext, owner: Peer, schema: string, samples: readonly string[]) {
    const topic = context.newTopic();
    await heard(owner, topic, schema, 0);
    await owner.produceValues(topic, schema, samples);
    return { topic, ...(await generate(context, [topic])) };
  }

  behaviour("each side reads the other's values through a generated definition", async (context) => {
    const client = context.connect();
    const captured: Record<string, CapturedTopic> = {};
    const files: Generated[] = [];
    for (const [name, { owner, schema, samples, values, seen }] of Object.entries(OWNED_TOPICS)) {
      const generated = await definitionOf(context, owners[owner](), schema, samples);
      const { topic, definition } = generated;
      await keepMessages(client, topic);
      const consumer = await client.subscribe({ topic: definition, ...earliest });
      expect(valuesOf(await receive(consumer, values.length)), name).toEqual(values);

      const producer = await client.createProducer({ topic: definition });
      for (const value of values) await producer.send({ value });
      const all = await heard(owners[owner](), topic, schema, 2 * values.length);
      expect(all.slice(values.length), name).toEqual(seen);
      expect(valuesOf(await receive(consumer, values.length)), name).toEqual(values);
      captured[name] = await capture(context, topic, values.length);
      files.push(generated);
    }
    for (const compiler of ["typescript", "typescript-5.9"]) expect(await compile(files, compiler)).toBe("");
    await expect(`${JSON.stringify(captured, null, 2)}\n`).toMatchFileSnapshot("../behaviours/data/other-teams.json");
  });

  behaviour("a field that Node omits keeps its initial value in Java", async (context) => {
    const { topic, definition } = await definitionOf(context, owners.spring(), "Customer", ["Customer"]);
    await (await context.connect().createProducer({ topic: definition })).send({
      value: { active: true, label: null },
    });
    expect((await heard(owners.spring(), topic, "Customer", 2))[1]).toBe("Customer[null, true, null, null, EUR]");
  });

  behaviour("Python reads the name of an enum's member", async (context) => {
    const { topic, definition } = await definitionOf(context, owners.python(), "Product", ["Product"]);
    await (await context.connect().createProducer({ topic: definition })).send({
      value: { name: "cup", color: "RED" },
    });
    expect((await heard(owners.python(), topic, "Product", 2))[1]).toContain("cup | None | None | Color.RED");
  });

  for (const name of ["orders", "products"]) {
    behaviour(`a pinned definition of ${name} works in every start order`, async (context) => {
      const { owner: ownerName, schema, samples, values, seen } = OWNED_TOPICS[name] as (typeof OWNED_TOPICS)[string];
      const owner = owners[ownerName]();
      const { definition } = await definitionOf(context, owner, schema, samples);
      const client = context.connect();
      for (const order of orders(["listener", "publisher", "worker", "producer"] as const)) {
        const topic = context.newTopic();
        const handled: unknown[] = [];
        const steps = {
          listener: () => heard(owner, topic, schema, 0),
          publisher: () => owner.produceValues(topic, schema, samples.slice(-1)),
          worker: () =>
            client.createWorker({
              topic: definition.named(topic),
              ...earliest,
              handler: (value) => void handled.push(value),
            }),
          producer: async () =>
            (await client.createProducer({ topic: definition.named(topic) })).send({ value: values[1] }),
        };
        for (const step of order) await steps[step]();
        expect(await heard(owner, topic, schema, 2), order.join()).toEqual([seen[1], seen[1]]);
        await expect.poll(() => handled, { timeout: 20_000 }).toEqual([values[1], values[1]]);
        expect(await context.admin.schemas.getAllSchemas(topic)).toHaveLength(1);
      }
    });
  }

  behaviour("a worker without a schema can start before the owner", async ({ connect, topic }) => {
    const validator = z.object({ name: z.string(), value: z.int().nullable() });
    const handled: unknown[] = [];
    const foos = defineTopic({ name: topic, validator, avroDefinition: false });
    await connect().createWorker({ topic: foos, subscription: "node", handler: (foo) => void handled.push(foo) });
    await heard(owners.spring(), topic, "Foo", 0);
    await owners.spring().produceValues(topic, "Foo", ["Foo without value"]);
    await expect.poll(() => handled, { timeout: 20_000 }).toEqual([{ name: "a", value: null }]);
  });

  behaviour("the owner's listener survives an unload and a restart after an unpinned producer", async (context) => {
    const { admin, connect, namespace, topic } = context;
    await admin.request("PUT", `/admin/v2/namespaces/${namespace}/schemaCompatibilityStrategy`, { body: "BACKWARD" });
    const first = await start("spring");
    context.onEnd(() => stop(first));
    await heard(first, topic, "Foo", 0);
    const validator = z.object({
      name: z.string().nullish(),
      value: z.number().nullish(),
    });
    const producer = await connect(quiet).createProducer({ topic: defineTopic({ name: topic, validator }) });
    await admin.topics.unload(topic);
    // Java would read these as 1, and not at all.
    for (const value of [1.5, 2 ** 31])
      await expect(producer.send({ value: { value } })).rejects.toMatchObject({ code: "SCHEMA_SERIALIZATION" });
    await producer.send({ value: { name: "unloaded", value: 1 } });
    expect(await heard(first, topic, "Foo", 1)).toEqual(["Foo[name=unloaded, value=1]"]);

    await stop(first);
    await producer.send({ value: { name: "restarted", value: 2 } });
    // The first instance may not have acknowledged its message.
    await expect
      .poll(() => heard(owners.spring(), topic, "Foo", 1), { timeout: 60_000 })
      .toContain("Foo[name=restarted, value=2]");
  });

  behaviour("either side can add a field", async (context) => {
    const spring = owners.spring();
    const { topic, definition, file } = await definitionOf(context, spring, "Foo", ["Foo"]);
    const client = context.connect();
    const old = await client.subscribe({ topic: definition, subscription: "old" });
    const { Foo } = await import(file);
    const avroDefinition = Buffer.from((await context.admin.schemas.getSchemaInfo(topic)).schemaData).toString();
    const extended: TopicDefinition = defineTopic({
      name: topic,
      validator: Foo.extend({ tip: z.int().optional() }),
      avroDefinition,
    });
    await (await client.createProducer({ topic: extended })).send({ value: { name: "ours", value: 5, tip: 1 } });
    await spring.produceValues(topic, "FooWithUnit", ["FooWithUnit"]);
    await context.admin.topics.unload(topic);
    await (await client.createProducer({ topic: definition })).send({ value: { name: "old" } });

    const next = await generate(context, [topic]);
    await (await client.createProducer({ topic: next.definition })).send({ value: { name: "new", unit: "g" } });
    const request = { topic, subscription: "upgraded", schema: "FooWithUnit", count: 5, timeoutMs: 20_000 };
    expect((await spring.receiveValues(request)).map((text) => String(text).replace("FooWithUnit", ""))).toEqual([
      "[name=a, value=1, unit=null]",
      "[name=ours, value=5, unit=null]",
      "[name=b, value=2, unit=kg]",
      "[name=old, value=null, unit=null]",
      "[name=new, value=null, unit=g]",
    ]);
    expect(valuesOf(await receive(old, 3))).toEqual([
      { name: "a", value: 1 },
      { name: "ours", value: 5 },
      { name: "b", value: 2 },
    ]);
    expect(await context.admin.schemas.getAllSchemas(topic)).toHaveLength(2);
  });

  behaviour("Java reads a topic that Node owns, as the guide shows", async ({ connect, topic }) => {
    const validator = z.object({ id: z.string(), cents: z.int(), reason: z.enum(["late", "broken"]), at: z.date() });
    const producer = await connect().createProducer({ topic: defineTopic({ name: topic, validator }) });
    await producer.send({ value: { id: "r-1", cents: 450, reason: "late", at: new Date("2026-05-01") } });
    expect(await heard(owners.spring(), topic, "Refund", 1)).toEqual([
      "Refund[id=r-1, cents=450, reason=late, at=2026-05-01T00:00:00.000Z]",
    ]);
  });
});
