// @module-tag long-on-pulsar
import { randomBytes } from "node:crypto";
import { type CommandGetTopicsOfNamespace, TopicsMode, topicListHash } from "@pulsewire/protocol";
import { expect } from "vitest";
import { errorName } from "../../../src/raw/error-name.ts";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

/** Creates a namespace with two persistent topics, one of them partitioned. */
async function filledNamespace({ admin }: BehaviourContext<BehaviourBroker>): Promise<string> {
  const namespace = `public/list-${randomBytes(6).toString("hex")}`;
  await admin.namespaces.createNamespace(namespace);
  await admin.topics.createNonPartitionedTopic(`persistent://${namespace}/one`);
  await admin.topics.createPartitionedTopic(`persistent://${namespace}/many`, 2);
  return namespace;
}

const stored = (namespace: string): string[] =>
  ["many-partition-0", "many-partition-1", "one"].map((name) => `persistent://${namespace}/${name}`);

onEachBroker("protocol: topic list", (behaviour) => {
  behaviour("returns topics, partitions and their hash", async (context) => {
    const namespace = await filledNamespace(context);
    const client = await context.connectRaw();
    const body: Omit<CommandGetTopicsOfNamespace, "requestId"> = { namespace, mode: TopicsMode.PERSISTENT };
    const answer = await client.ask("GET_TOPICS_OF_NAMESPACE", body, "GET_TOPICS_OF_NAMESPACE_RESPONSE");
    expect(answer.topics?.toSorted()).toEqual(stored(namespace));
    expect(answer.topicsHash).toBe(topicListHash(stored(namespace)));
    expect(answer.changed).not.toBe(false);
  });

  behaviour("omits the list when the client's hash matches", async (context) => {
    const namespace = await filledNamespace(context);
    const client = await context.connectRaw();
    const body = { namespace, mode: TopicsMode.PERSISTENT, topicsHash: topicListHash(stored(namespace)) };
    const answer = await client.ask("GET_TOPICS_OF_NAMESPACE", body, "GET_TOPICS_OF_NAMESPACE_RESPONSE");
    expect([answer.changed, answer.topics ?? []]).toEqual([false, []]);
  });

  for (const prefix of ["persistent://", ""]) {
    behaviour(`filters by a pattern ${prefix === "" ? "without" : "with"} a domain`, async (context) => {
      const namespace = await filledNamespace(context);
      const client = await context.connectRaw();
      const topicsPattern = `${prefix}${namespace}/m.*`;
      const body = { namespace, mode: TopicsMode.PERSISTENT, topicsPattern };
      const answer = await client.ask("GET_TOPICS_OF_NAMESPACE", body, "GET_TOPICS_OF_NAMESPACE_RESPONSE");
      expect(answer.filtered).toBe(true);
      expect(answer.topics?.toSorted()).toEqual(stored(namespace).slice(0, 2));
      expect(answer.topicsHash).toBe(topicListHash(stored(namespace).slice(0, 2)));
    });
  }

  behaviour("ignores a pattern longer than 50 characters", async (context) => {
    const namespace = await filledNamespace(context);
    const client = await context.connectRaw();
    const topicsPattern = `persistent://${namespace}/${"m".repeat(60)}`;
    const body = { namespace, mode: TopicsMode.PERSISTENT, topicsPattern };
    const answer = await client.ask("GET_TOPICS_OF_NAMESPACE", body, "GET_TOPICS_OF_NAMESPACE_RESPONSE");
    expect([answer.filtered ?? false, answer.topics?.length]).toEqual([false, 3]);
  });

  behaviour("returns an empty list for an unknown namespace", async ({ connectRaw }) => {
    const client = await connectRaw();
    const body = { namespace: "public/missing", mode: TopicsMode.PERSISTENT };
    const answer = await client.ask("GET_TOPICS_OF_NAMESPACE", body, "GET_TOPICS_OF_NAMESPACE_RESPONSE");
    expect([answer.topics ?? [], answer.topicsHash]).toEqual([[], "00000000"]);
  });

  behaviour("sends a watcher the list and later updates", async (context) => {
    const namespace = await filledNamespace(context);
    const client = await context.connectRaw();
    const watch = { namespace, watcherId: 7, topicsPattern: `persistent://${namespace}/[mot].*` };
    const success = await client.ask("WATCH_TOPIC_LIST", watch, "WATCH_TOPIC_LIST_SUCCESS");
    expect([success.watcherId, success.topic?.toSorted()]).toEqual([7, stored(namespace)]);
    expect(success.topicsHash).toBe(topicListHash(stored(namespace)));
    const two = `persistent://${namespace}/two`;
    await context.admin.topics.createNonPartitionedTopic(two);
    // Apache Pulsar may send a late update for a topic that it has already listed.
    const added = (await client.expect("WATCH_TOPIC_UPDATE", ({ newTopics }) => newTopics?.includes(two) === true))
      .body;
    expect([added.watcherId, added.newTopics, added.deletedTopics ?? []]).toEqual([7, [two], []]);
    expect(added.topicsHash).toBe(topicListHash([...stored(namespace), two]));
    await context.admin.topics.delete(two);
    const deleted = (await client.expect("WATCH_TOPIC_UPDATE", ({ deletedTopics }) => deletedTopics?.[0] === two)).body;
    expect([deleted.newTopics ?? [], deleted.deletedTopics]).toEqual([[], [two]]);
    expect(deleted.topicsHash).toBe(topicListHash(stored(namespace)));
  });

  behaviour("omits the list when a watcher's hash matches", async (context) => {
    const namespace = await filledNamespace(context);
    const client = await context.connectRaw();
    const topicsHash = topicListHash(stored(namespace));
    const watch = { namespace, watcherId: 7, topicsPattern: `persistent://${namespace}/[mot].*`, topicsHash };
    const success = await client.ask("WATCH_TOPIC_LIST", watch, "WATCH_TOPIC_LIST_SUCCESS");
    expect(success.topic ?? []).toEqual([]);
  });

  behaviour("limits a watcher's pattern to 50 characters after the domain", async (context) => {
    const namespace = await filledNamespace(context);
    const client = await context.connectRaw();
    const text = `${namespace}/[mot].*`;
    const longest = `persistent://${text}${".*".repeat(25).slice(0, 50 - text.length)}`;
    const watch = { namespace, watcherId: 7, topicsPattern: longest };
    const success = await client.ask("WATCH_TOPIC_LIST", watch, "WATCH_TOPIC_LIST_SUCCESS");
    expect(success.topic?.toSorted()).toEqual(stored(namespace));
    const tooLong = { ...watch, watcherId: 8, topicsPattern: `${longest}*` };
    expect(await errorName(client.request("WATCH_TOPIC_LIST", tooLong))).toBe("NotAllowedError");
  });

  behaviour("sends no updates for topics that do not match", async (context) => {
    const namespace = await filledNamespace(context);
    const client = await context.connectRaw();
    const watch = { namespace, watcherId: 7, topicsPattern: `persistent://${namespace}/m.*` };
    await client.ask("WATCH_TOPIC_LIST", watch, "WATCH_TOPIC_LIST_SUCCESS");
    const two = `persistent://${namespace}/two`;
    await context.admin.topics.createNonPartitionedTopic(two);
    await client.expectNone("WATCH_TOPIC_UPDATE", ({ newTopics }) => newTopics?.includes(two) === true);
  });

  behaviour("sends no updates to a closed watcher", async (context) => {
    const namespace = await filledNamespace(context);
    const client = await context.connectRaw();
    const watch = { namespace, watcherId: 7, topicsPattern: `persistent://${namespace}/[mot].*` };
    await client.ask("WATCH_TOPIC_LIST", watch, "WATCH_TOPIC_LIST_SUCCESS");
    await client.ask("WATCH_TOPIC_LIST_CLOSE", { watcherId: 7 }, "SUCCESS");
    await context.admin.topics.createNonPartitionedTopic(`persistent://${namespace}/two`);
    await client.expectNone("WATCH_TOPIC_UPDATE");
  });
});
