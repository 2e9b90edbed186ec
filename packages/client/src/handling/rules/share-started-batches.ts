import type { RuleContext } from "../rule.ts";

/** Moves the rest of each partly finished batch to the retry topic, so that its finished messages are not repeated. */
export function shareStartedBatches({ plan: { options }, workload: { held }, commands }: RuleContext): void {
  if (options.subscriptionType !== "Shared" || options.retry.mode !== "retryTopic") return;
  for (const job of held.jobs) {
    const isIdle = job.attempt > 0 && (job.state === "waiting" || job.state === "delayed");
    if (isIdle && job.entry.hasProgress) commands.share(job);
  }
  commands.shareQueued((next) => held.entryOf(next)?.hasProgress === true);
}
