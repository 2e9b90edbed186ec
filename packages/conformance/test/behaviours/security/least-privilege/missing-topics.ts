import { type CommandType, serverErrorName } from "@pulsewire/protocol";
import { expect } from "vitest";
import type { OwnBroker } from "../../../../src/broker/broker-adapter.ts";
import type { RequestBody } from "../../../../src/raw/raw-client.ts";
import type { DeclareBehaviour } from "../../../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../../../src/suite/web-socket.ts";
import { type Context, Scene } from "./scene.ts";

const MISSING = "TopicNotFound";

/** Returns the result of each request that names the topic. Those that may create it come last. */
async function resultsOf(context: Context, topic: string): Promise<Record<string, unknown>> {
  const token = context.broker.token("admin");
  const raw = await context.connectRaw({ authMethodName: "token", authData: Buffer.from(token) });
  const binary = async <T extends CommandType>(type: T, body: RequestBody<T>): Promise<string> => {
    const { error, errorCode = error } = (await raw.request(type, body)).body as { error?: number; errorCode?: number };
    return errorCode === undefined ? "ok" : serverErrorName(errorCode);
  };
  const http = async (path: string, method = "GET"): Promise<number> => {
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const response = await fetch(new URL(path, context.broker.adminUrl), { method, headers });
    await response.arrayBuffer();
    return response.status;
  };
  const codeOf = (opening: Promise<unknown>): Promise<string> =>
    opening.then(
      () => "ok",
      (error: { code: string }) => error.code,
    );
  const path = topic.replace("://", "/");
  const subscribe = { topic, subType: 0, durable: false };
  const schema = { name: "text", type: 1, schemaData: Buffer.alloc(0), properties: [] };
  const webSocket = connectWebSocket(context, { token });
  return {
    metadata: await binary("PARTITIONED_METADATA", { topic }),
    metadataWithCreation: await binary("PARTITIONED_METADATA", { topic, metadataAutoCreationEnabled: true }),
    metadataWithoutCreation: await binary("PARTITIONED_METADATA", { topic, metadataAutoCreationEnabled: false }),
    lookup: await binary("LOOKUP", { topic }),
    getSchema: await binary("GET_SCHEMA", { topic }),
    httpLookup: await http(`/lookup/v2/topic/${path}`),
    httpPartitions: await http(`/admin/v2/${path}/partitions`),
    httpPartitionsWithCreation: await http(`/admin/v2/${path}/partitions?checkAllowAutoCreation=true`),
    subscribeWithoutCreation: await binary("SUBSCRIBE", {
      ...subscribe,
      subscription: "a",
      consumerId: 1,
      forceTopicCreation: false,
    }),
    subscribe: await binary("SUBSCRIBE", { ...subscribe, subscription: "b", consumerId: 2 }),
    producer: await binary("PRODUCER", { topic, producerId: 1 }),
    addSchema: await binary("GET_OR_CREATE_SCHEMA", { topic, schema }),
    webSocketProducer: await codeOf(webSocket.createProducer({ topic })),
    webSocketReader: await codeOf(webSocket.createReader({ topic })),
    webSocketConsumer: await codeOf(webSocket.subscribe({ topic, subscription: "c" })),
    httpSubscription: await http(`/admin/v2/${path}/subscription/d`, "PUT"),
  };
}

const ABSENT = {
  metadata: MISSING,
  metadataWithCreation: MISSING,
  metadataWithoutCreation: MISSING,
  lookup: "ok",
  getSchema: MISSING,
  httpLookup: 404,
  httpPartitions: 404,
  httpPartitionsWithCreation: 404,
  subscribeWithoutCreation: MISSING,
  subscribe: MISSING,
  producer: MISSING,
  addSchema: MISSING,
  webSocketProducer: "TOPIC_NOT_FOUND",
  webSocketReader: "TOPIC_NOT_FOUND",
  webSocketConsumer: "TOPIC_NOT_FOUND",
  httpSubscription: 412,
};

/** Tests for every request that can name a missing topic or partition. */
export function missingTopics(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("refuses a missing topic, and a partition that no topic has", async (context) => {
    const scene = new Scene(context, await Scene.createNamespace(context));
    await scene.create({ topic: scene.topic("plain") });
    await scene.create({ topic: scene.topic("two"), partitions: 2 });
    for (const name of ["missing", "missing-partition-0", "plain-partition-0", "two-partition-2"]) {
      expect({ name, ...(await resultsOf(context, scene.topic(name))) }).toEqual({ name, ...ABSENT });
    }
  });

  behaviour("refuses a missing non-persistent topic, except in a lookup", async (context) => {
    const scene = new Scene(context, await Scene.createNamespace(context));
    const results = await resultsOf(context, scene.topic("missing", "non-persistent"));
    expect(results).toEqual({ ...ABSENT, httpLookup: 200, httpSubscription: 400 });
  });

  behaviour("has the unused partitions of a non-persistent topic", async (context) => {
    const scene = new Scene(context, await Scene.createNamespace(context));
    const topic = scene.topic("two", "non-persistent");
    await scene.create({ topic, partitions: 2 });
    const httpPartitions = context.since("4.2") ? 404 : 200;
    const expected = { metadataWithoutCreation: "ok", httpPartitions, subscribeWithoutCreation: "ok" };
    expect(await resultsOf(context, `${topic}-partition-1`)).toMatchObject(expected);
  });

  behaviour("recreates a deleted partition, unless the request forbids creation", async (context) => {
    const scene = new Scene(context, await Scene.createNamespace(context));
    const topic = scene.topic("two");
    await scene.create({ topic, partitions: 2 });
    await context.admin.request("DELETE", `/admin/v2/${topic.replace("://", "/")}-partition-1`);
    expect(await resultsOf(context, `${topic}-partition-1`)).toMatchObject({
      metadata: "ok",
      metadataWithoutCreation: MISSING,
      httpLookup: 200,
      httpPartitions: 404,
      httpPartitionsWithCreation: 200,
      subscribeWithoutCreation: MISSING,
      subscribe: "ok",
      producer: "ok",
      // The subscription is missing.
      webSocketConsumer: "NOT_ALLOWED",
    });
  });
}
