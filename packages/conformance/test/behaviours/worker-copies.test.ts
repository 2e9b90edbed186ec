// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { Ctx } from "@nestjs/microservices";
import { DeadLetterError, identityOf, type Message, type MessageId, Schema } from "@pulsewire/client";
import { type PulsarContext, PulsarEvent } from "@pulsewire/nestjs";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { backlogOf } from "../../src/suite/backlog.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

const common = { subscription: "s", schema: Schema.string } as const;
const quiet = { logger: { ...silentLogger } };

function factsOf(message: Message<unknown>) {
  const { topic, value, key, publishTime, eventTime, producerName, sequenceId, properties } = message;
  return { id: identityOf(message), topic, value, key, publishTime, eventTime, producerName, sequenceId, properties };
}

onEachBroker("a message that reaches its handler through the retry topic", (behaviour) => {
  behaviour("looks as it was published if it was shared", async ({ admin, connect, topic }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = connect();
    const witness = await client.subscribe({ ...common, topic, subscription: "witness" });
    const producer = await client.createProducer({ topic, schema: Schema.string, batchingMaxPublishDelayMs: 50 });
    const fields = { key: "k", eventTime: 7, properties: { tenant: "a" } };
    await Promise.all(["a", "b", "c"].map((value) => producer.send({ ...fields, value })));
    const published = await receive(witness, 3);
    // A backlog from before the start is shared at once.
    await eventually(async () => expect(Date.now()).toBeGreaterThan(Number(published.at(-1)?.publishTime)));
    const seen: Message<string>[] = [];
    await client.createWorker({ ...common, topic, shareWork: true, handler: (_, { message }) => seen.push(message) });
    await eventually(async () => expect(new Set(seen.map(factsOf))).toEqual(new Set(published.map(factsOf))));
    expect(seen.map(({ messageId }) => messageId.topic)).toContain(`${topic}-s-RETRY`);
  });

  for (const [kind, suffix] of [
    ["a topic", ""],
    ["a dead letter topic", "-s-DLQ"],
  ]) {
    behaviour(`keeps the facts of its publish to ${kind} through retries`, async (context) => {
      const topic = `${context.topic}${suffix}`;
      const client = context.connect(quiet);
      const seen: ReturnType<typeof factsOf>[] = [];
      const reported: string[] = [];
      let firstId: MessageId | undefined;
      const worker = await client.createWorker({
        ...common,
        topic,
        retry: { maxAttempts: 3, minDelayMs: 1 },
        handler: (_, { message }) => {
          firstId ??= message.messageId;
          throw new Error(`attempt ${seen.push(factsOf(message))}`);
        },
      });
      for (const name of ["failed", "deadLetter"] as const)
        worker.on(name, (event) => reported.push(`${event.topic} ${event.messageId.toString()}`));
      const producer = await client.createProducer({ topic, schema: Schema.string });
      await producer.send({ value: "a", properties: { REAL_TOPIC: context.topic } });
      await eventually(async () => expect(reported).toEqual(Array(4).fill(`${topic} ${String(firstId)}`)));
      expect(seen[2]).toMatchObject({ ...seen[0], properties: { REAL_TOPIC: context.topic, RECONSUMETIMES: "2" } });
      const [deadLetter] = await receive(await client.subscribe({ ...common, topic: `${topic}-s-DLQ` }), 1);
      for (const each of [deadLetter, seen[2]]) expect(each?.properties).not.toHaveProperty("PULSEWIRE_PUBLISHED");
    });
  }

  behaviour("is reported with a topic and id that belong together if another client copied it", async (context) => {
    const { topic } = context;
    const client = context.connect(quiet);
    const reported: string[] = [];
    const handler = () => Promise.reject(new DeadLetterError("invalid"));
    const worker = await client.createWorker({ topic, subscription: "s", handler });
    worker.on("deadLetter", (event) => reported.push(`${event.topic} ${event.messageId.toString()}`));
    const producer = await client.createProducer({ topic: `${topic}-s-RETRY`, batchingEnabled: false });
    const copy = (id: string) =>
      producer.send({ value: Buffer.from("a"), properties: { REAL_TOPIC: topic, ORIGIN_MESSAGE_ID: id } });
    await copy("5:6:1:0");
    const expected = [`${topic}-partition-1 5:6:1:0`, `${topic}-s-RETRY ${String(await copy("unknown"))}`];
    await eventually(async () => expect(reported).toEqual(expected));
  });

  behaviour("has its partition if another client copied it, whatever it forwarded", async ({ connect, topic }) => {
    const client = connect();
    const seen: string[] = [];
    await client.createWorker({ topic, subscription: "s", handler: (_, { message }) => seen.push(message.topic) });
    const producer = await client.createProducer({ topic: `${topic}-s-RETRY` });
    const forwarded = { id: "0".repeat(32), topic: "other", publishTime: 1, producerName: "p", sequenceId: "1" };
    for (const text of [JSON.stringify(forwarded), "null", "{"]) {
      const properties = { REAL_TOPIC: topic, ORIGIN_MESSAGE_ID: "5:6:1:0", PULSEWIRE_PUBLISHED: text };
      await producer.send({ value: Buffer.from("a"), properties });
    }
    await eventually(async () => expect(seen).toEqual(Array(3).fill(`${topic}-partition-1`)));
  });

  behaviour("can be settled through a NestJS handler's consumer", async (context) => {
    const { topic } = context;
    const seen: unknown[] = [];

    @Controller()
    class Orders {
      @PulsarEvent(topic, { ackMode: "manual", retry: { mode: "retryTopic" } })
      async handle(@Ctx() event: PulsarContext): Promise<void> {
        const [consumer, message] = [event.getConsumer(), event.getMessage()];
        const count = seen.push([event.id, event.getTopic()]);
        await (count < 3 ? consumer.reconsumeLater(message, 0) : consumer.acknowledge(message));
      }
    }
    await startNestService(context, [Orders]);
    await (await context.connect().createProducer({ topic })).send({ value: Buffer.from("1") });
    await eventually(async () => expect(seen).toEqual(Array(3).fill(seen[0])));
    await eventually(async () => expect(await backlogOf(context, `${topic}-service-RETRY`, "service")).toBe(0));
  });
});
