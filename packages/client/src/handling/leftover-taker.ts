import { Deferred } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import type { LeftoverTaker } from "../consumer/receiving/message-taker.ts";
import type { Closable } from "../core/client-context.ts";
import { remove } from "./jobs/job.ts";
import type { HandlingPlan } from "./plan/handling-plan.ts";
import type { Services } from "./services.ts";
import type { Source, Workload } from "./workload.ts";

const IDLE_CHECK_MS = 100;

/** Adds the consumers of leftover retry topics to a workload, unless the plan only waits for certain requests. */
export function leftoverTakerOf(
  { label, requests }: HandlingPlan,
  { reports, clock }: Services,
  { leftovers, held }: Workload,
  advance: () => void,
): LeftoverTaker | undefined {
  if (requests?.isWanted !== undefined) return undefined;
  return {
    add(incoming, consumer, isOwn, leave) {
      const idle = new Deferred<void>();
      let isStopping = false;
      const resolveIfIdle = (): void => {
        const isBusy =
          leftovers.includes(source) && held.jobs.some(({ entry }) => entry.partition.consumer === consumer);
        if (isBusy) clock.setTimeout(resolveIfIdle, IDLE_CHECK_MS);
        else idle.resolve();
      };
      const stop = (): Promise<void> => {
        if (!isStopping) queueMicrotask(resolveIfIdle);
        isStopping = true;
        return idle.promise;
      };
      const source: Source = {
        incoming,
        consumer,
        mayTake(next) {
          if (!isStopping && !isOwn(next)) void stop().then(() => leftovers.includes(source) && leave());
          return !isStopping;
        },
      };
      leftovers.push(source);
      void (consumer as Consumer<unknown> & Closable).ended.then(() => remove(leftovers, source));
      advance();
      return stop;
    },
    onStranded: (text) => reports.onWarning(label, "PULSEWIRE_RETRIES_STRANDED", text),
  };
}
