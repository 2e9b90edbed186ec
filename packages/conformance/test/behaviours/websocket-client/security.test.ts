// @module-tag quick
import { readFile } from "node:fs/promises";
import { type LogFields, silentLogger } from "@pulsewire/protocol/internal";
import { Schema, type TlsOptions } from "@pulsewire/websocket";
import { expect } from "vitest";
import { onProfile } from "../../../src/suite/on-each-broker.ts";
import { connectWebSocket, take, values } from "../../../src/suite/web-socket.ts";

const schema = Schema.string;

onProfile("a WebSocket service with TLS and tokens", "secured", (behaviour) => {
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

  behaviour("is trusted with a CA as Windows saves it, and an unusable option is named", async (context) => {
    const { broker, topic } = context;
    const path = broker.tls?.caFile ?? "";
    const pem = await readFile(path, "utf8");
    const open = (tls: TlsOptions) =>
      connectWebSocket(context, {
        serviceUrl: broker.webSocketUrlTls ?? "",
        token: broker.token("admin"),
        tls,
      }).createProducer({ topic });
    for (const ca of [pem.replaceAll("\n", "\r\n"), Buffer.from(`\uFEFF${pem}`, "utf16le")]) await open({ ca });
    await expect(open({ ca: pem.replaceAll("\n", "\\n") })).rejects.toThrow(/tls.ca must be.*restore its line breaks/);
    await expect(open({ ca: path })).rejects.toThrow("tls.ca must be");
    await expect(open({ ca: pem, cert: path, key: path })).rejects.toThrow("tls.cert must be");
    await expect(open({ ca: pem, cert: pem, key: pem })).rejects.toThrow("tls.key must be");
  });

  behaviour("is pointed out to a client that uses the wrong port or scheme", async (context) => {
    const { broker, topic } = context;
    for (const [scheme, url = "", hint] of [
      ["ws", broker.serviceUrl, "binary protocol"],
      ["wss", broker.serviceUrl, "web port"],
      ["ws", broker.webSocketUrlTls, "use wss://"],
      ["wss", broker.adminUrl, "use ws://"],
    ]) {
      const error = await new Promise((resolve) => {
        const logger = { ...silentLogger, info: (_: string, fields?: LogFields) => resolve(fields?.["error"]) };
        connectWebSocket(context, { serviceUrl: `${scheme}://${new URL(url).host}`, logger })
          .createProducer({ topic })
          .catch(resolve);
      });
      expect(error).toContain(hint);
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
