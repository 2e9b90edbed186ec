import { AckType, encodeCommand, type FeatureFlags, SubType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import type { RequestType } from "../../src/connection/request-types.ts";
import { reactions } from "../util/manual-clock.ts";
import { ConnectionFixture } from "./connection-fixture.ts";

const messageId = [1, 2].map((entryId) => ({ ledgerId: 1, entryId }));
const ack = { consumerId: 1, ackType: AckType.Individual, messageId };
const subscribe = { topic: "t", subscription: "s", consumerId: 1 };
const schema = { name: "s", type: 1, schemaData: new Uint8Array() };

async function connect(protocolVersion: number, featureFlags: FeatureFlags = {}): Promise<ConnectionFixture> {
  const fixture = new ConnectionFixture();
  fixture.broker.connected = { serverVersion: "old", protocolVersion, featureFlags };
  await fixture.connection.open();
  return fixture;
}

/** Returns how many commands the request sent, and its error code if it has failed already. */
async function attempt({ connection, broker }: ConnectionFixture, type: RequestType, body: object): Promise<object> {
  let code: string | undefined;
  connection.request(type, body as never).catch((error: { code: string }) => {
    code = error.code;
  });
  await reactions();
  return { sent: broker.peer.commands(type).length, code };
}

it.each<[RequestType, number, object]>([
  ["SUBSCRIBE", 2, { ...subscribe, subType: SubType.Shared }],
  ["PRODUCER", 6, { topic: "t", producerId: 1 }],
  ["LOOKUP", 7, { topic: "t" }],
  ["CONSUMER_STATS", 8, { consumerId: 1 }],
  ["GET_LAST_MESSAGE_ID", 12, { consumerId: 1 }],
  ["GET_TOPICS_OF_NAMESPACE", 12, { namespace: "a/b" }],
  ["SUBSCRIBE", 14, { ...subscribe, subType: SubType.Key_Shared }],
  ["GET_OR_CREATE_SCHEMA", 15, { topic: "t", schema }],
  ["ACK", 17, { ...ack, txnidMostBits: 0, txnidLeastBits: 0 }],
  ["TC_CLIENT_CONNECT_REQUEST", 19, { tcId: 0 }],
])("sends %s only from protocol version %i", async (type, version, body) => {
  expect(await attempt(await connect(version - 1), type, body)).toEqual({ sent: 0, code: "NOT_SUPPORTED" });
  expect(await attempt(await connect(version), type, body)).toEqual({ sent: 1 });
});

it.each(["WATCH_TOPIC_LIST", "WATCH_TOPIC_LIST_CLOSE"] as const)(
  "sends %s only with the feature flag",
  async (type) => {
    const body = { watcherId: 1, namespace: "a/b", topicsPattern: ".*" };
    expect(await attempt(await connect(21), type, body)).toEqual({ sent: 0, code: "NOT_SUPPORTED" });
    expect(await attempt(await connect(19, { supportsTopicWatchers: true }), type, body)).toEqual({ sent: 1 });
  },
);

it("acknowledges without a receipt before version 17", async () => {
  const { connection, broker } = await connect(16);
  const acknowledged = connection.request("ACK", ack);
  await reactions();
  expect(broker.peer.last("ACK").requestId).toBeUndefined();
  await acknowledged;
});

it.each([
  [11, [[1], [2]]],
  [12, [[1, 2]]],
])("groups acknowledged ids for version %i as %j", async (version, groups) => {
  const { connection, broker } = await connect(version);
  connection.write(encodeCommand("ACK", ack));
  await reactions();
  expect(broker.peer.commands("ACK").map((sent) => sent.messageId?.map(({ entryId }) => entryId))).toEqual(groups);
});

it("does not ping a broker of version 0", async () => {
  const { connection, broker, clock } = await connect(0);
  await clock.advance(90_000);
  expect([broker.peer.commands("PING"), connection.isOpen]).toEqual([[], true]);
});
