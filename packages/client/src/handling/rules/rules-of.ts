import type { SchedulerServices } from "../dispatch.ts";
import type { Attempts } from "../jobs/attempt-history.ts";
import { canReturnPrefetch, type HandlingPlan } from "../plan/consumer-options.ts";
import type { Commands, Rule } from "../rule.ts";
import type { Workload } from "../workload.ts";
import { AckTimeouts } from "./ack-timeouts.ts";
import { CircuitBreaker } from "./circuit-breaker.ts";
import { CrashGuard } from "./crash-guard.ts";
import { PrefetchReturn } from "./prefetch-return.ts";
import { SoloRuns } from "./solo-runs.ts";
import { WorkSharing } from "./work-sharing.ts";

/** The only place that names the rules, in the order in which they are asked. */
export function rulesOf(
  plan: HandlingPlan,
  services: SchedulerServices,
  work: Workload,
  commands: Commands,
  attempts: Attempts,
): Rule[] {
  const { circuitBreaker, maxCrashes, shareWork } = plan.options;
  const { clock } = services;
  const soloRuns = SoloRuns.of(services.client, clock);
  const rules: Rule[] = [];
  if (canReturnPrefetch(plan)) rules.push(new PrefetchReturn(plan, work, commands, clock));
  if (circuitBreaker !== undefined) rules.push(new CircuitBreaker(plan, circuitBreaker, services, work, commands));
  rules.push(soloRuns.ruleFor(commands));
  if (maxCrashes !== undefined) rules.push(new CrashGuard(plan, work, services, commands, soloRuns));
  if (shareWork) rules.push(new WorkSharing(plan, work, commands, clock));
  if (plan.consumer.ackTimeoutMs) rules.push(new AckTimeouts(plan, work.calls, attempts, clock));
  return rules;
}
