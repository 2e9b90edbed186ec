import { Schema } from "@pulsewire/client";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { describe, expect, it } from "vitest";
import {
  callerTopics,
  consumerTopics,
  producerTopics,
  readerTopics,
  tableViewTopics,
  topicCommands,
  transactionTopics,
} from "../src/index.ts";

const NS = "persistent://public/default";
const notes = defineTopic({ name: "notes", schema: Schema.string });

describe("the lists of the parts", () => {
  it("takes a producer's schema from its definition, and needs consume for an initial subscription", () => {
    expect(producerTopics({ topic: notes, initialSubscriptionName: "s" })).toEqual([
      {
        topic: `${NS}/notes`,
        actions: ["produce", "consume"],
        schema: { info: Schema.string.info },
        producer: { hasSchema: true, isEncrypted: false },
        subscriptions: [{ name: "s", initialPosition: "Earliest" }],
      },
    ]);
  });

  it("lists compaction for a table view that requires it", () => {
    expect(topicCommands(tableViewTopics({ topic: notes }))).toContain(
      `pulsar-admin topicPolicies set-compaction-threshold ${NS}/notes --threshold=10M`,
    );
    expect(tableViewTopics({ topic: notes, requireCompaction: false })).toEqual(readerTopics({ topic: notes }));
    const topic = "non-persistent://public/default/notes";
    expect(tableViewTopics({ topic })).toEqual(readerTopics({ topic }));
    expect(() => topicCommands([{ topic, needsCompaction: true }])).toThrow("needsCompaction");
  });

  it("lists each topic of a reader", () => {
    expect(readerTopics({ topics: ["a", "b"], startMessageId: "latest" })).toEqual(
      ["a", "b"].map((name) => ({ topic: `${NS}/${name}`, actions: ["consume"], consumers: [{ type: "Exclusive" }] })),
    );
  });

  it("names a consumer's dead letter topics as the consumer does", () => {
    const options = { topic: "a", subscription: "s", deadLetterPolicy: { maxRedeliverCount: 1 } };
    const namesOf = (list: object[]) => list.map((each) => Reflect.get(each, "topic").slice(NS.length + 1));
    expect(namesOf(consumerTopics(options))).toEqual(["a", "a-s-DLQ"]);
    expect(namesOf(consumerTopics(options, 2))).toEqual(["a", "a-partition-0-s-DLQ", "a-partition-1-s-DLQ"]);
    expect(consumerTopics(options, 2).map((each) => Reflect.get(each, "partitions"))).toEqual([
      2,
      undefined,
      undefined,
    ]);
    const retrying = { topic: "a", subscription: "s", subscriptionType: "Shared", retryEnable: true } as const;
    expect(namesOf(consumerTopics(retrying, 2))).toEqual(["a", "a-s-RETRY", "a-s-DLQ"]);
  });

  it.each([{ consumers: [{ type: "shared" }] }, { producer: { encrypted: true } }, { maxDelayMs: "1s" }])(
    "rejects the entry %j",
    (fields) => {
      expect(() => topicCommands({ api: { topic: "a", ...(fields as object) } })).toThrow(
        `api.${Object.keys(fields)[0]}`,
      );
    },
  );

  it("rejects options from which no list follows", () => {
    expect(() => callerTopics({ replyTopic: "replies" })).toThrow(/checkRoutes/u);
    expect(() => readerTopics({})).toThrow(/topic/u);
    expect(() => consumerTopics({ topic: "a" } as never)).toThrow(/subscription/u);
  });
});

describe("topicCommands with the lists of all roles", () => {
  it("covers namespaces, schemas, the grants between caller and service, and policies", () => {
    const validator = {
      "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }) },
    } as const;
    const price = defineRequest({ name: "a/b/price", validator, avroDefinition: false, reply: validator });
    const commands = topicCommands({
      "it's": [callerTopics({ replyTopic: "a/b/replies", checkRoutes: [price] }), transactionTopics()],
      shop: {
        topic: "a/b/price",
        actions: ["consume"],
        controlTopic: "non-persistent://a/b/c",
        retentionMs: 1,
        schema: Schema.string,
      },
    });
    expect(commands.replaceAll("pulsar-admin ", "").replaceAll("persistent://a/b/", "").split("\n").slice(1)).toEqual([
      "namespaces create a/b",
      "topics create price",
      "topics create replies",
      "topics create-subscription replies --subscription=caller --messageId=earliest",
      "topics create-partitioned-topic non-c --partitions=1",
      `printf %s '{"type":"STRING","schema":"","properties":{}}' | schemas upload a/b/price --filename=/dev/stdin`,
      "topics grant-permission price '--role=it'\\''s' --actions=produce",
      "topics grant-permission replies '--role=it'\\''s' --actions=consume",
      "namespaces grant-permission pulsar/system '--role=it'\\''s' --actions=produce",
      "topics grant-permission non-c '--role=it'\\''s' --actions=produce",
      "topics grant-permission price --role=shop --actions=consume",
      "topics grant-permission replies --role=shop --actions=produce",
      "topicPolicies set-retention price --time=1m --size=-1",
      expect.stringMatching(/^topicPolicies set-inactive-topic-policies price --disable-delete-while-inactive /u),
    ]);
  });

  it("names the policies that a family's namespace needs", () => {
    const topicPer = { of: (tenant: string) => tenant, subscription: "s" };
    const jobs = defineTopic({ name: "a/b/jobs", schema: Schema.string, topicPer });
    const commands = topicCommands({ api: [producerTopics({ topic: jobs }), producerTopics({ topic: notes })] });
    expect(commands.split("\n").filter((line) => line.includes("auto-topic-creation"))).toEqual([
      expect.stringMatching(/^# For topicPer, a\/b also needs the policies /u),
    ]);
  });

  it("asks for a promise to be awaited", () => {
    expect(() => topicCommands({ shop: Promise.resolve([]) })).toThrow(/shop.*awaited/u);
  });
});
