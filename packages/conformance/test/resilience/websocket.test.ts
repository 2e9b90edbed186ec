// @module-tag long-on-pulsar
import { namespacePath } from "@pulsewire/admin";
import { passCredentials } from "@pulsewire/gateway";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onProfile } from "../../src/suite/on-each-broker.ts";
import { JsonSession } from "../../src/websocket/json-session.ts";
import { type ServedGateway, serveGateway } from "../../src/websocket/serve-gateway.ts";

const LONG_TIMEOUT_MS = 180_000;

/** Starts a gateway for the test's broker and closes it when the test ends. */
async function gatewayTo(context: {
  readonly broker: { readonly serviceUrl: string };
  onEnd(action: () => Promise<unknown>): void;
}): Promise<ServedGateway> {
  const { serviceUrl } = context.broker;
  const served = await serveGateway({ client: passCredentials({ serviceUrl, backoff: { maxMs: 1000 } }) });
  context.onEnd(() => served.close());
  return served;
}

function pathOf(topic: string): string {
  return topic.replace("://", "/");
}

onProfile("a gateway with an unavailable broker or topic", "restartable", (behaviour) => {
  behaviour(
    "keeps sessions open across a broker restart",
    async (context) => {
      const { broker, topic } = context;
      const { url } = await gatewayTo(context);
      const consumer = await JsonSession.open(url, `consumer/${pathOf(topic)}/s`);
      const producer = await JsonSession.open(url, `producer/${pathOf(topic)}?sendTimeoutMillis=0`);
      expect(await producer.publish("before")).toMatchObject({ result: "ok" });
      expect((await consumer.receive()).payload).toBe("before");
      await broker.stop();
      const reply = producer.publish("meanwhile");
      await broker.start();
      expect(await reply).toMatchObject({ result: "ok" });
      // Unacknowledged messages are redelivered.
      const again = [await consumer.receive(), await consumer.receive()];
      expect(again.map(({ payload }) => payload)).toEqual(["before", "meanwhile"]);
    },
    LONG_TIMEOUT_MS,
  );

  behaviour(
    "closes the sessions of a deleted topic",
    async (context) => {
      const { admin } = context;
      const namespace = `public/gone-${Date.now()}`;
      const topic = context.newTopic(namespace);
      const path = pathOf(topic);
      await admin.namespaces.createNamespace(namespace);
      await admin.topics.createNonPartitionedTopic(topic);
      await admin.request("POST", `${namespacePath(namespace)}/autoTopicCreation`, {
        body: { allowAutoTopicCreation: false },
      });
      const { url } = await gatewayTo(context);
      const producer = await JsonSession.open(url, `producer/${path}`);
      const consumer = await JsonSession.open(url, `consumer/${path}/s`);
      await admin.topics.delete(topic, { force: true });
      expect(await producer.ended).toMatchObject({ code: 1011 });
      expect(await consumer.ended).toMatchObject({ code: 1011 });
    },
    LONG_TIMEOUT_MS,
  );
});

onProfile("the WebSocket service of a broker that restarts", "restartable", (behaviour) => {
  behaviour(
    "closes its sessions and leaves no consumers behind",
    async ({ broker, admin, topic }) => {
      const path = `consumer/${pathOf(topic)}/s`;
      const first = await JsonSession.open(broker.adminUrl, path);
      await broker.restart();
      await first.ended;
      // The subscription is Exclusive, so this succeeds only once the first consumer is gone.
      await eventually(async () => {
        const second = await JsonSession.open(broker.adminUrl, path);
        await second.close();
      });
      await eventually(async () => {
        const stats = await admin.topics.getStats(topic);
        expect(stats).toMatchObject({ subscriptions: { s: { consumers: [] } } });
      });
    },
    LONG_TIMEOUT_MS,
  );
});
