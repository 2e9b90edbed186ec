// @module-tag long
import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { Deferred } from "@pulsewire/protocol/internal";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { connectNestClient, startNestService } from "../../../src/suite/nest-service.ts";
import { onProfile } from "../../../src/suite/on-each-broker.ts";

const SLOW_JOBS = ["an event on another topic", "an event on the same topic", "a request"] as const;

/** Starts an instance with a running job, which asks its own service once it is released. Replies name their instance. */
async function startBusy(context: BehaviourContext<BehaviourBroker>, kind: (typeof SLOW_JOBS)[number]) {
  const { topic } = context;
  const jobs = kind === "an event on another topic" ? `${topic}-jobs` : topic;
  const proxy = connectNestClient(context, { requestTimeoutMs: 20_000 });
  const ask = (value = "quick"): Promise<string> => firstValueFrom(proxy.send(topic, value));
  const [started, release] = [new Deferred<void>(), new Deferred<void>()];
  const ownReplies: string[] = [];
  const start = async (name: string) => {
    @Controller()
    class Shop {
      @PulsarEvent(jobs)
      async work(): Promise<void> {
        started.resolve();
        await release.promise;
        ownReplies.push(await ask(), await ask());
      }

      @PulsarRequest(topic)
      async answer(@Payload() value: string): Promise<string> {
        if (value === "slow") await this.work();
        return name;
      }
    }
    return (await startNestService(context, [Shop], { drainTimeoutMs: 60_000 })).app;
  };
  const old = await start("old");
  context.onEnd(async () => release.resolve());
  // A burst makes the receiver queue grow, so that the consumer has permits left when it closes.
  await Promise.all(Array.from({ length: 20 }, () => ask()));
  const job = kind === "a request" ? ask("slow") : firstValueFrom(proxy.emit(jobs, 1));
  await started.promise;
  return { old, start, ask, release, ownReplies, job };
}

onProfile("a closing Nest instance", "defaults", (behaviour) => {
  for (const kind of SLOW_JOBS) {
    behaviour(`leaves requests to other instances while it finishes ${kind}`, async (context) => {
      const { old, start, ask, release, ownReplies, job } = await startBusy(context, kind);
      await start("new");
      const closed = old.close();
      expect(await Promise.all(Array.from({ length: 8 }, () => ask()))).toEqual(Array(8).fill("new"));
      release.resolve();
      await Promise.all([closed, job]);
      expect(ownReplies).toHaveLength(2);
    });

    behaviour(`answers the requests of ${kind} itself if it is the last instance`, async (context) => {
      const { old, release, ownReplies, job } = await startBusy(context, kind);
      const closed = old.close();
      release.resolve();
      await Promise.all([closed, job]);
      expect(ownReplies).toEqual(["old", "old"]);
    });
  }
});
