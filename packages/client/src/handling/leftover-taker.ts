import type { Consumer } from "../consumer/consumer.ts";
import type { LeftoverTaker } from "../consumer/receiving/message-taker.ts";
import type { Closable } from "../core/client-context.ts";
import { type Job, remove } from "./jobs/job.ts";
import type { HandlingPlan } from "./plan/handling-plan.ts";
import type { Services } from "./services.ts";
import type { Source, Workload } from "./workload.ts";

const IDLE_CHECK_MS = 100;

/**
 * Lets a scheduler take messages from leftover retry topics: those from the handler's earlier configuration. Returns
 * undefined if the scheduler only handles certain requests (see `RequestPlan.isWanted`).
 */
export function leftoverTakerOf(
  { label, requests }: HandlingPlan,
  { reports, clock }: Services,
  { leftovers, held }: Workload,
  advance: () => void,
): LeftoverTaker | undefined {
  if (requests?.isWanted !== undefined) return undefined;
  return {
    add(incoming, consumer, isOwn, leave) {
      let isStopping = false;
      const holds = (isWanted: (job: Job) => boolean): boolean =>
        leftovers.includes(source) &&
        held.jobs.some((job) => job.entry.partition.consumer === consumer && isWanted(job));
      const stop = (isAwaited: (job: Job) => boolean): Promise<void> =>
        new Promise((resolve) => {
          const check = (): void => (holds(isAwaited) ? void clock.setTimeout(check, IDLE_CHECK_MS) : resolve());
          isStopping = true;
          queueMicrotask(check);
        });
      const source: Source = {
        incoming,
        consumer,
        mayTake(next) {
          if (!isStopping && !isOwn(next)) void stop(() => true).then(() => leftovers.includes(source) && leave());
          return !isStopping;
        },
      };
      leftovers.push(source);
      void (consumer as Consumer<unknown> & Closable).ended.then(() => remove(leftovers, source));
      advance();
      return {
        isBusy: () => [...incoming.partitions()].some(({ queuedMessages }) => queuedMessages > 0) || holds(() => true),
        stop: () => stop(({ state }) => state === "running" || state === "settling"),
      };
    },
    onStranded: (text) => reports.onWarning(label, "PULSEWIRE_RETRIES_STRANDED", text),
  };
}
