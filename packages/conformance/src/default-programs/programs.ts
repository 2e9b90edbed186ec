// The obvious program of each way to receive with a subscription. Only a delay may differ from its default.
import { setTimeout as sleep } from "node:timers/promises";
import { Controller, Module, type Type } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Payload } from "@nestjs/microservices";
import { type Message, type PulsarClient, Schema } from "@pulsewire/client";
import { PulsarEvent, PulsarModule, PulsarServer } from "@pulsewire/nestjs";
import Pulsar from "@pulsewire/pulsar-client";
import type { Message as PageMessage } from "@pulsewire/websocket";
import express from "express";
import type { OwnBroker } from "../broker/broker-adapter.ts";
import { post, serve } from "../express/serve.ts";
import type { BehaviourContext } from "../suite/behaviour-context.ts";
import { connectWebSocket } from "../suite/web-socket.ts";
import { serveGateway } from "../websocket/serve-gateway.ts";

/** One run of a program, which lasts until its context ends. */
export interface Run {
  readonly context: BehaviourContext<OwnBroker>;
  readonly topic: string;
  readonly subscription: string;
  /** Matches the topic, its later siblings, and their retry and dead letter topics. */
  readonly pattern: RegExp;
  /** Throws a `DeadLetterError` for a value that can never succeed, and another error for one that failed for now. */
  readonly handle: (value: string) => void;
}

export interface Program {
  readonly start: (run: Run) => Promise<unknown>;
  /** The kinds of failure that it settles. It gets no others. */
  readonly settles?: readonly ("bad" | "flaky")[];
  readonly hasPattern?: true;
  /** Its new subscription starts at the latest message. */
  readonly skipsHistory?: true;
  /** It leaves everything in the backlog. */
  readonly isIdle?: true;
}

interface Receiver<M> {
  receive(): Promise<M>;
  acknowledge(message: M): Promise<unknown>;
  negativeAcknowledge(message: M): unknown;
}

export const schema: Schema<string> = Schema.json<string>();
const both = ["bad", "flaky"] as const;
const deadLetters = {
  subscriptionType: "Shared",
  negativeAckRedeliveryDelayMs: 100,
  deadLetterPolicy: { maxRedeliverCount: 1 },
} as const;

/** Handles messages in the background, until the consumer closes. */
function consume<M>(
  { handle }: Run,
  consumer: Receiver<M>,
  read: (message: M) => string,
  fail: (message: M) => unknown = (message) => consumer.negativeAcknowledge(message),
): void {
  const settle = async (message: M): Promise<unknown> => {
    try {
      handle(read(message));
    } catch {
      return await fail(message);
    }
    return await consumer.acknowledge(message);
  };
  const repeat = async (): Promise<never> => {
    // A disruption may interrupt an acknowledgement.
    for (;;) await settle(await consumer.receive()).catch(() => {});
  };
  repeat().catch(() => {});
}

const byValue = ({ value }: { readonly value: string | null }): string => String(value);

function consumer(optionsOf: (run: Run) => object): Program["start"] {
  return async (run) => {
    const options = { subscription: run.subscription, ...optionsOf(run) } as { topic: string; subscription: string };
    consume<Message<string>>(run, await run.context.connect().subscribe({ ...options, schema }), byValue);
  };
}

function worker(optionsOf: (run: Run) => object): Program["start"] {
  return (run) => {
    const { context, subscription, handle: handler } = run;
    return context.connect().createWorker({ ...(optionsOf(run) as { topic: string }), subscription, schema, handler });
  };
}

function controllerOf({ handle }: Run, topic: string | RegExp): Type {
  @Controller()
  class Handlers {
    @PulsarEvent(topic)
    handle(@Payload() value: string): void {
      handle(value);
    }
  }
  return Handlers;
}

function nest(way: "module" | "strategy", topicOf: (run: Run) => string | RegExp): Program["start"] {
  return async (run) => {
    const { subscription } = run;
    const client = { serviceUrl: run.context.broker.serviceUrl };
    const imports = way === "module" ? [PulsarModule.forRoot({ client, server: { subscription } })] : [];
    @Module({ imports, controllers: [controllerOf(run, topicOf(run))] })
    class Service {}
    const app = await (way === "module"
      ? NestFactory.createMicroservice(Service, { ...PulsarModule.microservice(), logger: false })
      : NestFactory.createMicroservice(Service, {
          strategy: new PulsarServer({ client, subscription }),
          logger: false,
        }));
    run.context.onEnd(() => app.close());
    await app.listen();
  };
}

function mountPull({ context, topic, subscription }: Run): Promise<string> {
  return serve(context, (app, pulsar) => app.use(express.json(), pulsar.pull({ allow: [{ topic, subscription }] })));
}

async function pull(run: Run): Promise<void> {
  const url = await mountPull(run);
  const pullOnce = async (): Promise<void> => {
    const response = await post(`${url}/${run.subscription}?waitMs=500`, {});
    const { messages = [] } = (await response.json()) as { messages?: { ackId: string; data: string }[] };
    for (const { data } of messages) run.handle(schema.decode(Buffer.from(data, "base64")));
    if (messages.length === 0) await sleep(100);
    else await (await post(`${url}/ack`, { ackIds: messages.map(({ ackId }) => ackId) })).text();
  };
  let isPulling = true;
  const pulling = (async (): Promise<void> => {
    while (isPulling) await pullOnce();
  })();
  run.context.onEnd(() => {
    isPulling = false;
    return pulling;
  });
}

function page(serviceOf: (client: PulsarClient, run: Run) => Promise<object>): Program["start"] {
  return async (run) => {
    const { context, topic, subscription } = run;
    const client = connectWebSocket(context, await serviceOf(context.connect(), run));
    const consumer = await client.subscribe({ topic, subscription, ...deadLetters });
    consume<PageMessage<Uint8Array>>(run, consumer, ({ value }) => schema.decode(value));
  };
}

async function gateway(client: PulsarClient, { context }: Run): Promise<object> {
  const { url, close } = await serveGateway({ client });
  context.onEnd(close);
  return { serviceUrl: url };
}

export const programs: Readonly<Record<string, Program>> = {
  consumer: { start: consumer(({ topic }) => ({ topic })) },
  "consumer with a pattern": { hasPattern: true, start: consumer(({ pattern }) => ({ topicsPattern: pattern })) },
  "consumer with dead letters": { settles: both, start: consumer(({ topic }) => ({ topic, ...deadLetters })) },
  "consumer with retries": {
    settles: both,
    start: async (run) => {
      const { context, topic, subscription } = run;
      const consumer = await context.connect().subscribe({ topic, subscription, schema, retryEnable: true });
      const delayOf = (value: string): number => (value.startsWith("bad") ? 1 : 2000);
      consume<Message<string>>(run, consumer, byValue, (message) =>
        consumer.reconsumeLater(message, delayOf(byValue(message))),
      );
    },
  },
  worker: { settles: both, start: worker(({ topic }) => ({ topic })) },
  "worker with ordering": { settles: both, start: worker(({ topic }) => ({ topic, ordering: "key" })) },
  "worker with a pattern": {
    settles: both,
    hasPattern: true,
    start: worker(({ pattern }) => ({ topicsPattern: pattern })),
  },
  PulsarModule: { settles: both, start: nest("module", ({ topic }) => topic) },
  "new PulsarServer()": { settles: both, start: nest("strategy", ({ topic }) => topic) },
  "NestJS handler with a RegExp": {
    settles: both,
    hasPattern: true,
    start: nest("strategy", ({ pattern }) => pattern),
  },
  "pull route": { start: pull },
  "pull route that gets no request": { isIdle: true, start: mountPull },
  "WebSocket consumer behind the gateway": { settles: both, start: page(gateway) },
  "WebSocket consumer on the broker's service": { settles: both, start: page(async () => ({})) },
  "pulsar-client consumer": {
    settles: both,
    skipsHistory: true,
    start: async (run) => {
      const { context, topic, subscription } = run;
      const client = new Pulsar.Client({ serviceUrl: context.broker.serviceUrl });
      context.onEnd(() => client.close());
      const { subscriptionType } = deadLetters;
      const deadLetterPolicy = { deadLetterTopic: `${topic}-dead`, maxRedeliverCount: 1 };
      const config = { topic, subscription, subscriptionType, deadLetterPolicy, nAckRedeliverTimeoutMs: 100 };
      consume(run, await client.subscribe(config), (message) => schema.decode(message.getData()));
    },
  },
};
