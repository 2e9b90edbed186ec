// @module-tag each-pulsar
import { type TopicChange, tableViewTopics, workerTopics } from "@pulsewire/admin";
import { expect, vi } from "vitest";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { createLockedNamespace } from "../../src/suite/locked-namespace.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive, texts } from "../../src/suite/receiving.ts";

type Context = BehaviourContext<BehaviourBroker>;

async function lockedTopic({ admin, newTopic }: Context): Promise<string> {
  return newTopic(await createLockedNamespace(admin));
}

async function publish({ connect }: Context, topic: string, text: string): Promise<void> {
  await using producer = await connect().createProducer({ topic, batchingEnabled: false });
  await producer.send({ value: Buffer.from(text) });
}

/** Checks that the subscription exists first, because peeking would create it. */
async function backlog({ admin }: Context, topic: string, subscription: string): Promise<string[]> {
  expect(await admin.topics.getSubscriptions(topic)).toContain(subscription);
  return (await admin.topics.peekMessages(topic, subscription, 10)).map(({ data }) => data.toString());
}

const kinds = (changes: readonly TopicChange[]): string[] => changes.map(({ kind }) => kind);
const latest = (name: string) => ({ name, initialPosition: "Latest" }) as const;

onEachBroker("declared topics", (behaviour) => {
  behaviour("turns on compaction for a table view, which opens at once", async ({ admin, connect, newTopic }) => {
    for (const partitions of [0, 3]) {
      const topic = newTopic();
      const list = [{ topic, partitions }, ...tableViewTopics({ topic })];
      const [changes] = await Promise.all([admin.declareTopics(list), admin.declareTopics(list)]);
      expect(kinds(changes).filter((kind) => kind === "compactionEnabled").length).toBeLessThan(2);
      expect((await connect().createTableView({ topic })).size).toBe(0);
      await eventually(async () => expect(await admin.topicPolicies.getCompactionThreshold(topic)).toBe(10 * 2 ** 20));
      expect(await admin.declareTopics(list)).toEqual([]);
    }
  });

  behaviour("sets a threshold after a single compaction, and keeps a namespace's", async (context) => {
    const { admin, namespace, topic, newTopic } = context;
    await admin.topics.createNonPartitionedTopic(topic);
    await admin.topics.createSubscription(topic, "__compaction", "earliest");
    expect(kinds(await admin.declareTopics(tableViewTopics({ topic })))).toEqual(["compactionEnabled"]);
    await admin.namespaces.setCompactionThreshold(namespace, 5000);
    const inheriting = newTopic();
    expect(kinds(await admin.declareTopics(tableViewTopics({ topic: inheriting })))).toEqual(["topicCreated"]);
    expect(await admin.topicPolicies.getCompactionThreshold(inheriting)).toBeUndefined();
  });

  behaviour("creates topics and subscriptions once, and reports each change", async (context) => {
    const { admin } = context;
    const topic = await lockedTopic(context);
    const wide = `${topic}-wide`;
    const topics = [
      { topic: `${wide}-partition-1`, subscriptions: ["one"] },
      { topic, subscriptions: ["a/b 100%"] },
      { topic: wide, partitions: 2, subscriptions: ["s"] },
      { topic: wide.replace("persistent://", ""), partitions: 3, subscriptions: ["s"] },
    ];
    const reported: TopicChange[] = [];
    const changes = await admin.declareTopics(topics, { onChange: (change) => reported.push(change) });
    expect(changes.map(({ description }) => description)).toEqual([
      `created ${topic}`,
      `created subscription "a/b 100%" on ${topic}`,
      `created ${wide} with 3 partitions`,
      `created subscription "s" on ${wide}`,
      `created subscription "one" on ${wide}-partition-1`,
    ]);
    expect(new Set(reported)).toEqual(new Set(changes));
    expect(await admin.topics.getSubscriptions(`${wide}-partition-2`)).toEqual(["s"]);
    expect(await admin.declareTopics(topics)).toEqual([]);
  });

  behaviour("starts a new subscription where declared, and never moves an existing one", async (context) => {
    const { admin } = context;
    const topic = await lockedTopic(context);
    await admin.declareTopics([{ topic, subscriptions: ["keep"] }]);
    await publish(context, topic, "old");
    await admin.declareTopics([{ topic, subscriptions: ["all", latest("new"), latest("both"), "both"] }]);
    await publish(context, topic, "new");
    expect(await admin.declareTopics([{ topic, subscriptions: [latest("all"), "new"] }])).toEqual([]);
    expect(await backlog(context, topic, "all")).toEqual(["old", "new"]);
    expect(await backlog(context, topic, "both")).toEqual(["old", "new"]);
    expect(await backlog(context, topic, "new")).toEqual(["new"]);
  });

  behaviour("refuses to add partitions before it changes anything, and never removes any", async (context) => {
    const { admin } = context;
    const topic = await lockedTopic(context);
    await admin.declareTopics([{ topic, partitions: 3, subscriptions: ["s"] }]);
    const other = `${topic}-other`;
    await expect(admin.declareTopics([{ topic: other }, { topic, partitions: 4 }])).rejects.toMatchObject({
      code: "INVALID_CONFIGURATION",
      message: expect.stringMatching(/at most 3.*out of order.*pulsewire topics add-partitions \S+ --total 4/),
    });
    await expect(admin.topics.getPartitionedTopicMetadata(other)).rejects.toMatchObject({ code: "NOT_FOUND" });
    expect(await admin.declareTopics([{ topic, partitions: 2 }])).toEqual([]);
    expect(await admin.declareTopics([{ topic, subscriptions: ["s"] }])).toEqual([]);
    expect(await admin.topics.getPartitionedTopicMetadata(topic)).toMatchObject({ partitions: 3 });
  });

  behaviour("adds no partitions to a topic that another client creates during the call", async (context) => {
    const { admin } = context;
    const topic = await lockedTopic(context);
    const create = admin.topics.createPartitionedTopic.bind(admin.topics);
    vi.spyOn(admin.topics, "createPartitionedTopic").mockImplementationOnce(async (name, partitions) => {
      await create(name, 1);
      await create(name, partitions);
    });
    await expect(admin.declareTopics([{ topic, partitions: 2 }])).rejects.toThrow("at most 1");
    expect(await admin.topics.getPartitionedTopicMetadata(topic)).toMatchObject({ partitions: 1 });
  });

  behaviour("restores a missing partition, and skips no message on one without the subscription", async (context) => {
    const { admin } = context;
    const topic = await lockedTopic(context);
    const [first, second] = [`${topic}-partition-0`, `${topic}-partition-1`];
    await admin.declareTopics([{ topic, partitions: 2, subscriptions: ["keep"] }]);
    await publish(context, first, "old");
    await admin.topics.createSubscription(first, "s", "latest");
    await admin.topics.delete(second);
    expect(await admin.declareTopics([{ topic }])).toMatchObject([{ kind: "partitionsRestored", indexes: [1] }]);
    await admin.topics.delete(second);
    const restored = await admin.declareTopics([{ topic, subscriptions: ["keep"] }]);
    // Since 5.0.2, the broker copies the subscriptions to a restored partition.
    const created = context.since("5.0.2") ? [] : ["subscriptionCreated"];
    expect(kinds(restored)).toEqual(["partitionsRestored", ...created]);
    if (context.since("5.0.2")) await admin.topics.deleteSubscription(second, "s");
    await publish(context, second, "a");
    expect(kinds(await admin.declareTopics([{ topic, subscriptions: [latest("s")] }]))).toEqual([
      "subscriptionCreated",
    ]);
    expect(await backlog(context, first, "s")).toEqual([]);
    expect(await backlog(context, second, "s")).toEqual(["a"]);
  });

  behaviour("changes nothing if a topic exists as the other kind", async (context) => {
    const { admin } = context;
    const topic = await lockedTopic(context);
    const [wide, other] = [`${topic}-wide`, `${topic}-other`];
    await admin.declareTopics([{ topic }, { topic: wide, partitions: 1 }]);
    await expect(admin.declareTopics([{ topic: other }, { topic, partitions: 2 }])).rejects.toThrow(
      `${topic} exists as a non-partitioned topic`,
    );
    await expect(admin.declareTopics([{ topic: other }, { topic: wide, partitions: 0 }])).rejects.toThrow(
      `${wide} exists as a partitioned topic`,
    );
    await expect(admin.topics.getPartitionedTopicMetadata(other)).rejects.toMatchObject({ code: "NOT_FOUND" });
  });

  behaviour("reports the changes before a failure, and the next call completes them", async (context) => {
    const { admin, newTopic } = context;
    const topic = await lockedTopic(context);
    const namespace = `${topic.split("/").slice(2, 4).join("/")}-later`;
    const late = newTopic(namespace);
    const topics = [{ topic }, { topic: late, partitions: 2 }];
    const reported: TopicChange[] = [];
    const failing = admin.declareTopics(topics, { onChange: (change) => reported.push(change) });
    await expect(failing).rejects.toMatchObject({ code: "NOT_FOUND" });
    expect(reported).toMatchObject([{ kind: "topicCreated", topic }]);
    await admin.namespaces.createNamespace(namespace);
    expect(await admin.declareTopics(topics)).toMatchObject([{ kind: "topicCreated", topic: late }]);
    await expect(admin.declareTopics([{ topic: `${late}-partition-2` }])).rejects.toMatchObject({ code: "NOT_FOUND" });
  });

  behaviour("lets several instances create and extend the same topics at once", async (context) => {
    const { admin } = context;
    const topic = await lockedTopic(context);
    const wide = `${topic}-wide`;
    const partitions = 4;
    for (const added of ["first", "second"]) {
      const subscriptions = ["s", latest(added)];
      const instance = async (): Promise<void> => {
        await admin.declareTopics([
          { topic, subscriptions },
          { topic: wide, partitions, subscriptions },
        ]);
        for (const name of [topic, `${wide}-partition-${partitions - 1}`]) {
          expect(await admin.topics.getSubscriptions(name)).toEqual(expect.arrayContaining(["s", added]));
        }
      };
      await Promise.all(Array.from({ length: 5 }, instance));
    }
    expect(await admin.topics.getPartitionedTopicMetadata(wide)).toMatchObject({ partitions: 4 });
  });

  behaviour("creates non-persistent topics", async (context) => {
    const topic = `non-${await lockedTopic(context)}`;
    const topics = [{ topic }, { topic: `${topic}-wide`, partitions: 2 }];
    expect(kinds(await context.admin.declareTopics(topics))).toEqual(["topicCreated", "topicCreated"]);
    expect(await context.admin.declareTopics(topics)).toEqual([]);
    for (const one of topics) {
      const consumer = await context.connect().subscribe({ topic: one.topic, subscription: "s" });
      await publish(context, one.topic, "a");
      expect(texts(await receive(consumer, 1))).toEqual(["a"]);
    }
  });

  behaviour("declares all that a worker needs to retry and dead-letter", async (context) => {
    const topic = await lockedTopic(context);
    const retry = { maxAttempts: 2, minDelayMs: 10 };
    const options = { topic, subscription: "s", retry };
    await context.admin.declareTopics([{ topic, partitions: 2 }, ...workerTopics(options)]);
    await publish(context, topic, "a");
    const topics: string[] = [];
    const client = context.connect({ logger: { debug() {}, info() {}, warn() {}, error() {} } });
    await client.createWorker({
      ...options,
      handler: (_, { message }) => {
        topics.push(message.topic);
        throw new Error("failed");
      },
    });
    const deadLetters = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" });
    expect(texts(await receive(deadLetters, 1))).toEqual(["a"]);
    expect(topics).toEqual([expect.stringContaining("-partition-"), topics[0]]);
  });
});
