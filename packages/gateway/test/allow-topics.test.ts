import { MessageId, Schema, TlsError } from "@pulsewire/client";
import { Deferred, silentLogger } from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { expect, it, vi } from "vitest";
import { type GatewayOptions, WebSocketGateway } from "../src/index.ts";
import { FakeClient } from "./fake-client.ts";
import { nextJson, serveGateway, WAIT_OPTIONS } from "./served-gateway.ts";

const SCOPE = "persistent/public/default";
const DEAD = "maxRedeliverCount=1";
const keyed = defineTopic({ name: "keyed", schema: Schema.string, key: (text) => text });
const unkeyed = defineTopic({ name: "unkeyed", schema: Schema.string });
const allowTopics = [
  "news",
  "failed",
  "non-persistent://public/default/ticks",
  keyed,
  "news-s-DLQ",
  "keyed-s-DLQ",
  keyed.named("keyed-other-DLQ"),
  "news-split-DLQ",
  keyed.named("news-partition-1-split-DLQ"),
  unkeyed,
  defineTopic({ name: "hashed", schema: Schema.string, key: (text) => text, hashingScheme: "BoostHash" }),
  defineTopic({ name: "pairs", schema: Schema.keyValue(Schema.string, Schema.string, "SEPARATED") }),
  defineTopic({ name: "auto", schema: Schema.autoProduceBytes }),
].map((topic) => ({ topic, publish: true, subscriptions: "any" as const }));

/** Returns the status of an upgrade, and checks that a refused one opened nothing. Every topic has two partitions. */
async function statusOf(path: string, options: Partial<GatewayOptions> = {}): Promise<number> {
  const fake = new FakeClient();
  const opening = vi.spyOn(fake, "ready");
  const getPartitionsForTopic = async (topic: string) => [0, 1].map((index) => `${topic}-partition-${index}`);
  const { connect } = await serveGateway({
    client: { ...fake.client, getPartitionsForTopic },
    allowTopics,
    ...options,
  });
  try {
    await connect(`/ws/${path}`);
    return 101;
  } catch (error) {
    expect(opening).not.toHaveBeenCalled();
    return Object(error).status;
  }
}

it.each([
  [101, `v2/producer/${SCOPE}/news`],
  [101, `v2/reader/${SCOPE}/news`],
  [101, `v2/consumer/${SCOPE}/news/s`],
  [101, "v2/reader/non-persistent/public/default/ticks"],
  [101, "v3/consumer/s?topics=news,public/default/keyed"],
  [403, `v2/producer/${SCOPE}/payments`],
  [403, `v2/reader/${SCOPE}/payments`],
  [403, `v2/consumer/${SCOPE}/payments/s`],
  [403, `v2/reader/${SCOPE}/ticks`],
  [403, "v2/reader/non-persistent/public/default/news"],
  [403, "v2/reader/persistent/public/other/news"],
  [403, "reader/persistent/public/cluster/default/news"],
  [403, `v2/reader/${SCOPE}/news%2Fpayments`],
  [403, "v3/consumer/s?topics=news,payments"],
  [403, "v3/consumer/s?topics=topic://public/default/news"],
  [403, "v3/consumer/s?topics=segment://public/default/news/0000-ffff-0"],
  [403, "v3/consumer/s?topicsPattern=news"],
])("responds with %i to the topics of %s", async (status, path) => {
  expect(await statusOf(path)).toBe(status);
});

it.each([
  [101, `v2/reader/${SCOPE}/news-partition-1`],
  [101, `v2/reader/${SCOPE}/keyed-partition-1`],
  [403, `v2/reader/${SCOPE}/payments-partition-1`],
  [403, `v2/reader/${SCOPE}/news-partition-01`],
  [403, `v2/reader/${SCOPE}/news-partition-0-partition-0`],
  [404, `v2/producer/${SCOPE}/news-partition-2`],
  [404, "v3/consumer/s?topics=news-partition-0,news-partition-2"],
  [404, `v2/consumer/${SCOPE}/news/s?${DEAD}&deadLetterTopic=failed-partition-2`],
])("responds with %i to the partitions of %s", async (status, path) => {
  expect(await statusOf(path)).toBe(status);
});

it("refuses a partition if the client cannot look it up", async () => {
  expect(await statusOf(`v2/reader/${SCOPE}/news-partition-0`, { client: new FakeClient().client })).toBe(403);
});

it.each([
  [101, `v2/consumer/${SCOPE}/news/s?${DEAD}&initialSubscriptionName=s`],
  [101, `v2/consumer/${SCOPE}/news/s?${DEAD}&deadLetterTopic=news-s-DLQ`],
  [101, `v2/consumer/${SCOPE}/news-partition-0/s?${DEAD}&deadLetterTopic=news-s-DLQ`],
  [101, `v2/consumer/${SCOPE}/news-partition-0/s?${DEAD}`],
  [101, `v2/consumer/${SCOPE}/keyed/s?${DEAD}`],
  [101, `v2/consumer/${SCOPE}/news/s?${DEAD}&deadLetterTopic=failed`],
  [403, `v2/consumer/${SCOPE}/keyed/s?${DEAD}&deadLetterTopic=failed`],
  [101, `v3/consumer/s?topics=news,keyed&${DEAD}`],
  [403, `v3/consumer/s?topics=news,keyed&${DEAD}&deadLetterTopic=failed`],
  [403, `v2/consumer/${SCOPE}/news/eu-billing?${DEAD}`],
  [403, `v3/consumer/s?topics=news,unkeyed&${DEAD}`],
  [403, `v2/reader/${SCOPE}/news-partition-0-s-DLQ`],
  [403, `v2/consumer/${SCOPE}/news/split?${DEAD}`],
  [403, `v2/consumer/${SCOPE}/news/s?${DEAD}&deadLetterTopic=payments`],
  [403, `v2/consumer/${SCOPE}/news/s?${DEAD}&deadLetterTopic=news-other-DLQ`],
  [403, `v2/consumer/${SCOPE}/news/a%2Fb?${DEAD}`],
  [403, `v2/consumer/${SCOPE}/news/s?${DEAD}&deadLetterTopic=keyed`],
  [403, `v2/consumer/${SCOPE}/news/s?${DEAD}&deadLetterTopic=keyed-partition-0`],
  [403, `v2/consumer/${SCOPE}/keyed/s?${DEAD}&deadLetterTopic=keyed`],
  [403, `v2/consumer/${SCOPE}/keyed-s-DLQ/s?${DEAD}&deadLetterTopic=keyed`],
  [403, `v2/consumer/${SCOPE}/keyed/other?${DEAD}`],
])("responds with %i to the dead letter topics of %s", async (status, path) => {
  expect(await statusOf(path)).toBe(status);
});

it.each([
  [101, "keyed?hashingScheme=JavaStringHash&compressionType=LZ4"],
  [101, "unkeyed-partition-0?hashingScheme=Murmur3_32Hash"],
  [101, "news?encryptionKeys=mine"],
  [400, "unkeyed?encryptionKeys=mine"],
  [400, "unkeyed-partition-0?encryptionKeys=mine"],
  [400, "keyed-partition-0"],
  [400, "keyed?hashingScheme=Murmur3_32Hash"],
  [101, "hashed?hashingScheme=Murmur3_32Hash"],
  [400, "hashed-partition-0"],
  [400, "pairs"],
  [400, "auto"],
])("responds with %i to the producer %s", async (status, target) => {
  const cryptoKeyReader = { getPublicKey: vi.fn(), getPrivateKey: vi.fn() };
  expect(await statusOf(`v2/producer/${SCOPE}/${target}`, { cryptoKeyReader })).toBe(status);
});

it("refuses every topic with an empty list, and none with any", async () => {
  expect(await statusOf(`v2/reader/${SCOPE}/news`, { allowTopics: [] })).toBe(403);
  expect(await statusOf(`v2/reader/${SCOPE}/payments-partition-9`, { allowTopics: "any" })).toBe(101);
});

it("lets authorize refuse a caller first", async () => {
  const authorize = () => ({ status: 401, reason: "sign in" });
  expect(await statusOf(`v2/reader/${SCOPE}/payments`, { authorize })).toBe(401);
});

it("rejects an invalid list at the start, and warns of a pattern", () => {
  const options = { client: new FakeClient().client };
  const create = (list: unknown) => () => new WebSocketGateway({ ...options, allowTopics: list as string[] });
  const validator = { "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }) } } as const;
  for (const list of ["news", null, [""], [5]]) expect(create(list)).toThrow("an array of the topics");
  for (const name of ["a/b", "news-partition-0", "topic://public/default/news"]) {
    expect(create([name])).toThrow("persistent or non-persistent topics");
  }
  expect(create([keyed, defineTopic({ name: "public/default/keyed", validator })])).toThrow("twice");
  expect(create([defineRequest({ name: "sum", validator, reply: validator })])).toThrow("a request");
  expect(create([keyed, keyed])).not.toThrow();
});

it("prints a failed partition lookup", async () => {
  const log = vi.fn();
  const client = { ...new FakeClient().client, getPartitionsForTopic: () => Promise.reject(new TlsError("expired")) };
  await statusOf(`v2/reader/${SCOPE}/news-partition-0`, { client, logger: { ...silentLogger, warn: log, error: log } });
  expect(log.mock.calls.map(([text]) => text).join()).toContain("could not look up a topic's partitions");
});

it("does not batch derived keys on a non-persistent topic", async () => {
  const { connect, fake } = await serveGateway({
    allowTopics: [{ topic: keyed.named("non-persistent://public/default/t"), publish: true }],
  });
  const createProducer = vi.spyOn(fake.client, "createProducer");
  await connect("/ws/v2/producer/non-persistent/public/default/t?batchingEnabled=true");
  expect(createProducer.mock.calls[0]?.[0]).toMatchObject({ batchingEnabled: false });
});

it("lets a refused message use up its sequence id, but not a heartbeat", async () => {
  const { connect, fake } = await serveGateway({ allowTopics });
  const webSocket = await connect(`/ws/v2/producer/${SCOPE}/keyed?producerName=tab&initialSequenceId=4`);
  for (const publish of [{ payload: "" }, { payload: "", deliverAt: 1 }, { context: "heartbeat" }, { payload: "" }]) {
    webSocket.send(JSON.stringify(publish));
    await nextJson(webSocket);
  }
  expect(fake.sent.map(({ sequenceId }) => sequenceId)).toEqual([5n, 7n]);
});

it("counts the bytes that a definition adds toward the session's buffer", async () => {
  const schema = { ...Schema.string, encode: () => new Uint8Array(10_000) };
  const padded = defineTopic({ name: "padded", schema });
  const { connect, fake } = await serveGateway({
    allowTopics: [{ topic: padded, publish: true }],
    maxBufferedBytes: 30_000,
  });
  const receipt = new Deferred<MessageId>();
  fake.onSend = () => receipt.promise;
  const webSocket = await connect(`/ws/v2/producer/${SCOPE}/padded`, { perMessageDeflate: false });
  for (let index = 0; index < 10; index++) webSocket.send('{"payload":""}');
  await vi.waitUntil(() => fake.sent.length > 1, WAIT_OPTIONS);
  const pending = fake.sent.length;
  receipt.resolve(new MessageId(1, 0));
  expect(pending).toBe(2);
});
