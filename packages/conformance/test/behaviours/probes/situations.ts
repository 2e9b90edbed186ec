// How to bring about each situation of the readiness probes in docs/deploys.md.

import { once } from "node:events";
import { DeadLetterError, Schema } from "@pulsewire/client";
import { withoutDomain } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { WebSocket } from "ws";
import { pass } from "../../../src/fault-proxy/frame-hook.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";
import { collectLog, WAIT } from "../readiness-kit.ts";
import type { Instance } from "./instances.ts";
import type { Stage } from "./stage.ts";

export interface Situation {
  /** Runs before the instance starts. May return a check for the end of the test. */
  readonly before?: (stage: Stage) => unknown;
  /** Runs once the instance is ready. If it must stay ready, this waits until it has met the fault. */
  readonly later?: (stage: Stage, instance: Instance) => unknown;
  /** The instance must then become ready without a restart. */
  readonly repair?: (stage: Stage) => unknown;
}

type TopicOf = (stage: Stage) => string;

async function send({ other }: Stage, topic: string, properties = {}): Promise<void> {
  await (await other.createProducer({ topic })).send({ value: Buffer.from("1"), properties });
}

async function untilDetached({ client }: Stage, topic: string): Promise<void> {
  const states = () => client.statistics().flatMap(({ of, ...each }) => (each.topic === topic ? Object(of).state : []));
  await expect.poll(states, WAIT).not.toContain("ready");
}

function missingGrant(topicOf: TopicOf): Situation {
  return { before: (stage) => stage.revoke(topicOf(stage)), repair: (stage) => stage.grant(topicOf(stage)) };
}

function missingTopic(topicOf: TopicOf): Situation {
  return {
    before: async (stage) => {
      const { admin, namespace } = stage.context;
      await admin.namespaces.grantPermissionOnNamespace(namespace, "shop", ["produce", "consume"]);
      await admin.topics.delete(topicOf(stage), { force: true });
    },
    repair: (stage) => stage.context.admin.declareTopics([{ topic: topicOf(stage), subscriptions: ["s"] }]),
  };
}

function revokedGrant(topicOf: TopicOf): Situation {
  return {
    later: async (stage) => {
      const topic = topicOf(stage);
      expect(stage.client.statistics().map((each) => each.topic)).toContain(topic);
      await stage.revoke(topic);
      await stage.context.admin.topics.unload(topic);
      await untilDetached(stage, topic);
    },
    repair: (stage) => stage.grant(topicOf(stage)),
  };
}

function refusedCopy(topicOf: TopicOf, error: Error): Situation {
  return {
    later: async (stage) => {
      await stage.context.admin.topics.grantPermission(topicOf(stage), "shop", ["consume"]);
      stage.handler.mockImplementation(() => {
        throw error;
      });
      await send(stage, stage.orders);
    },
    repair: (stage) => stage.grant(topicOf(stage)),
  };
}

function heldProducer(options: Stage["producer"]): Situation {
  return {
    before: async (stage) => {
      stage.producer = options;
      const old = await stage.other.createProducer({ ...options, topic: stage.invoices });
      return () => old.send({ value: { id: 1 } });
    },
  };
}

/** The services that a listed situation concerns, unless it concerns all. */
export const ONLY_FOR: Readonly<Record<string, readonly string[]>> = {
  "at the start, the old instance holds a route's producer name or exclusive access": ["Express", "NestJS"],
  "a retry or dead letter is refused": ["NestJS", "Worker"],
  "a service's replies to a caller are refused": ["NestJS"],
  "a caller's reply topic is refused, or one of its `checkRoutes` is refused at the start": [
    "Express",
    "NestJS",
    "Worker",
  ],
  "a handler is paused, or its circuit breaker is open": ["NestJS", "Worker"],
  "a handler has failed": ["NestJS", "Worker"],
};

/** By the text of the list item or of the row's first cell, without links. */
export const SITUATIONS: Readonly<Record<string, Readonly<Record<string, Situation>>>> = {
  "a topic is moving, or a partition has lost its broker": {
    "a lost partition": {
      later: async ({ network, context, orders }) => {
        const partition = `${orders}-partition-1`;
        let lookups = 0;
        network.onFrame(({ command }) => {
          if (command.type !== "LOOKUP" || command.body.topic !== partition) return pass;
          lookups += 1;
          return { kind: "drop" };
        });
        await context.admin.topics.unload(partition);
        await expect.poll(() => lookups, WAIT).toBeGreaterThan(0);
      },
    },
  },
  "no broker is reachable": {
    "an outage": {
      later: ({ network }) => [network.refuse(true), network.cutAll()],
      repair: ({ network }) => network.refuse(false),
    },
  },
  "the credentials are refused": {
    "a wrong token": {
      later: ({ credentials, network }) => [Object.assign(credentials, { token: "wrong" }), network.cutAll()],
      repair: ({ credentials, context }) => Object.assign(credentials, { token: context.broker.token("shop") }),
    },
  },
  "at the start, a topic or grant is missing, or a schema is refused": {
    "a missing topic": missingTopic(({ invoices }) => invoices.name),
    "no grant to produce": missingGrant(({ invoices }) => invoices.name),
    "no grant to consume": missingGrant(({ orders }) => orders),
    "a refused schema": {
      before: ({ other, invoices }) => other.createProducer({ topic: invoices.name, schema: Schema.string }),
    },
  },
  "at the start, a retry or dead letter topic or its grant is missing": {
    "a missing retry topic": missingTopic(({ retryTopic }) => retryTopic),
    "a missing dead letter topic": missingTopic(({ deadLetterTopic }) => deadLetterTopic),
    "no grant for dead letters": missingGrant(({ deadLetterTopic }) => deadLetterTopic),
  },
  "at the start, the old instance holds a route's producer name or exclusive access": {
    "a named producer": heldProducer({ name: "shop" }),
    "a producer that waits for access": heldProducer({ accessMode: "WaitForExclusive" }),
    "a producer that fences": heldProducer({ accessMode: "ExclusiveWithFencing" }),
  },
  "at the start, a topic has reached its limit of producers": {
    "a limit of producers": {
      before: async ({ context: { admin, namespace }, other, invoices }) => {
        for (const name of ["first", "second"]) await other.createProducer({ topic: invoices, name });
        // Apache Pulsar applies a policy after it has answered, and a topic may miss the change. So only a refusal shows
        // that the limit is in force.
        const tryThird = async () => {
          await admin.namespaces.setMaxProducersPerTopic(namespace, 2);
          return other.createProducer({ topic: invoices }).then((third) => third.close(), String);
        };
        await expect.poll(tryThird, WAIT).toMatch(/max producers limit/u);
      },
      repair: ({ other }) => other.close(),
    },
  },
  "later, the broker refuses a topic that the instance publishes to": {
    "a revoked grant to produce": revokedGrant(({ invoices }) => invoices.name),
  },
  "later, the broker refuses a subscription": {
    "a revoked grant to consume": revokedGrant(({ orders }) => orders),
  },
  "a retry or dead letter is refused": {
    "a refused retry": refusedCopy(({ retryTopic }) => retryTopic, new Error("the bank is offline")),
    "a refused dead letter": refusedCopy(({ deadLetterTopic }) => deadLetterTopic, new DeadLetterError("a bad order")),
  },
  "a WebSocket page's dead letter is refused": {
    "a page's refused dead letter": {
      later: async (stage) => {
        const { context, client, price } = stage;
        const { url, close } = await serveGateway({ client, logger: collectLog().logger });
        context.onEnd(close);
        const path = `persistent/${withoutDomain(price.name)}/page`;
        const query = "subscriptionType=Shared&maxRedeliverCount=1&negativeAckRedeliveryDelay=10";
        const page = new WebSocket(`${url.replace("http", "ws")}/ws/v2/consumer/${path}?${query}`);
        context.onEnd(async () => page.terminate());
        page.on("message", (data: Buffer) =>
          page.send(JSON.stringify({ type: "negativeAcknowledge", messageId: JSON.parse(String(data)).messageId })),
        );
        await once(page, "open");
        await send(stage, price.name);
        await expect
          .poll(
            () =>
              client
                .statistics()
                .map(({ of }) => Object(of).problem)
                .join(),
            WAIT,
          )
          .toContain("is stuck");
      },
    },
  },
  "a service's replies to a caller are refused": {
    "a refused reply": {
      later: async (stage) => {
        const { admin, newTopic } = stage.context;
        const replyTo = newTopic();
        await admin.topics.createNonPartitionedTopic(replyTo);
        await send(stage, stage.quotes, { "pw-kind": "req", "pw-id": "1", "pw-reply-to": replyTo });
        await expect
          .poll(() => admin.topics.getStats(stage.quotes), WAIT)
          .toMatchObject({ subscriptions: { s: { msgBacklog: 0 } } });
      },
    },
  },
  "a caller's reply topic is refused, or one of its `checkRoutes` is refused at the start": {
    "no grant for requests": missingGrant(({ price }) => price.name),
    "a revoked grant for replies": revokedGrant(({ replyTopic }) => replyTopic),
  },
  "a handler is paused, or its circuit breaker is open": {
    "a pause": { later: (_, instance) => instance.pause?.() },
    "an open circuit breaker": {
      before: ({ handling }) => Object.assign(handling, { circuitBreaker: { failureThreshold: 1 } }),
      later: async (stage) => {
        stage.handler.mockImplementation(() => {
          throw new Error("the bank is offline");
        });
        await send(stage, stage.orders);
        await expect.poll(() => stage.handler.mock.calls.length, WAIT).toBeGreaterThan(1);
      },
    },
  },
  "a handler has failed": {
    "a deleted topic": {
      later: async ({ context: { admin, namespace }, orders }) => {
        await admin.namespaces.grantPermissionOnNamespace(namespace, "shop", ["produce", "consume"]);
        await admin.topics.deletePartitionedTopic(orders, { force: true });
      },
    },
  },
  "the instance is shutting down": {
    "a shutdown": { later: (_, instance) => instance.shutDown() },
  },
};
