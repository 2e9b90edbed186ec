import { readFile } from "node:fs/promises";
import { Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import { onOwnBroker } from "../../../src/suite/on-each-broker.ts";
import { connectWebSocket, take, values } from "../../../src/suite/web-socket.ts";

const schema = Schema.string;

onOwnBroker("a WebSocket service with TLS and tokens", { tls: true, auth: true, authorization: true }, (behaviour) => {
  for (const sendsTokenInQuery of [false, true]) {
    behaviour(
      `accepts a wss client with its token ${sendsTokenInQuery ? "in the query" : "in a header"}`,
      async (context) => {
        const { broker, topic } = context;
        const client = connectWebSocket(context, {
          serviceUrl: broker.webSocketUrlTls ?? "",
          tls: { ca: await readFile(broker.tls?.caFile ?? "") },
          token: async () => broker.token("admin"),
          sendsTokenInQuery,
        });
        const consumer = await client.subscribe({ topic, subscription: "s", schema });
        await (await client.createProducer({ topic, schema })).send({ value: "a" });
        expect(values(await take(consumer, 1))).toEqual(["a"]);
      },
    );
  }

  behaviour("is rejected by a client that expects another hostname or CA", async (context) => {
    const { broker, topic } = context;
    const ca = await readFile(broker.tls?.caFile ?? "");
    const settings = {
      serviceUrl: broker.webSocketUrlTls ?? "",
      token: broker.token("admin"),
      operationTimeoutMs: 2000,
    };
    for (const tls of [{}, { ca, servername: "pulsar.example.org" }]) {
      const client = connectWebSocket(context, { ...settings, tls });
      await expect(client.createProducer({ topic })).rejects.toMatchObject({ code: "CONNECT" });
    }
    for (const tls of [
      { allowInsecureConnection: true },
      { ca, servername: "pulsar.example.org", hostnameVerification: false },
    ]) {
      await connectWebSocket(context, { ...settings, tls }).createProducer({ topic });
    }
  });

  behaviour("rejects a missing, invalid or expired token immediately", async (context) => {
    const { broker, topic } = context;
    for (const token of [undefined, "not.a.token", broker.token("admin", { expiresInMs: -60_000 })]) {
      for (const sendsTokenInQuery of [false, true]) {
        const client = connectWebSocket(context, { token, sendsTokenInQuery });
        const refused = { code: "AUTHENTICATION", httpStatus: 401, retryable: false };
        await expect(client.createProducer({ topic })).rejects.toMatchObject(refused);
      }
    }
  });

  behaviour("rejects a role without permission", async (context) => {
    const { broker, topic } = context;
    const client = connectWebSocket(context, { token: broker.token("nobody"), operationTimeoutMs: 5000 });
    const refused = { code: "AUTHORIZATION", httpStatus: 403, retryable: false };
    await expect(client.createProducer({ topic })).rejects.toMatchObject(refused);
    await expect(client.subscribe({ topic, subscription: "s" })).rejects.toMatchObject(refused);
    await expect(client.createReader({ topic })).rejects.toMatchObject(refused);
  });
});
