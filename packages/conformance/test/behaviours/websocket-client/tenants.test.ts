import { MessageId } from "@pulsewire/client";
import { gatewayTopics } from "@pulsewire/gateway";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import { z } from "zod";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { connectWebSocket, take, values } from "../../../src/suite/web-socket.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

const tenant = "a/b";
const validator = z.object({ tenant: z.string() });
const memberOf = (name: string, subscription = "convert") =>
  defineTopic({ name, validator, topicPer: { of: (job) => job.tenant, subscription } }).for(tenant);

onEachBroker("a page and a tenant's topic", (behaviour) => {
  behaviour("keeps a new tenant's first job, and refuses another tenant's", async (context) => {
    const [client, topic] = [context.connect(), memberOf(context.topic)];
    const allowTopics = [{ topic, publish: true }];
    expect(gatewayTopics({ allowTopics })).toMatchObject([{ subscriptions: ["convert"] }]);
    const gateway = await serveGateway({ client, allowTopics });
    context.onEnd(gateway.close);
    const page = connectWebSocket(context, { serviceUrl: gateway.url });
    const producer = await page.createProducer({ topic, batchingEnabled: true, batchingMaxPublishDelayMs: 200 });
    await expect(producer.send({ value: { tenant: "other" } })).rejects.toThrow("the topic's tenant");
    await producer.send({ value: { tenant } });
    const { subscriptions } = await context.admin.topics.getStats(topic.name);
    expect(subscriptions).toMatchObject({ convert: { msgBacklog: 1 } });
    const consumer = await connectWebSocket(context).subscribe({ topic, subscription: "convert" });
    expect(values(await take(consumer, 1))).toEqual([{ tenant }]);
    const ids = await Promise.all(Array.from({ length: 17 }, () => producer.send({ value: { tenant } })));
    const entries = ids.map((id) => MessageId.fromBase64(id).entryId);
    expect(new Set(entries).size).toBeGreaterThan(1);
  });

  behaviour("refuses a producer unless the service creates the family's subscription", async (context) => {
    const [client, topic] = [context.connect(), memberOf(context.topic)];
    const services: { serviceUrl?: string }[] = [{}];
    for (const listed of [undefined, topic.name, memberOf(context.topic, "other")]) {
      const gateway = await serveGateway({ client, allowTopics: listed ? [{ topic: listed, publish: true }] : "any" });
      context.onEnd(gateway.close);
      services.push({ serviceUrl: gateway.url });
    }
    for (const service of services) {
      await expect(connectWebSocket(context, service).createProducer({ topic })).rejects.toMatchObject({
        code: "NOT_SUPPORTED",
        message: expect.stringMatching(/topicPer .*allowTopics/u),
      });
    }
  });
});
