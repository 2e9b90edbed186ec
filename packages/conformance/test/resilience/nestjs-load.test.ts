// @module-tag long
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarRecord } from "@pulsewire/nestjs";
import { firstValueFrom, lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { seededRandom } from "../../src/fault-proxy/random-faults.ts";
import { backlogOf } from "../../src/suite/backlog.ts";
import { NestInstances } from "../../src/suite/nest-instances.ts";
import { connectNestClient, squaresController, startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { watchReorderedKeys } from "../../src/suite/reordered-keys.ts";

const isLong = process.env["PULSEWIRE_LONG"] !== undefined;
const SEED = Number(process.env["PULSEWIRE_SEED"] ?? randomInt(2 ** 31));
const EVENTS = isLong ? 100_000 : 8000;
/** Number of kills and cuts, spread evenly over the events. */
const FAULTS = isLong ? 60 : 8;
const KEYS = 100;
/** The handler always fails for multiples of this number. */
const POISON = 997;
const REQUESTS = 20_000;
const IN_FLIGHT = 500;
const TIMEOUT_MS = isLong ? 600_000 : 180_000;

onEachBroker("a Nest service under load", (behaviour) => {
  behaviour(
    `handles all ${EVENTS} events while 3 instances are killed and disconnected (PULSEWIRE_SEED=${SEED})`,
    async (context) => {
      const { topic } = context;
      const proxies = [await context.startProxy(), await context.startProxy(), await context.startProxy()];
      const reorderedByBroker = watchReorderedKeys(context.broker, proxies);
      const instances = await NestInstances.start(context, proxies, POISON);
      const client = connectNestClient(context, { producer: { batchingType: "KeyBased" } });
      const publishing = (async () => {
        for (let first = 0; first < EVENTS; first += 1000) {
          const numbers = Array.from({ length: Math.min(1000, EVENTS - first) }, (_, index) => first + index);
          const events = numbers.map((n) => new PulsarRecord({ n }, { key: `k${n % KEYS}` }));
          await firstValueFrom(client.emitBatch(topic, events));
        }
      })();

      const random = seededRandom(SEED);
      let faults = 0;
      let handled: number[] = [];
      let distinct = new Set<number>();
      while (distinct.size < EVENTS) {
        await sleep(20);
        handled = await instances.handled();
        distinct = new Set(handled);
        if (distinct.size <= (EVENTS * faults) / FAULTS) continue;
        faults += 1;
        const index = Math.floor(random() * 3);
        if (faults % 3 === 0) await instances.replace(index);
        else await instances.cut(index, random() < 0.5);
      }
      await publishing;

      // Exactly the poison events are dead-lettered.
      const expected = Array.from({ length: Math.ceil(EVENTS / POISON) }, (_, index) => index * POISON);
      const dead = await context.connect().subscribe({ topic: `${topic}-service-DLQ`, subscription: "service" });
      const deadLetters = new Set<number>();
      const take = async (timeoutMs: number): Promise<boolean> => {
        const deadLetter = await dead.receive({ timeoutMs }).catch(() => undefined);
        if (deadLetter !== undefined) deadLetters.add((JSON.parse(deadLetter.data.toString()) as { n: number }).n);
        return deadLetter !== undefined;
      };
      while (deadLetters.size < expected.length && (await take(30_000)));
      await expect.poll(() => backlogOf(context, topic, "service"), { timeout: 60_000 }).toBe(0);
      while (await take(500));
      expect([...deadLetters].sort((a, b) => a - b)).toEqual(expected);

      // Check per-key order by the first time each event was handled.
      const last = new Map<number, number>();
      const misplaced = [...distinct].filter((n) => {
        const before = last.get(n % KEYS) ?? -1;
        last.set(n % KEYS, n);
        return n < before && !reorderedByBroker.has(`k${n % KEYS}`);
      });
      expect(misplaced).toEqual([]);
    },
    TIMEOUT_MS,
  );

  behaviour(`replies correctly to ${REQUESTS} requests, ${IN_FLIGHT} at a time`, async (context) => {
    const { topic } = context;
    const Squares = squaresController(topic);
    await startNestService(context, [Squares], { concurrency: 100 });
    await startNestService(context, [Squares], { concurrency: 100 });
    const client = connectNestClient(context);
    const answers: number[] = [];
    let next = 0;
    const caller = async (): Promise<void> => {
      while (next < REQUESTS) {
        const value = next++;
        answers[value] = await lastValueFrom(client.send<number>(topic, value));
      }
    };
    await Promise.all(Array.from({ length: IN_FLIGHT }, caller));
    expect(answers).toEqual(Array.from({ length: REQUESTS }, (_, value) => value * value));
  });
});
