import { readFile } from "node:fs/promises";
import { passCredentials } from "@pulsewire/gateway";
import { type PulsarWebSocketClient, Schema, type StateChange } from "@pulsewire/websocket";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../../src/suite/web-socket.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

const schema = Schema.string;

/** Tests for authentication and expiry of WebSocket sessions. */
export function sessions(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("authenticates a WebSocket client by its certificate", async (context) => {
    const { broker, topic } = context;
    const as = async (role: string): Promise<PulsarWebSocketClient> => {
      const { caFile = "", clients = {} } = broker.tls ?? {};
      const { certFile = "", keyFile = "" } = clients[role] ?? {};
      const [ca, cert, key] = await Promise.all([caFile, certFile, keyFile].map((file) => readFile(file)));
      return connectWebSocket(context, { serviceUrl: broker.webSocketUrlTls ?? "", tls: { ca, cert, key } });
    };
    const admin = await as("admin");
    const consumer = await admin.subscribe({ topic, subscription: "s", schema });
    await (await admin.createProducer({ topic, schema })).send({ value: "a" });
    expect((await consumer.receive({ timeoutMs: 20_000 })).value).toBe("a");
    await expect((await as("client")).createProducer({ topic })).rejects.toMatchObject({ code: "AUTHORIZATION" });
  });

  behaviour("closes WebSocket sessions on token expiry and accepts a reconnect with a new token", async (context) => {
    const { broker, topic } = context;
    const { url, close } = await serveGateway({ client: passCredentials({ serviceUrl: broker.serviceUrl }) });
    context.onEnd(close);
    const client = connectWebSocket(context, {
      serviceUrl: url.replace(/^http/u, "ws"),
      token: () => broker.token("admin", { expiresInMs: 3000 }),
    });
    const consumer = await client.subscribe({ topic, subscription: "s", schema });
    const producer = await client.createProducer({ topic, schema });
    const ended = new Set<object>();
    const isBack = new Set<object>();
    const watch = (session: object, { state, error }: StateChange): void => {
      if (error?.closeCode === 1008) ended.add(session);
      if (state === "ready" && ended.has(session)) isBack.add(session);
    };
    consumer.on("stateChange", (change) => watch(consumer, change));
    producer.on("stateChange", (change) => watch(producer, change));
    // No message is lost before, during or after the reconnects.
    for (let number = 0; isBack.size < 2; number++) {
      const value = String(number);
      await producer.send({ value });
      for (let received = ""; received !== value;) {
        const message = await consumer.receive({ timeoutMs: 20_000 });
        received = message.value;
        await consumer.acknowledge(message);
      }
    }
  });
}
