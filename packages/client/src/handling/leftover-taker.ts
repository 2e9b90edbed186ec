import type { Consumer } from "../consumer/consumer.ts";
import type { LeftoverTaker } from "../consumer/receiving/message-taker.ts";
import type { Closable } from "../core/client-context.ts";
import { remove } from "./jobs/job.ts";
import type { HandlingPlan } from "./plan/handling-plan.ts";
import type { Services } from "./services.ts";
import type { Workload } from "./workload.ts";

/** Adds the consumers of leftover retry topics to a workload, unless the plan only waits for certain requests. */
export function leftoverTakerOf(
  { label, requests }: HandlingPlan,
  { reports }: Services,
  { leftovers }: Workload,
  advance: () => void,
): LeftoverTaker | undefined {
  if (requests?.isWanted !== undefined) return undefined;
  return {
    add(incoming, consumer) {
      const source = { incoming, consumer };
      leftovers.push(source);
      void (consumer as Consumer<unknown> & Closable).ended.then(() => remove(leftovers, source));
      advance();
    },
    onStranded: (text) => reports.onWarning(label, "PULSEWIRE_RETRIES_STRANDED", text),
  };
}
