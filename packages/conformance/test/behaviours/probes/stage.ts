import { type ProducerOptions, TokenAuthentication } from "@pulsewire/client";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { vi } from "vitest";
import { z } from "zod";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { collectLog, QUICK_BACKOFF } from "../readiness-kit.ts";

export type Stage = Awaited<ReturnType<typeof createStage>>;

/** Prepares a namespace that creates no topics by itself, and that has all that a service needs. */
export async function createStage(context: BehaviourContext<OwnBroker>) {
  const { admin, broker, namespace, newTopic } = context;
  const [orders, quotes, replyTopic] = [newTopic(), newTopic(), newTopic()];
  const [retryTopic, deadLetterTopic, controlTopic] = [`${orders}-s-RETRY`, `${orders}-s-DLQ`, `non-${newTopic()}`];
  const validator = z.object({ id: z.int() });
  const invoices = defineTopic({ name: newTopic(), validator });
  const price = defineRequest({ name: newTopic(), validator, reply: z.number() });
  const topics = [
    ...[orders, controlTopic].map((topic) => ({ topic, partitions: 2 })),
    ...[retryTopic, deadLetterTopic, quotes, `${quotes}-s-DLQ`].map((topic) => ({ topic, subscriptions: ["s"] })),
    ...[invoices.name, price.name, replyTopic].map((topic) => ({ topic })),
  ];
  await admin.declareTopics(topics);
  await admin.namespaces.setAutoTopicCreation(namespace, { allowAutoTopicCreation: false });
  const grant = (topic: string) => admin.topics.grantPermission(topic, "shop", ["produce", "consume"]);
  for (const { topic } of topics) await grant(topic);

  const network = await context.startProxy();
  const credentials = { token: broker.token("shop") };
  const { logger } = collectLog();
  const authentication = new TokenAuthentication(() => credentials.token);
  return {
    orders,
    invoices,
    price,
    quotes,
    replyTopic,
    retryTopic,
    deadLetterTopic,
    controlTopic,
    context,
    network,
    credentials,
    grant,
    revoke: (topic: string) => admin.topics.revokePermissions(topic, "shop"),
    client: context.connect({ serviceUrl: network.serviceUrl, authentication, logger, backoff: QUICK_BACKOFF }),
    /** The client of another service, which may do anything. */
    other: context.connect({ authentication: new TokenAuthentication(broker.token("admin")) }),
    handler: vi.fn(),
    handling: { retry: { minDelayMs: 20, maxDelayMs: 20 } },
    producer: {} as Pick<ProducerOptions, "name" | "accessMode">,
  };
}
