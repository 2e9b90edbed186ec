import { namespacePath, workerTopics } from "@pulsewire/admin";
import { type Consumer, Schema } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect, vi } from "vitest";
import { z } from "zod";
import type { BrokerName, OwnBroker } from "../../../../src/broker/broker-adapter.ts";
import { eventually } from "../../../../src/suite/eventually.ts";
import type { DeclareBehaviour } from "../../../../src/suite/on-each-broker.ts";
import { row, Scene } from "./scene.ts";

const value = Buffer.from("tea");

async function acknowledgeOne(consumer: Consumer<Uint8Array>): Promise<void> {
  await consumer.acknowledge(await consumer.receive());
  await consumer.close();
}

function uploadStringSchema({ context }: Scene, topic: string): Promise<unknown> {
  const body = { type: "STRING", schema: "", properties: {} };
  return context.admin.request("POST", `/admin/v2/schemas/${topic.replace("persistent://", "")}/schema`, { body });
}

/** Tests what each feature of `@pulsewire/client` needs. */
export function clientRows(behaviour: DeclareBehaviour<OwnBroker>, brokerName: BrokerName): void {
  for (const partitions of [0, 2]) {
    const kind = partitions === 0 ? "" : " of a partitioned topic";
    const layout = partitions === 0 ? {} : { partitions };

    row(behaviour, `a producer${kind}`, (scene) => {
      const topic = scene.topic("orders");
      return {
        topics: [{ topic, ...layout, grants: ["produce"] }],
        run: async () => (await scene.connect().createProducer({ topic })).send({ value }),
      };
    });

    row(behaviour, `a consumer${kind}`, (scene) => {
      const { subscription } = scene;
      const topic = scene.topic("orders");
      return {
        topics: [{ topic, ...layout, subscription, grants: ["consume"] }],
        run: async () => {
          const consumer = await scene.connect().subscribe({ topic, subscription });
          await scene.publish(topic, "tea");
          await consumer.receive();
          await consumer.getBrokerConsumerStats();
          await consumer.seek("earliest");
          await acknowledgeOne(consumer);
        },
      };
    });

    row(behaviour, `a reader and a table view${kind}`, (scene) => {
      const topic = scene.topic("orders");
      return {
        topics: [{ topic, ...layout, grants: ["consume"] }],
        run: async () => {
          const reader = await scene.connect().createReader({ topic, startMessageId: "earliest" });
          await scene.publish(topic, "tea");
          expect(await reader.hasMessageAvailable()).toBe(true);
          await reader.readNext();
          expect((await scene.connect().createTableView({ topic, requireCompaction: false })).size).toBe(1);
          await reader.seek("earliest");
          await reader.readNext();
        },
      };
    });
  }

  row(behaviour, "a pattern", (scene) => {
    const { subscription } = scene;
    const topic = scene.topic("orders-1");
    return {
      topics: [],
      others: [
        {
          provide: () => scene.grantOnNamespace(["consume"]),
          cause: /namespace "public.*grant .*"consume" on the namespace/u,
        },
      ],
      run: async () => {
        // A grant on each matching topic is not enough.
        await scene.create({ topic, subscription, grants: ["consume"] });
        const consumer = await scene.connect().subscribe({ topicsPattern: scene.topic("orders-.*"), subscription });
        await scene.publish(topic, "tea");
        await acknowledgeOne(consumer);
      },
    };
  });

  row(behaviour, "a new schema", (scene) => {
    const { subscription } = scene;
    const [topic, other] = [scene.topic("orders"), scene.topic("invoices")];
    return {
      topics: [
        { topic, grants: ["produce"] },
        { topic: other, subscription, grants: ["consume"] },
      ],
      run: async () => {
        const client = scene.connect();
        await (await client.createProducer({ topic, schema: Schema.string })).send({ value: "tea" });
        await client.subscribe({ topic: other, subscription, schema: Schema.string });
      },
    };
  });

  row(behaviour, "a schema with auto-update off", (scene) => {
    const { admin } = scene.context;
    const topic = scene.topic("orders");
    return {
      topics: [],
      others: [{ provide: () => uploadStringSchema(scene, topic), cause: /auto updating is disabled.*-orders/u }],
      run: async () => {
        await admin.request("POST", `${namespacePath(scene.namespace)}/isAllowAutoUpdateSchema`, { body: false });
        await scene.create({ topic, grants: ["produce", "consume"] });
        const client = scene.connect();
        const producer = await client.createProducer({ topic, schema: Schema.string });
        const reader = await client.createReader({ topic, startMessageId: "earliest", schema: Schema.string });
        await producer.send({ value: "tea" });
        expect((await reader.readNext()).value).toBe("tea");
      },
    };
  });

  behaviour("checks values against another client's schema with only the produce grant", async (context) => {
    const scene = new Scene(context, await Scene.createNamespace(context));
    const topic = scene.topic("orders");
    await scene.create({ topic, grants: ["produce"] });
    const definition = { type: "record", name: "shop.Order", fields: [{ name: "count", type: "int" }] };
    await context.admin.schemas.createSchema(topic, Schema.json({ definition }));
    const schema = Schema.json({ validator: z.object({ count: z.number() }) });
    const producer = await scene.connect().createProducer({ topic, schema });
    await expect(producer.send({ value: { count: 1.5 } })).rejects.toMatchObject({ code: "SCHEMA_SERIALIZATION" });
    await producer.send({ value: { count: 1 } });
  });

  for (const hasInitial of [false, true]) {
    row(behaviour, hasInitial ? "an initial subscription" : "a dead letter topic", (scene) => {
      const { subscription } = scene;
      const topic = scene.topic("orders");
      const dead = `${topic}-${subscription}-DLQ`;
      return {
        topics: [
          { topic, subscription, grants: ["consume"] },
          hasInitial
            ? { topic: dead, subscription, grants: ["produce", "consume"] }
            : { topic: dead, grants: ["produce"] },
        ],
        run: async () => {
          const deadLetterPolicy = {
            maxRedeliverCount: 1,
            initialSubscriptionName: hasInitial ? undefined : (false as const),
          };
          const consumer = await scene.connect().subscribe({ topic, subscription, deadLetterPolicy });
          await scene.publish(topic, "tea");
          await consumer.deadLetter(await consumer.receive());
        },
      };
    });
  }

  behaviour("warns without a logger if a dead letter topic lacks its subscription", async (context) => {
    const { admin } = context;
    const scene = new Scene(context, await Scene.createNamespace(context));
    const { subscription } = scene;
    const [topic, deadLetterTopic] = [scene.topic("orders"), scene.topic("dead")];
    await scene.grantOnNamespace(["produce", "consume"]);
    await scene.create({ topic, subscription });
    await scene.create({ topic: deadLetterTopic });
    const client = context.connect(scene.settings());
    await (await client.createProducer({ topic, schema: Schema.string })).send({ value: "tea" });
    await admin.request("POST", `${namespacePath(scene.namespace)}/isAllowAutoUpdateSchema`, { body: false });
    const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
    context.onEnd(async () => warn.mockRestore());
    const expectWarning = (text: string): Promise<void> =>
      eventually(async () =>
        expect(warn.mock.calls.map(([warning]) => String(warning)).join("\n")).toMatch(
          new RegExp(`${deadLetterTopic}: .*${text}`, "u"),
        ),
      );
    const consumer = await client.subscribe({
      topic,
      subscription,
      schema: Schema.string,
      deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic },
      negativeAckRedeliveryDelayMs: 100,
      messageListener: (message, own) => own.negativeAcknowledge(message),
    });
    await expectWarning("initial subscription");
    await uploadStringSchema(scene, deadLetterTopic);
    await scene.create({ topic: deadLetterTopic, subscription });
    const letters = await client.subscribe({ topic: deadLetterTopic, subscription, schema: Schema.string });
    expect((await letters.receive()).value).toBe("tea");
    await consumer.close();
  });

  row(behaviour, "a retry topic", (scene) => {
    const { subscription } = scene;
    const topic = scene.topic("orders");
    return {
      topics: [
        { topic, subscription, grants: ["consume"] },
        { topic: `${topic}-${subscription}-RETRY`, subscription, grants: ["produce", "consume"] },
        { topic: `${topic}-${subscription}-DLQ`, subscription, grants: ["produce", "consume"] },
      ],
      run: async () => {
        const deadLetterPolicy = { maxRedeliverCount: 1 };
        const options = {
          topic,
          subscription,
          subscriptionType: "Shared",
          retryEnable: true,
          deadLetterPolicy,
        } as const;
        const consumer = await scene.connect().subscribe(options);
        await scene.publish(topic, "tea");
        for (let attempt = 0; attempt < 2; attempt++) await consumer.reconsumeLater(await consumer.receive(), 0);
      },
    };
  });

  row(behaviour, "a worker", (scene) => {
    const { subscription } = scene;
    const topic = scene.topic("orders");
    const options = { topic, subscription, retry: { maxAttempts: 2, minDelayMs: 1, maxDelayMs: 1 } };
    return {
      topics: workerTopics(options).map((each) => ({
        topic: each.topic,
        subscription,
        grants: each.topic === topic ? ["consume"] : ["produce", "consume"],
      })),
      run: async () => {
        const handler = (): Promise<void> => Promise.reject(new Error("unusable"));
        const worker = await scene.connect().createWorker({ ...options, handler });
        const stored = new Deferred<unknown>();
        worker.on("deadLetter", (event) => stored.resolve(event));
        await scene.publish(topic, "tea");
        try {
          await Promise.race([stored.promise, scene.failure.promise]);
        } finally {
          await worker.close();
        }
      },
    };
  });

  row(behaviour, "a transaction", (scene) => {
    const { subscription } = scene;
    const [topic, output] = [scene.topic("orders"), scene.topic("invoices")];
    const provide = (): Promise<void> => scene.grantOnNamespace(["produce"], "pulsar/system");
    return {
      topics: [
        { topic, subscription, grants: ["consume"] },
        { topic: output, grants: ["produce"] },
      ],
      others: [{ provide, cause: /grant .*"produce" on the namespace pulsar\/system/u }],
      run: async () => {
        const client = scene.connect();
        const consumer = await client.subscribe({ topic, subscription });
        const producer = await client.createProducer({ topic: output });
        await scene.publish(topic, "tea");
        const message = await consumer.receive();
        await client.transaction(async (transaction) => {
          await producer.send({ value }, { transaction });
          await consumer.acknowledge(message, { transaction });
        });
      },
    };
  });

  row(behaviour, "a health check", (scene) => {
    const topic = scene.topic("orders");
    return {
      topics: [{ topic, grants: ["consume"] }],
      run: async () => {
        for (const serviceUrl of [scene.context.broker.serviceUrl, scene.context.broker.adminUrl]) {
          const client = scene.context.connect({ ...scene.settings(), serviceUrl });
          expect((await client.checkHealth({ timeoutMs: 30_000 })).isHealthy).toBe(true);
          const { isHealthy, topics } = await client.checkHealth({ topics: [topic], timeoutMs: 30_000 });
          if (!isHealthy) throw topics[0]?.error;
        }
      },
    };
  });

  if (brokerName === "apache-pulsar") {
    const scalable = (scene: Scene) => {
      const { subscription, context } = scene;
      const topic = scene.topic("orders", "topic");
      const create = async (): Promise<void> => {
        await context.admin.scalableTopics.createScalableTopic(topic, 2);
        await context.admin.scalableTopics.createSubscription(topic, subscription, "QUEUE");
      };
      return { topic, subscription, create };
    };
    row(
      behaviour,
      "a scalable topic",
      (scene) => {
        const { topic, subscription, create } = scalable(scene);
        const reading = new Scene(scene.context, scene.namespace);
        return {
          topics: [],
          others: [
            { provide: create, cause: /(not ?found|does not exist).*-orders|-orders.*(not ?found|does not exist)/iu },
            { provide: () => reading.grantOnNamespace(["produce"]), cause: /-orders.*grant .*"produce"/u },
            { provide: () => scene.grantOnNamespace(["consume"]), cause: /-orders.*grant .*"consume"/u },
          ],
          run: async () => {
            const producer = await reading.connect().createProducer({ topic });
            const reader = await scene.connect().createReader({ topic, startMessageId: "earliest" });
            await producer.send({ key: "key", value });
            await reader.readNext();
            await acknowledgeOne(await scene.connect().subscribe({ topic, subscription, subscriptionType: "Shared" }));
          },
        };
      },
      "5.0",
    );
  }

  behaviour("deletes an idle topic without a subscription, and its grants", async (context) => {
    const { admin } = context;
    const scene = new Scene(context, await Scene.createNamespace(context));
    const [topic, kept] = [scene.topic("idle"), scene.topic("kept")];
    await scene.create({ topic: kept, subscription: scene.subscription, grants: ["produce"] });
    await scene.create({ topic, grants: ["produce"] });
    const body = {
      inactiveTopicDeleteMode: "delete_when_no_subscriptions",
      maxInactiveDurationSeconds: 1,
      deleteWhileInactive: true,
    };
    await admin.request("POST", `${namespacePath(scene.namespace)}/inactiveTopicPolicies`, { body });
    await eventually(async () => expect(await admin.topics.getList(scene.namespace)).not.toContain(topic));
    await admin.request("DELETE", `${namespacePath(scene.namespace)}/inactiveTopicPolicies`);
    await scene.connect().createProducer({ topic: kept });
    await scene.create({ topic });
    await expect(scene.connect().createProducer({ topic })).rejects.toMatchObject({ code: "AUTHORIZATION" });
  });
}
