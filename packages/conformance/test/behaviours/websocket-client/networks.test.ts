// @module-tag long
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { promisify } from "node:util";
import { expect } from "vitest";
import { PulsarWebSocketClient as BrowserClient, Schema } from "../../../../websocket/src/index.browser.ts";
import { forward, listen } from "../../../src/network-proxies/loopback-server.ts";
import { startConnectProxy } from "../../../src/network-proxies/proxies.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const pem = (name: string): string =>
  readFileSync(new URL(`../../../../client/test/connection/certificates/${name}`, import.meta.url), "utf8");

const CREATE_PRODUCER = `
  const [options, topic] = JSON.parse(process.argv[1]);
  const client = new (require("@pulsewire/websocket").PulsarWebSocketClient)(options);
  client.createProducer({ topic }).then(({ state }) => state, String).then(console.log).then(() => client.close());`;

onEachBroker("a WebSocket client's network", (behaviour) => {
  behaviour(
    "the browser build reconnects each kind of session, and passes a long message",
    async (context) => {
      const { broker, topic } = context;
      const relay = await listen(createServer((socket) => forward(socket, Number(new URL(broker.adminUrl).port))));
      context.onEnd(() => relay.close());
      const client = new BrowserClient({ serviceUrl: `ws://${relay.address}` });
      context.onEnd(() => client.close());
      const schema = Schema.string;
      const consumer = await client.subscribe({ topic, subscription: "s", schema });
      const reader = await client.createReader({ topic, schema, startMessageId: "earliest" });
      const producer = await client.createProducer({ topic, schema });
      const reconnects = [consumer, reader, producer].map(
        (each: Pick<typeof producer, "on">) =>
          new Promise((resolve) => each.on("stateChange", ({ state }) => state === "ready" && resolve(state))),
      );
      relay.cutAll();
      await Promise.all(reconnects);
      const value = randomBytes(250_000).toString("hex");
      await producer.send({ value });
      expect([(await consumer.receive()).value, (await reader.readNext()).value]).toEqual([value, value]);
    },
    60_000,
    ["long"],
  );

  behaviour(
    "follows Node's proxy settings, and verifies the server through the tunnel",
    async (context) => {
      const identity = { cert: pem("localhost.pem"), key: pem("localhost.key") };
      const webPort = Number(new URL(context.broker.adminUrl).port);
      const server = await listen(createTlsServer(identity, (socket) => forward(socket, webPort)));
      const proxy = await startConnectProxy();
      for (const each of [server, proxy]) context.onEnd(() => each.close());
      const target = `localhost:${server.port}`;
      proxy.routes.set(target, server.port);
      const connect = async (variables: object, options: object = { tls: { ca: pem("ca.pem") } }) => {
        const input = JSON.stringify([{ serviceUrl: `wss://${target}`, ...options }, context.topic]);
        const env = { HTTPS_PROXY: `http://${proxy.address}`, ...variables };
        const { stdout } = await promisify(execFile)(process.execPath, ["-e", CREATE_PRODUCER, input], {
          env,
          cwd: import.meta.dirname,
        });
        return [stdout.trim(), proxy.requested.splice(0).includes(target)];
      };
      const enabled = { NODE_USE_ENV_PROXY: "1" };
      expect(await connect(enabled)).toEqual(["ready", true]);
      expect(await connect({})).toEqual(["ready", false]);
      expect(await connect({ ...enabled, NO_PROXY: "localhost" })).toEqual(["ready", false]);
      expect(await connect(enabled, { operationTimeoutMs: 3000 })).toEqual([expect.stringContaining("tls.ca"), true]);
    },
    60_000,
    ["long"],
  );
});
