// @module-tag long
import { type AddressInfo, createServer } from "node:net";
import type { Consumer, Producer, PulsarClient } from "@pulsewire/client";
import { expect } from "vitest";
import type { FaultProxy } from "../../src/fault-proxy/fault-proxy.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { nextState, untilReady } from "../../src/suite/state-changes.ts";

/** Time allowed for reconnecting once the broker is back, excluding the work of registering again. */
const RECONNECT_MS = 5000;

interface Fixture {
  readonly proxy: FaultProxy;
  readonly client: PulsarClient;
  /** Timestamps of the PRODUCER and SUBSCRIBE commands. */
  readonly attempts: number[];
}

async function setUp(context: BehaviourContext<BehaviourBroker>): Promise<Fixture> {
  const proxy = await context.startProxy();
  const client = context.connect({ serviceUrl: proxy.serviceUrl });
  const attempts: number[] = [];
  proxy.onFrame(({ command }) => {
    if (command.type === "PRODUCER" || command.type === "SUBSCRIBE") attempts.push(performance.now());
    return pass;
  });
  return { proxy, client, attempts };
}

/** Stands in for an unavailable broker: closes every connection and counts them. */
async function startClosingServer(
  context: BehaviourContext<BehaviourBroker>,
): Promise<{ readonly serviceUrl: string; readonly dials: number }> {
  let dials = 0;
  const server = createServer((socket) => {
    dials += 1;
    socket.destroy();
  });
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
  context.onEnd(() => new Promise((resolve) => void server.close(resolve)));
  const { port } = server.address() as AddressInfo;
  return {
    serviceUrl: `pulsar://127.0.0.1:${port}`,
    get dials() {
      return dials;
    },
  };
}

/** Returns an operation's result and duration. */
async function timed<T>(begin: () => Promise<T>): Promise<readonly [result: T, tookMs: number]> {
  const begunAt = performance.now();
  const result = await begin();
  return [result, performance.now() - begunAt];
}

/** A busy Apache Pulsar cannot create thousands of topics within one operation timeout. */
async function inGroups<T>(topics: readonly string[], create: (topic: string) => Promise<T>): Promise<T[]> {
  const created: T[] = [];
  while (created.length < topics.length) {
    created.push(...(await Promise.all(topics.slice(created.length, created.length + 250).map(create))));
  }
  return created;
}

/** Cuts the connections and waits until every producer and consumer is reconnecting. */
async function cut(proxy: FaultProxy, all: readonly (Producer<Uint8Array> | Consumer<Uint8Array>)[]): Promise<void> {
  const noticed = Promise.all(all.map((one) => nextState(one, "reconnecting")));
  proxy.cutAll();
  await noticed;
}

async function allReadyAgain(all: readonly (Producer<Uint8Array> | Consumer<Uint8Array>)[]): Promise<void> {
  await Promise.all(all.map(untilReady));
}

onEachBroker("1,000 or more producers and consumers on one client", (behaviour) => {
  behaviour(
    "share connection attempts during an outage and reconnect promptly",
    async (context) => {
      const { broker, newTopic } = context;
      const { proxy, client, attempts } = await setUp(context);
      const names = Array.from({ length: 500 }, () => newTopic());
      const [all, attachingMs] = await timed(async () => [
        ...(await inGroups(names, (topic) => client.createProducer({ topic }))),
        ...(await inGroups(names, (topic) => client.subscribe({ topic, subscription: "s" }))),
      ]);
      const closingServer = await startClosingServer(context);
      proxy.retarget(closingServer.serviceUrl);
      await cut(proxy, all);
      await new Promise((resolve) => setTimeout(resolve, 6000));
      expect(all.every(({ state }) => state === "reconnecting")).toBe(true);
      expect(closingServer.dials).toBeGreaterThan(5);
      // The rate limit is a burst of 10, then 2 per second.
      expect(closingServer.dials).toBeLessThanOrEqual(10 + 12 + 2);
      attempts.length = 0;
      proxy.retarget(broker.serviceUrl);
      const [, reconnectMs] = await timed(() => allReadyAgain(all));
      expect(reconnectMs).toBeLessThan(RECONNECT_MS + 2 * attachingMs);
      expect(attempts.length).toBeGreaterThanOrEqual(all.length);
    },
    120_000,
  );

  behaviour(
    "avoid a thundering herd when the broker is available right after a cut",
    async (context) => {
      const { proxy, client, attempts } = await setUp(context);
      const names = Array.from({ length: 2000 }, () => context.newTopic());
      const [producers, attachingMs] = await timed(() => inGroups(names, (topic) => client.createProducer({ topic })));
      attempts.length = 0;
      const cutAt = performance.now();
      const [, reconnectMs] = await timed(async () => {
        await cut(proxy, producers);
        await allReadyAgain(producers);
      });
      expect(reconnectMs).toBeLessThan(RECONNECT_MS + 2 * attachingMs);
      // Exactly one attempt per producer.
      expect(attempts).toHaveLength(2000);
      // A burst of 200, then 1,000 per second, takes 1.8 s. An initial stall on a loaded machine can halve that,
      // because no attempt is delayed twice.
      expect((attempts.at(-1) ?? 0) - cutAt).toBeGreaterThan(900);
    },
    120_000,
  );
});
