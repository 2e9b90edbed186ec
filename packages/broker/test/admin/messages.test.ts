import { describe, expect, it } from "vitest";
import { lz4, startAdmin, store, storedTopic } from "./admin-fixture.ts";

const P = "/admin/v2/persistent/public/default";

describe("subscriptions and messages over HTTP", () => {
  it("creates, lists and deletes subscriptions with Pulsar's status codes", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", `${P}/t`);
    await store(core, "t", "one");
    expect((await call("PUT", `${P}/t/subscription/latest`)).status).toBe(204);
    expect((await call("PUT", `${P}/t/subscription/latest`)).json).toEqual({
      reason: "Subscription already exists for topic",
    });
    await call("PUT", `${P}/t/subscription/first`, { ledgerId: -1, entryId: -1, properties: { a: "b" } });
    await call("PUT", `${P}/t/subscription/last`, '{"ledgerId":9223372036854775807,"entryId":9223372036854775807}');
    expect((await call("GET", `${P}/t/subscriptions`)).json).toEqual(["latest", "first", "last"]);
    expect([...storedTopic(core, "t").subscriptions.values()].map(({ backlog }) => backlog)).toEqual([0, 1, 0]);
    expect((await call("GET", `${P}/t/subscription/first/properties`)).json).toEqual({ a: "b" });
    await call("PUT", `${P}/t/subscription/first/properties`, { c: "d" });
    expect((await call("GET", `${P}/t/subscription/first/properties`)).json).toEqual({ c: "d" });
    expect((await call("DELETE", `${P}/t/subscription/first`)).status).toBe(204);
    expect(await call("DELETE", `${P}/t/subscription/first`)).toMatchObject({
      status: 404,
      json: { reason: "Subscription first not found for topic persistent://public/default/t" },
    });
  });

  it("creates the topic with the subscription if the policies allow it", async () => {
    const { call } = await startAdmin();
    expect((await call("PUT", `${P}/new/subscription/s`)).status).toBe(204);
    await call("POST", "/admin/v2/namespaces/public/default/autoTopicCreation", { allowAutoTopicCreation: false });
    expect((await call("PUT", `${P}/other/subscription/s`)).status).toBe(412);
  });

  it("creates a subscription on every partition that lacks it", async () => {
    const { call } = await startAdmin();
    await call("PUT", `${P}/pt/partitions`, 2);
    await call("PUT", `${P}/pt-partition-0/subscription/s`);
    expect((await call("PUT", `${P}/pt/subscription/s`)).status).toBe(204);
    expect((await call("PUT", `${P}/pt/subscription/s`)).status).toBe(409);
    expect((await call("GET", `${P}/pt/subscriptions`)).json).toEqual(["s"]);
    expect((await call("DELETE", `${P}/pt/subscription/s`)).status).toBe(204);
    expect((await call("DELETE", `${P}/pt/subscription/s`)).json).toEqual({ reason: "Subscription not found" });
  });

  it("moves cursors: skip, skip all, reset", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", `${P}/t/subscription/s`);
    const positions = [];
    for (const publishTime of [1000, 2000, 3000]) positions.push(await store(core, "t", "m", { publishTime }));
    const s = `${P}/t/subscription/s`;
    const backlog = (): number | undefined => storedTopic(core, "t").subscriptions.get("s")?.backlog;
    expect((await call("POST", `${s}/skip/2`)).status).toBe(204);
    expect(backlog()).toBe(1);
    expect((await call("POST", `${s}/resetcursor/2000`)).status).toBe(204);
    expect(backlog()).toBe(2);
    expect((await call("POST", `${s}/skip_all`)).status).toBe(204);
    expect(backlog()).toBe(0);
    expect((await call("POST", `${s}/resetcursor`, { ...positions[1] })).status).toBe(204);
    expect(backlog()).toBe(2);
    await call("POST", `${s}/resetcursor`, { ...positions[1], isExcluded: true });
    expect(backlog()).toBe(1);
    await call("POST", `${s}/resetcursor`, { ledgerId: -1, entryId: -1 });
    expect(backlog()).toBe(3);
    await call("POST", `${s}/expireMessages`, { ...positions[1] });
    expect(backlog()).toBe(1);
    expect((await call("POST", `${s}/expireMessages/1`)).status).toBe(204);
    expect(backlog()).toBe(0);
    expect((await call("POST", `${P}/t/all_subscription/expireMessages/1`)).status).toBe(409);
    expect((await call("POST", `${P}/t/subscription/none/skip/1`)).status).toBe(404);
    expect((await call("POST", `${s}/skip/many`)).status).toBe(404);
  });

  it("rejects operations that partitioned topics do not support", async () => {
    const { call } = await startAdmin();
    await call("PUT", `${P}/pt/partitions`, 2);
    await call("PUT", `${P}/pt/subscription/s`);
    expect((await call("POST", `${P}/pt/subscription/s/skip/1`)).status).toBe(405);
    expect((await call("POST", `${P}/pt/subscription/s/resetcursor`, { ledgerId: -1, entryId: -1 })).status).toBe(405);
    expect((await call("GET", `${P}/pt/subscription/s/position/1`)).status).toBe(405);
    expect((await call("GET", `${P}/pt/messageid/0`)).status).toBe(405);
    expect((await call("GET", `${P}/pt/ledger/1/entry/0`)).status).toBe(405);
    expect((await call("POST", `${P}/pt/subscription/s/skip_all`)).status).toBe(204);
    expect((await call("POST", `${P}/pt/subscription/s/resetcursor/0`)).status).toBe(204);
  });

  it("returns a message with its metadata in headers", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", `${P}/t/subscription/s`);
    const payload = await lz4("hello hello hello hello");
    const { ledgerId, entryId } = await store(core, "t", payload, {
      producerName: "pröducer",
      sequenceId: 7,
      publishTime: 1_700_000_000_740,
      eventTime: 1_700_000_000_000,
      properties: [{ key: "a", value: "ü\n" }],
      partitionKey: "k\r\nX-Evil: 1",
      compression: 1,
      uncompressedSize: 23,
      schemaVersion: Buffer.alloc(8),
    });
    const answer = await call("GET", `${P}/t/subscription/s/position/1`);
    expect(answer).toMatchObject({ status: 200, text: "hello hello hello hello" });
    const headers = Object.fromEntries(answer.headers);
    expect(headers).toMatchObject({
      "x-pulsar-message-id": `${ledgerId}:${entryId}`,
      "x-pulsar-property": '{"a":"\\u00fc\\n"}',
      "x-pulsar-broker-entry-metadata-timestamp": "2023-11-14T22:13:20.84Z",
      "x-pulsar-broker-entry-metadata-index": "0",
      "x-pulsar-publish-time": "2023-11-14T22:13:20.74Z",
      "x-pulsar-event-time": "2023-11-14T22:13:20Z",
      "x-pulsar-is-encrypted": "false",
      "x-pulsar-producer-name": "pr?ducer",
      "x-pulsar-sequence-id": "7",
      "x-pulsar-partition-key": "k??X-Evil: 1",
      "x-pulsar-compression": "LZ4",
      "x-pulsar-uncompressed-size": "23",
      "x-pulsar-base64-schema-version": "AAAAAAAAAAA=",
      "x-pulsar-txn-uncommitted": "false",
    });
    expect(headers).not.toHaveProperty("x-pulsar-num-batch-message");
    expect((await call("GET", `${P}/t/ledger/${ledgerId}/entry/${entryId}`)).text).toBe(answer.text);
    expect((await call("GET", `${P}/t/ledger/${ledgerId}/entry/9`)).json).toEqual({ reason: "Message id not found" });
    expect((await call("GET", `${P}/t/ledger/x/entry/0`)).status).toBe(404);
  });

  it("peeks by position, creates a missing subscription and rejects positions out of range", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", `${P}/t/subscription/s`);
    for (const text of ["a", "b", "c"]) await store(core, "t", text);
    await call("POST", `${P}/t/subscription/s/skip/1`);
    expect((await call("GET", `${P}/t/subscription/s/position/2`)).text).toBe("c");
    expect((await call("GET", `${P}/t/subscription/other/position/1`)).text).toBe("a");
    expect((await call("GET", `${P}/t/subscriptions`)).json).toEqual(["s", "other"]);
    expect((await call("GET", `${P}/t/subscription/s/position/9`)).json).toEqual({ reason: "Message not found" });
    expect((await call("GET", `${P}/t/subscription/s/position/0`)).status).toBe(412);
  });

  it("skips acknowledged messages when peeking", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", `${P}/t/subscription/s`);
    const positions = [];
    for (const text of ["a", "b", "c", "d"]) positions.push(await store(core, "t", text));
    const ledgerId = positions[0]?.ledgerId;
    const individuallyDeletedMessages = `[(${ledgerId}:0..${ledgerId}:1],(${ledgerId}:2..${ledgerId}:3]]`;
    const subscription = storedTopic(core, "t").subscriptions.get("s");
    Object.assign(subscription ?? {}, { internalStats: () => ({ individuallyDeletedMessages }) });
    expect((await call("GET", `${P}/t/subscription/s/position/1`)).text).toBe("a");
    expect((await call("GET", `${P}/t/subscription/s/position/2`)).text).toBe("c");
    expect((await call("GET", `${P}/t/subscription/s/position/3`)).status).toBe(404);
  });

  it("examines messages from either end", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", `${P}/t`);
    const examine = (query: string): ReturnType<typeof call> => call("GET", `${P}/t/examinemessage${query}`);
    expect((await examine("")).status).toBe(412);
    for (const text of ["a", "b", "c"]) await store(core, "t", text);
    expect((await examine("")).text).toBe("c");
    expect((await examine("?initialPosition=latest&messagePosition=2")).text).toBe("b");
    expect((await examine("?initialPosition=earliest&messagePosition=1")).text).toBe("a");
    expect((await examine("?initialPosition=earliest&messagePosition=99")).text).toBe("c");
  });

  it("finds a message by its publish time, and the last one", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", `${P}/t`);
    expect((await call("GET", `${P}/t/lastMessageId`)).json).toMatchObject({ entryId: -1, batchIndex: -1 });
    await store(core, "t", "a", { publishTime: 1000 });
    const second = await store(core, "t", "b", { publishTime: 2000 });
    const last = { partitionIndex: -1, batchIndex: -1, batchSize: 0 };
    expect((await call("GET", `${P}/t/messageid/1500`)).json).toEqual({ ...second, ...last });
    expect((await call("GET", `${P}/t/messageid/9000`)).json).toMatchObject({ entryId: second.entryId + 1 });
    expect((await call("GET", `${P}/t/lastMessageId`)).json).toEqual({ ...second, ...last });
  });

  it("clears the backlog and storage when a topic is truncated", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", `${P}/t/subscription/s`);
    await store(core, "t", "a");
    expect((await call("DELETE", `${P}/t/truncate`)).status).toBe(204);
    const topic = storedTopic(core, "t");
    expect(topic.ledger.entryCount).toBe(0);
    expect(topic.subscriptions.get("s")?.backlog).toBe(0);
  });
});
