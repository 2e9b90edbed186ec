import { canReturnMessages, canReturnPrefetch } from "../plan/handling-plan.ts";
import type { Rule, RuleContext } from "../rule.ts";
import { AckTimeouts } from "./ack-timeouts.ts";
import { BlockingKey } from "./blocking-key.ts";
import { CircuitBreaker } from "./circuit-breaker.ts";
import { CrashGuard } from "./crashes/crash-guard.ts";
import { FairSlots } from "./fair-slots.ts";
import { MixedKeyGroups } from "./mixed-key-groups.ts";
import { MixedKeys } from "./mixed-keys.ts";
import { PrefetchReturn } from "./prefetch-return.ts";
import { ReplicationWarnings } from "./replication-warnings.ts";
import { RequestReturn } from "./request-return.ts";
import { SoloRuns } from "./solo-runs.ts";
import { TopicPauses } from "./topic-pauses.ts";
import { WorkSharing } from "./work-sharing.ts";

/**
 * Creates the rules that a plan needs, in the order in which the scheduler asks them. Nothing outside `rules/` imports
 * an individual rule.
 */
export function rulesOf(context: RuleContext): Rule[] {
  const { plan, services } = context;
  const { circuitBreaker, maxCrashes, shareWork } = plan.options;
  const { ackTimeoutMs } = plan.consumer;
  const soloRuns = SoloRuns.of(services.client, services.clock);
  const rules: Rule[] = [];
  if (canReturnPrefetch(plan)) rules.push(new PrefetchReturn(context));
  if (circuitBreaker !== undefined) rules.push(new CircuitBreaker(context, circuitBreaker));
  // After the breaker, which must not get a probe back, and before the solo runs, which must not wait for a paused job.
  rules.push(new TopicPauses(context));
  // After the rules that hand back many jobs at once.
  if (plan.isFamily) rules.push(new FairSlots(context));
  // Every scheduler waits for solo runs, because another handler of its client may count crashes.
  rules.push(soloRuns.ruleFor(context));
  if (shareWork) rules.push(new WorkSharing(context));
  // The crash guard records a call as running when it is asked whether the call may start. So it must come after the
  // rules that can hold up a call or share its job.
  if (maxCrashes !== undefined) rules.push(new CrashGuard(context, maxCrashes, soloRuns));
  if (ackTimeoutMs) rules.push(new AckTimeouts(context, ackTimeoutMs));
  if (plan.options.ordering === "key")
    rules.push(new MixedKeys(context), new MixedKeyGroups(context), new BlockingKey(context));
  if (plan.requests !== undefined && canReturnMessages(plan)) rules.push(new RequestReturn(context, plan.requests));
  rules.push(new ReplicationWarnings(context));
  return rules;
}
