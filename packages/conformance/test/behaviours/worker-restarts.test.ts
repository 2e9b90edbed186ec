// @module-tag long-on-pulsar
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { onEachBroker, onProfile } from "../../src/suite/on-each-broker.ts";
import { type Handler, instances, SOON, send, untilHandled } from "./worker-instances.ts";

function fail(): never {
  throw new Error("the bank is busy");
}

for (const profile of ["defaults", "transactions"] as const) {
  onProfile(`on the ${profile} profile`, profile, (behaviour) => {
    for (const [name, start] of Object.entries(instances)) {
      for (const mode of ["retryTopic", "nack", "inline"] as const) {
        behaviour(`${name} repeats nothing after a restart within a batch (${mode})`, async (context) => {
          const [started, release] = [new Deferred<void>(), new Deferred<void>()];
          const applied: string[] = [];
          const idsOfC: string[] = [];
          const handler: Handler = async (value, { id }) => {
            if (value === "b") started.resolve();
            if (value === "b") await release.promise;
            if (value === "c" && idsOfC.push(id) === 1) fail();
            applied.push(value);
          };
          const settings = { retry: { mode, minDelayMs: 20 } };
          const first = await start(context, settings, handler);
          await send(context, ["a", "b", "c", "d"], ["e", "f"]);
          await started.promise;
          const closed = first.close();
          release.resolve();
          await closed;
          expect(applied).not.toContain("e");
          await start(context, settings, handler);
          await untilHandled(context);
          await expect.poll(() => applied.toSorted().join(""), SOON).toBe("abcdef");
          expect(idsOfC).toEqual([expect.any(String), idsOfC[0]]);
        });
      }

      behaviour(`${name} applies the newest update last after it leaves a batch unfinished`, async (context) => {
        const applied: string[] = [];
        const settings = { ordering: "key", retry: { minDelayMs: 600_000 } } as const;
        const first = await start(context, settings, (value) => (value === "b1" ? fail() : applied.push(value)));
        await send(context, ["a1", "b1"], ["a2"]);
        await expect.poll(() => applied, SOON).toContain("a2");
        await first.close();
        await context.admin.topics.unload(context.topic);
        await start(context, settings, (value) => applied.push(value));
        await untilHandled(context);
        expect([applied.includes("b1"), applied.findLast((value) => value !== "b1")]).toEqual([true, "a2"]);
      });

      behaviour(`${name} is aborted by an unload, which uses no attempt`, async (context) => {
        const calls: string[] = [];
        await start(context, { ordering: "key", retry: { maxAttempts: 1 } }, async (value, { signal }) => {
          if (calls.push(value) === 1) await once(signal, "abort").then(fail);
        });
        await send(context, ["a1"], ["a2"]);
        await expect.poll(() => calls, SOON).toEqual(["a1"]);
        await context.admin.topics.unload(context.topic);
        await expect.poll(() => calls, SOON).toEqual(["a1", "a1", "a2"]);
      });

      behaviour(`${name} finishes its started batches one by one when it closes`, async (context) => {
        const { connect, topic, admin } = context;
        await admin.topics.createPartitionedTopic(topic, 2);
        const [calls, release] = [[] as string[], new Deferred<void>()];
        const worker = await start(context, { ordering: "topic" }, async (value) => {
          calls.push(value);
          await (calls.includes("a") && calls.includes("b") ? release.promise : sleep(80));
        });
        await send({ connect, topic: `${topic}-partition-0` }, Array(60).fill("a"));
        await send({ connect, topic: `${topic}-partition-1` }, Array(60).fill("b"));
        await expect.poll(() => new Set(calls).size, SOON).toBe(2);
        const [before, closed] = [calls.length, worker.close()];
        release.resolve();
        await closed;
        expect(calls.slice(before).join("")).toMatch(/^(a+b+|b+a+)$/);
      });

      behaviour(`${name} continues with the other partitions while one fails`, async (context) => {
        const { connect, topic, admin } = context;
        await admin.topics.createPartitionedTopic(topic, 2);
        const calls: string[] = [];
        await start(context, { ordering: "topic", retry: { minDelayMs: 600_000 } }, (value) => {
          if (calls.push(value) === 1) fail();
        });
        await send({ connect, topic: `${topic}-partition-0` }, ["a1", "a2"]);
        await expect.poll(() => calls, SOON).toEqual(["a1"]);
        await send({ connect, topic: `${topic}-partition-1` }, ["b1", "b2"]);
        await expect.poll(() => calls, SOON).toEqual(["a1", "b1", "b2"]);
      });
    }
  });
}

onEachBroker(
  "with batch index acknowledgement",
  (behaviour) => {
    for (const [name, start] of Object.entries(instances)) {
      for (const ordering of ["none", "key", "topic"] as const) {
        behaviour(`${name} stops within a batch, and nothing repeats (ordering: ${ordering})`, async (context) => {
          const [calls, release] = [[] as string[], new Deferred<void>()];
          const handler: Handler = (value) => calls.push(value) === 2 && release.promise;
          const first = await start(context, { ordering }, handler);
          await send(context, ["a1", "a2", "a3", "a4"], ["a5"]);
          await expect.poll(() => calls, SOON).toHaveLength(2);
          const closed = first.close();
          release.resolve();
          await closed;
          expect(calls).toEqual(["a1", "a2"]);
          await start(context, { ordering }, handler);
          await untilHandled(context);
          expect(calls).toEqual(["a1", "a2", "a3", "a4", "a5"]);
        });
      }
    }

    behaviour("a closing client's idle worker leaves while another worker is busy", async (context) => {
      const [client, started, release] = [context.connect(), new Deferred<void>(), new Deferred<void>()];
      const { topic } = context;
      const handler = (): Promise<void> => {
        started.resolve();
        return release.promise;
      };
      const busy = await client.createWorker({ topic, subscription: "busy", handler });
      const idle = await client.createWorker({ topic, subscription: "idle", handler() {} });
      await send(context, ["a"]);
      await started.promise;
      const closed = client.close();
      await expect.poll(() => [idle.state, busy.state], SOON).toEqual(["closed", "closing"]);
      release.resolve();
      await closed;
    });
  },
  { tags: () => ["long"] },
);
