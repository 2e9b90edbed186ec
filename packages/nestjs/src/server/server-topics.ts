import type { Logger, TopicDeclaration } from "@pulsewire/client";
import { handlingNeeds, isTopicNeed, type Need, withPartitions } from "@pulsewire/client/internal";
import type { SetupStep } from "../lifecycle/server-internals.ts";
import { serverLogger } from "../logger.ts";
import { handlingPlanOf } from "../options/handling-plan.ts";
import type { ConsumerPlan } from "../options/plan-consumers.ts";
import type { ServerReports } from "../outcomes/server-reports.ts";
import { controlTopicDeclaration } from "../requests/control-topic.ts";
import { declareTopics, type PulsarTopicSetup } from "../topic-setup.ts";
import type { ResolvedServerOptions } from "./server-options.ts";
import { repeat, type Startup } from "./startup.ts";

/** Returns everything that a server needs, except the reply topics of its callers. */
export function serverNeeds(plans: readonly ConsumerPlan[], options: ResolvedServerOptions): Need[] {
  return [...handlerNeeds(plans, options), ...controlTopicsOf(plans, options)];
}

/** Returns the topics of the option, and what the handlers need to consume, retry and dead-letter. */
function handlerNeeds(plans: readonly ConsumerPlan[], options: ResolvedServerOptions): Need[] {
  const controlTopic = controlTopicDeclaration(options).topic;
  const needsOf = (plan: ConsumerPlan): Need[] =>
    handlingNeeds(handlingPlanOf(plan)).map((need) =>
      plan.request !== undefined && isTopicNeed(need) && need.topic === plan.topic
        ? withPartitions({ ...need, controlTopic }, plan.storage === "unstored")
        : need,
    );
  return [...(options.declareTopics?.topics ?? []), ...plans.flatMap(needsOf)];
}

/** Returns the control topic, which only request handlers need. */
function controlTopicsOf(plans: readonly ConsumerPlan[], options: ResolvedServerOptions): TopicDeclaration[] {
  const hasRequests = plans.some(({ request }) => request !== undefined);
  return hasRequests
    ? [{ ...controlTopicDeclaration(options), actions: ["consume"], consumers: [{ type: "Exclusive" }] }]
    : [];
}

/** Warns of the dead letter topics that cannot be listed. */
export function warnOfPatterns(plans: readonly ConsumerPlan[], logger: Pick<Logger, "warn">): void {
  for (const { topic, options } of plans) {
    if (typeof topic === "string" || options.deadLetter === false || options.deadLetter.topic !== undefined) continue;
    logger.warn(`cannot declare the dead letter topics of the pattern ${topic}; set deadLetter.topic`);
  }
}

/** Returns the step that declares a server's topics before its consumers subscribe. */
export function declaringStep(
  { admin }: PulsarTopicSetup,
  options: ResolvedServerOptions,
  startup: Startup,
  reports: ServerReports,
): SetupStep {
  const declare: SetupStep = (plans, signal) =>
    declareTopics(admin, serverNeeds(plans, options).filter(isTopicNeed), serverLogger, signal);
  return async (plans, signal) => {
    warnOfPatterns(plans, serverLogger);
    const warn = (error: unknown): void => reports.onStartDelayed("has not declared its topics yet", error);
    await repeat(() => declare(plans, signal), startup.retriesStart, warn, signal);
  };
}
