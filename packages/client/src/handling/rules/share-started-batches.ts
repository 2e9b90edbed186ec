import type { HandlingPlan } from "../plan/consumer-options.ts";
import type { Commands } from "../rule.ts";
import type { Workload } from "../workload.ts";

/** Moves the rest of each partly finished batch to the retry topic, so that its finished messages are not redelivered. */
export function shareStartedBatches({ options }: HandlingPlan, { held }: Workload, commands: Commands): void {
  if (options.subscriptionType !== "Shared" || options.retry.mode !== "retryTopic") return;
  for (const job of held.jobs) {
    const isIdle = job.attempt > 0 && (job.state === "waiting" || job.state === "delayed");
    if (isIdle && job.entry.hasProgress) commands.share(job);
  }
  commands.shareQueued((next) => held.entryOf(next)?.hasProgress === true);
}
