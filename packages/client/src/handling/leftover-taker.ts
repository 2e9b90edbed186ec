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
      let isLeaving = false;
      const leaveIfIdle = (): void => {
        if (!leftovers.includes(source)) return;
        if (!held.jobs.some(({ entry }) => entry.partition.consumer === consumer)) leave();
        else clock.setTimeout(leaveIfIdle, IDLE_CHECK_MS);
      };
      const source: Source = {
        incoming,
        consumer,
        mayTake(next) {
          if (isOwn(next)) return true;
          if (!isLeaving) clock.setTimeout(leaveIfIdle, 0);
          isLeaving = true;
          return false;
        },
      };
      leftovers.push(source);
      void (consumer as Consumer<unknown> & Closable).ended.then(() => remove(leftovers, source));
      advance();
    },
    onStranded: (text) => reports.onWarning(label, "PULSEWIRE_RETRIES_STRANDED", text),
  };
}
