import { type AddressInfo, createServer } from "node:net";
import type { Consumer, Producer, PulsarClient } from "@pulsewire/client";
import { expect } from "vitest";
import type { FaultProxy } from "../../src/fault-proxy/fault-proxy.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { nextState, untilReady } from "../../src/suite/state-changes.ts";

/** Milliseconds in which all are back once their broker is, beside the work of attaching them. */
const BACK_MS = 5000;

interface Scene {
  readonly proxy: FaultProxy;
  readonly client: PulsarClient;
  /** Moments at which a PRODUCER or SUBSCRIBE passed. */
  readonly attempts: number[];
}

async function setUp(context: BehaviourContext<BehaviourBroker>): Promise<Scene> {
  const proxy = await context.startProxy();
  const client = context.connect({ serviceUrl: proxy.serviceUrl });
  const attempts: number[] = [];
  proxy.onFrame(({ command }) => {
    if (command.type === "PRODUCER" || command.type === "SUBSCRIBE") attempts.push(performance.now());
    return pass;
  });
  return { proxy, client, attempts };
}

/** What is there when no broker is: closes every connection, and counts them. */
async function startWall(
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

/** What something gives, and the milliseconds that it takes on this machine at the moment. */
async function timed<T>(begin: () => Promise<T>): Promise<readonly [result: T, tookMs: number]> {
  const begunAt = performance.now();
  const result = await begin();
  return [result, performance.now() - begunAt];
}

/** Cuts the connections; resolves when all have noticed. */
async function cut(proxy: FaultProxy, all: readonly (Producer<Uint8Array> | Consumer<Uint8Array>)[]): Promise<void> {
  const noticed = Promise.all(all.map((one) => nextState(one, "reconnecting")));
  proxy.cutAll();
  await noticed;
}

async function allReadyAgain(all: readonly (Producer<Uint8Array> | Consumer<Uint8Array>)[]): Promise<void> {
  await Promise.all(all.map(untilReady));
}

onEachBroker("a thousand or more producers and consumers of one client", (behaviour) => {
  // B10, B13
  behaviour(
    "share few dials while the broker is away, and come back soon",
    async (context) => {
      const { broker, newTopic } = context;
      const { proxy, client, attempts } = await setUp(context);
      const names = Array.from({ length: 500 }, () => newTopic());
      const [all, attachingMs] = await timed(async () => [
        ...(await Promise.all(names.map((topic) => client.createProducer({ topic })))),
        ...(await Promise.all(names.map((topic) => client.subscribe({ topic, subscription: "s" })))),
      ]);
      const wall = await startWall(context);
      proxy.retarget(wall.serviceUrl);
      await cut(proxy, all);
      await new Promise((resolve) => setTimeout(resolve, 6000));
      expect(all.every(({ state }) => state === "reconnecting")).toBe(true);
      expect(wall.dials).toBeGreaterThan(5);
      // Ten at once and two a second.
      expect(wall.dials).toBeLessThanOrEqual(10 + 12 + 2);
      attempts.length = 0;
      proxy.retarget(broker.serviceUrl);
      const [, backMs] = await timed(() => allReadyAgain(all));
      expect(backMs).toBeLessThan(BACK_MS + 2 * attachingMs);
      expect(attempts.length).toBeGreaterThanOrEqual(all.length);
    },
    120_000,
  );

  behaviour(
    "do not stampede when their connection is cut and can be made again at once",
    async (context) => {
      const { proxy, client, attempts } = await setUp(context);
      const names = Array.from({ length: 2000 }, () => context.newTopic());
      const create = (): Promise<Producer<Uint8Array>[]> =>
        Promise.all(names.map((topic) => client.createProducer({ topic })));
      const [producers, attachingMs] = await timed(create);
      attempts.length = 0;
      const cutAt = performance.now();
      const [, backMs] = await timed(async () => {
        await cut(proxy, producers);
        await allReadyAgain(producers);
      });
      expect(backMs).toBeLessThan(BACK_MS + 2 * attachingMs);
      // Each once, and none again and again.
      expect(attempts).toHaveLength(2000);
      // 200 at once and 1,000 a second: 1.8 s. A machine that is busy for a while first may halve that, as it delays nothing twice.
      expect((attempts.at(-1) ?? 0) - cutAt).toBeGreaterThan(900);
    },
    120_000,
  );
});
