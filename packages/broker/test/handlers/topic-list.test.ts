import { ServerError, TopicName, TopicsMode, topicListHash } from "@pulsewire/protocol";
import { beforeEach, describe, expect, it } from "vitest";
import type { FakeCore } from "../server/fake-core.ts";
import { startFixture } from "../server/listener-fixture.ts";
import type { RawClient } from "../server/raw-client.ts";

const namespace = "public/default";
const full = (name: string): string => `persistent://${namespace}/${name}`;
const NON_PERSISTENT = `non-persistent://${namespace}/list-np`;

let fake: FakeCore;
let client: RawClient;

beforeEach(async () => {
  const fixture = await startFixture();
  fake = fixture.fake;
  client = await fixture.client();
  for (const name of [full("list-a"), full("list-b"), full("other"), full("p-partition-1"), NON_PERSISTENT]) {
    fake.topic(TopicName.parse(name));
  }
  fake.topic(TopicName.parse(full("__change_events")));
});

describe("GET_TOPICS_OF_NAMESPACE", () => {
  const list = (more: object = {}) =>
    client.request("GET_TOPICS_OF_NAMESPACE", { requestId: 1, namespace, ...more }, "GET_TOPICS_OF_NAMESPACE_RESPONSE");

  it.each([
    [undefined, ["list-a", "list-b", "other", "p-partition-1"].map(full)],
    [TopicsMode.PERSISTENT, ["list-a", "list-b", "other", "p-partition-1"].map(full)],
    [TopicsMode.NON_PERSISTENT, [NON_PERSISTENT]],
    [TopicsMode.ALL, [NON_PERSISTENT, ...["list-a", "list-b", "other", "p-partition-1"].map(full)]],
  ])("lists topics by mode, without system topics: %s", async (mode, topics) => {
    const answer = await list({ mode });
    expect(answer).toMatchObject({ topics, filtered: false, changed: true, topicsHash: topicListHash(topics) });
  });

  it.each(["persistent://public/default/list-.*", "public/default/list-.*", "^persistent://public/default/list-[ab]$"])(
    "filters by a pattern with or without a domain: %s",
    async (topicsPattern) => {
      const topics = ["list-a", "list-b"].map(full);
      expect(await list({ topicsPattern })).toMatchObject({ topics, filtered: true, changed: true });
      const topicsHash = topicListHash(topics);
      expect(await list({ topicsPattern, topicsHash })).toMatchObject({
        topics: [],
        filtered: true,
        changed: false,
        topicsHash,
      });
    },
  );

  it("matches partitions by the name of their topic", async () => {
    expect((await list({ topicsPattern: "public/default/p" })).topics).toEqual([full("p-partition-1")]);
  });

  it("leaves long or unsupported patterns to the client", async () => {
    for (const topicsPattern of [`public/default/list-.*${"x?".repeat(50)}`, "public/default/(?!list).*"]) {
      const answer = await list({ topicsPattern });
      expect(answer.filtered).toBe(false);
      expect(answer.topics).toHaveLength(4);
    }
  });

  it("returns an empty list for an unknown namespace and rejects an invalid name", async () => {
    expect(await list({ namespace: "public/nope" })).toMatchObject({
      topics: [],
      changed: true,
      topicsHash: "00000000",
    });
    const answer = await client.request("GET_TOPICS_OF_NAMESPACE", { requestId: 2, namespace: "x" }, "ERROR");
    expect(answer.error).toBe(ServerError.InvalidTopicName);
  });
});

describe("WATCH_TOPIC_LIST", () => {
  const request = { requestId: 4, watcherId: 9, namespace, topicsPattern: `persistent://${namespace}/list-.*` };

  it("reports created and deleted topics until closed", async () => {
    const first = await client.request("WATCH_TOPIC_LIST", request, "WATCH_TOPIC_LIST_SUCCESS");
    const hash = topicListHash(["list-a", "list-b"].map(full));
    expect(first).toMatchObject({ watcherId: 9, topic: ["list-a", "list-b"].map(full), topicsHash: hash });
    fake.topic(TopicName.parse(full("unrelated")));
    fake.topic(TopicName.parse(`non-persistent://${namespace}/list-x`));
    fake.topic(TopicName.parse(full("list-c")));
    expect(await client.expect("WATCH_TOPIC_UPDATE")).toMatchObject({
      watcherId: 9,
      newTopics: [full("list-c")],
      topicsHash: topicListHash(["list-a", "list-b", "list-c"].map(full)),
    });
    for (const notify of fake.watchers) notify([], [full("list-c"), full("other")]);
    const update = await client.expect("WATCH_TOPIC_UPDATE");
    expect(update).toMatchObject({ deletedTopics: [full("list-c")], topicsHash: hash });
    await client.request("WATCH_TOPIC_LIST_CLOSE", { requestId: 6, watcherId: 9 }, "SUCCESS");
    expect(fake.watchers.size).toBe(0);
    await client.request("WATCH_TOPIC_LIST_CLOSE", { requestId: 7, watcherId: 9 }, "SUCCESS");
  });

  it("omits the list when the client's hash matches", async () => {
    const topicsHash = topicListHash(["list-a", "list-b"].map(full));
    const answer = await client.request("WATCH_TOPIC_LIST", { ...request, topicsHash }, "WATCH_TOPIC_LIST_SUCCESS");
    expect(answer).toMatchObject({ topic: [], topicsHash });
  });

  it("rejects unsupported patterns", async () => {
    for (const topicsPattern of ["x".repeat(51), "a(?!b)"]) {
      const answer = await client.request("WATCH_TOPIC_LIST", { ...request, topicsPattern }, "ERROR");
      expect(answer).toMatchObject({ requestId: 4, error: ServerError.NotAllowedError });
    }
  });

  it("stops when its connection closes", async () => {
    await client.request("WATCH_TOPIC_LIST", request, "WATCH_TOPIC_LIST_SUCCESS");
    expect(fake.watchers.size).toBe(1);
    client.end();
    await expect.poll(() => fake.watchers.size).toBe(0);
  });
});
