import { TokenAuthentication } from "@pulsewire/client";
import { passCredentials } from "@pulsewire/gateway";
import { Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import { onOwnBroker } from "../../../src/suite/on-each-broker.ts";
import { connectWebSocket, take, values } from "../../../src/suite/web-socket.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

// Apache Pulsar may also disconnect the readers of a role that loses its permission.
const options = { only: "embedded", auth: true, authorization: true } as const;

onOwnBroker("WebSocket readers that share a feed", options, (behaviour) => {
  behaviour("are authorized again when they join or leave it, without affecting another role", async (context) => {
    const { admin, broker, topic } = context;
    const client = context.connect({ authentication: new TokenAuthentication(broker.token("admin")) });
    const producer = await client.createProducer({ topic });
    for (const role of ["revoked", "kept"]) await admin.topics.grantPermission(topic, role, ["consume"]);
    const { url, close } = await serveGateway({ client: passCredentials({ serviceUrl: broker.serviceUrl }) });
    context.onEnd(close);
    const opener = (role: string) => {
      const serviceUrl = url.replace("http", "ws");
      const page = connectWebSocket(context, { serviceUrl, token: broker.token(role), backoff: { initialMs: 5 } });
      return () => page.createReader({ topic, schema: Schema.string });
    };
    const [openRevoked, openKept] = [opener("revoked"), opener("kept")];
    const revoked = [await openRevoked(), await openRevoked()];
    const kept = [await openKept(), await openKept()];
    const subscriptions = async () => Object.keys((await admin.topics.getStats(topic)).subscriptions);
    await expect.poll(subscriptions, { timeout: 30_000, interval: 5 }).toHaveLength(2);

    await admin.topics.revokePermissions(topic, "revoked");
    await expect(openRevoked()).rejects.toMatchObject({ code: "AUTHORIZATION" });
    const denials = revoked.map(
      (reader) =>
        new Promise((resolve) => {
          reader.on("stateChange", ({ error }) => error?.code === "AUTHORIZATION" && resolve(reader.state));
        }),
    );
    // A large message ends both feeds.
    await producer.send({ value: Buffer.from("large".padEnd(300_000)) });
    expect(await Promise.all(denials)).toEqual(["reconnecting", "reconnecting"]);
    for (const reader of revoked)
      await expect(reader.readNext({ timeoutMs: 1 })).rejects.toMatchObject({ code: "TIMEOUT" });
    for (const reader of kept) expect(values(await take(reader, 1)).map((value) => value.trim())).toEqual(["large"]);
  });
});
