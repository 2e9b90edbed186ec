// @module-tag long-on-pulsar
import { setImmediate as nextTurn } from "node:timers/promises";
import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { PulsarEvent, PulsarRecord } from "@pulsewire/nestjs";
import { firstValueFrom, lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { cutConsumer } from "../../src/suite/cut-consumer.ts";
import { connectNestClient, squaresController, startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { watchReorderedKeys } from "../../src/suite/reordered-keys.ts";

const EVENTS = 6000;
const KEYS = 50;
const EVENTS_PER_CUT = 500;

interface Numbered {
  readonly key: string;
  readonly n: number;
}

onEachBroker("instances of a Nest service whose connections are cut", (behaviour) => {
  behaviour("handle every event in per-key order while one instance is replaced", async (context) => {
    const { topic } = context;
    /** Each key's numbers, in the order they were first handled. */
    const firsts = new Map<string, number[]>();
    let handled = 0;
    /** Blocks the handlers while a cut waits for the previous one, so there is a backlog at every cut. */
    let gate = Promise.resolve();
    let onProgress = (): void => {};

    @Controller()
    class Orders {
      @PulsarEvent(topic, { ordering: "key" })
      async handle(@Payload() { key, n }: Numbered): Promise<void> {
        await gate;
        await nextTurn();
        const numbers = firsts.get(key) ?? [];
        firsts.set(key, numbers);
        if (!numbers.includes(n)) {
          numbers.push(n);
          handled += 1;
          onProgress();
        }
      }
    }
    const proxies = [await context.startProxy(), await context.startProxy(), await context.startProxy()] as const;
    const reorderedByBroker = watchReorderedKeys(context.broker, proxies);
    const start = (serviceUrl: string) => startNestService(context, [Orders], { client: { serviceUrl } });
    const [first] = await Promise.all(proxies.map(({ serviceUrl }) => start(serviceUrl)));

    let cuts = 0;
    let closed: Promise<void> | undefined;
    const cutNext = async (): Promise<void> => {
      const proxy = proxies[cuts++ % proxies.length] ?? proxies[0];
      const reattached = cutConsumer(proxy, cuts % 2 === 0);
      if (cuts * EVENTS_PER_CUT === EVENTS / 2) {
        closed = first?.app.close();
        await start(proxies[0].serviceUrl);
      }
      await reattached;
    };
    let lastCut = Promise.resolve();
    const done = new Promise<void>((resolve) => {
      onProgress = () => {
        if (handled === EVENTS) resolve();
        else if (handled % EVENTS_PER_CUT === 0) {
          gate = lastCut;
          lastCut = lastCut.then(cutNext);
        }
      };
    });
    const client = connectNestClient(context, { producer: { batchingType: "KeyBased" } });
    const events = Array.from({ length: EVENTS }, (_, n) => ({ key: `k${n % KEYS}`, n }));
    await firstValueFrom(
      client.emitBatch(
        topic,
        events.map((event) => new PulsarRecord(event, { key: event.key })),
      ),
    );
    await done;
    await Promise.all([lastCut, closed]);
    expect(cuts).toBe(EVENTS / EVENTS_PER_CUT - 1);
    for (const key of reorderedByBroker) firsts.delete(key);
    for (const numbers of firsts.values()) expect(numbers).toEqual([...numbers].sort((a, b) => a - b));
  });

  behaviour("reply to every request", async (context) => {
    const { topic } = context;
    let answered = 0;
    const Squares = squaresController(topic);
    const proxies = [await context.startProxy(), await context.startProxy()];
    for (const { serviceUrl } of proxies) await startNestService(context, [Squares], { client: { serviceUrl } });
    // Receives nothing, but keeps the subscription from losing all its consumers: see `cutConsumer`.
    await context
      .connect()
      .subscribe({ topic, subscription: "service", subscriptionType: "Shared", startPaused: true });
    const client = connectNestClient(context);
    const ask = async (value: number): Promise<number> => {
      const answer = await lastValueFrom(client.send<number>(topic, value));
      answered += 1;
      if (answered % 400 === 0) proxies[(answered / 400) % 2]?.cutAll();
      return answer;
    };
    const requests = Array.from({ length: 2000 }, (_, value) => value);
    expect(await Promise.all(requests.map(ask))).toEqual(requests.map((value) => value * value));
  });
});
