// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { type PulsarClient, Schema } from "@pulsewire/client";
import { PulsarEvent } from "@pulsewire/nestjs";
import { expect } from "vitest";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { WAIT } from "./readiness-kit.ts";

interface Scene {
  readonly context: BehaviourContext<BehaviourBroker>;
  readonly client: PulsarClient;
  readonly serviceUrl: string;
  /** Has one message. */
  readonly topic: string;
  /** Has two partitions. */
  readonly other: string;
  readonly handler: () => void;
}

const schema = Schema.json<string>();
const own = { subscription: "s", schema } as const;

const STARTS: Readonly<Record<string, (scene: Scene) => Promise<unknown>>> = {
  "a worker with a retry topic": ({ client, topic, handler }) => client.createWorker({ ...own, topic, handler }),
  "a worker that looks for Java's retry topic": async ({ context, client, topic, other, handler }) => {
    await context.admin.topics.createNonPartitionedTopic(`${topic}-s-RETRY`);
    return client.createWorker({ ...own, topics: [other, topic], handler });
  },
  "a consumer of topics and partitions": ({ client, topic, other, handler }) =>
    client.subscribe({ ...own, topics: [topic, other], messageListener: handler }),
  "a pattern consumer": ({ client, topic, handler }) =>
    client.subscribe({ ...own, topicsPattern: `${topic}.*`, messageListener: handler }),
  "a reader of several topics": ({ client, topic, other, handler }) =>
    client.createReader({ schema, topics: [topic, other], startMessageId: "earliest", readerListener: handler }),
  "a NestJS service": ({ context, serviceUrl, topic, other, handler }) => {
    @Controller()
    class Handlers {
      @PulsarEvent(topic)
      first(): void {
        handler();
      }
      @PulsarEvent(other)
      second(): void {}
    }
    return startNestService(context, [Handlers], { client: { serviceUrl }, subscription: "s" });
  },
};

// On a narrow link, a response that follows a backlog's first messages can time out.
onEachBroker("no permits are granted while a start awaits a subscribe", (behaviour) => {
  for (const [title, start] of Object.entries(STARTS)) {
    behaviour(title, async (context) => {
      const { admin, topic } = context;
      const other = `${topic}-other`;
      await admin.topics.createPartitionedTopic(other, 2);
      const producer = await context.connect().createProducer({ topic, schema, initialSubscriptionName: "s" });
      await producer.send({ value: "order" });
      const proxy = await context.startProxy();
      const frames: string[] = [];
      proxy.onFrame(({ command, connection, bytes }) => {
        if (command.type === "FLOW") frames.push("FLOW");
        if (command.type !== "SUBSCRIBE" || command.body.topic === topic) return pass;
        // The other topics are late, as when the broker has to create them.
        setTimeout(
          () => {
            frames.push("SUBSCRIBE");
            connection.inject("toBroker", bytes);
          },
          command.body.topic.startsWith(other) ? 100 : 20,
        );
        return { kind: "drop" };
      });
      const { serviceUrl } = proxy;
      let count = 0;
      const handler = (): void => void count++;
      await start({ context, client: context.connect({ serviceUrl }), serviceUrl, topic, other, handler });
      await expect.poll(() => count, WAIT).toBe(1);
      expect(frames.join(" ")).toMatch(/^(SUBSCRIBE )+FLOW( FLOW)*$/);
    });
  }
});

onEachBroker("a start that awaits a subscribe", (behaviour) => {
  behaviour("keeps the messages of a non-persistent topic", async (context) => {
    const { topic } = context;
    const live = `non-${topic}-live`;
    const producer = await context.connect().createProducer({ topic: live, schema });
    const proxy = await context.startProxy();
    let hasPermits = false;
    let release: (() => void) | undefined;
    proxy.onFrame(({ command, connection, bytes }) => {
      if (command.type === "FLOW") hasPermits = true;
      if (command.type !== "SUBSCRIBE" || command.body.topic !== topic) return pass;
      release = () => connection.inject("toBroker", bytes);
      return { kind: "drop" };
    });
    const starting = context.connect({ serviceUrl: proxy.serviceUrl }).subscribe({ ...own, topics: [live, topic] });
    starting.catch(() => {});
    await expect.poll(() => hasPermits && release !== undefined, WAIT).toBe(true);
    await producer.send({ value: "order" });
    release?.();
    expect((await (await starting).receive({ timeoutMs: 5000 })).value).toBe("order");
  });
});
