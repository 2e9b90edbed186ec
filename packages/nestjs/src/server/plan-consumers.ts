import { isDeepStrictEqual } from "node:util";
import type { MessageHandler } from "@nestjs/microservices";
import { InvalidConfigurationError, type OptionProblem } from "@pulsewire/client";
import { checkInto } from "../option-checks.ts";
import { DEFAULT_NAMESPACE } from "../wire/topic-of-pattern.ts";
import { matchesPattern } from "../wire/topics-pattern.ts";
import { checkHandlers } from "./check-handlers.ts";
import type { PulsarConsumerOptions, PulsarHandlerOptions } from "./handler-options.ts";
import { mergeOptions } from "./merge-options.ts";
import { type ResolvedConsumerOptions, resolveConsumerOptions } from "./resolve-consumer-options.ts";
import { isRetryOrDeadLetterTopic } from "./retry-topics.ts";

/** Options that can differ between the handlers of one consumer. */
const PER_HANDLER_OPTIONS: readonly string[] = ["name", "filter", "batch"];

/** A handler discovered by Nest. */
export interface Registration {
  /** Full topic name or topic pattern. */
  readonly topic: string | RegExp;
  readonly callback: MessageHandler;
  readonly isEvent: boolean;
  readonly options: PulsarHandlerOptions;
}

export type EventRegistration = Pick<Registration, "callback"> &
  Pick<PulsarHandlerOptions, "name" | "filter" | "batch">;

/** A consumer to create, and its handlers. */
export interface ConsumerPlan {
  readonly topic: string | RegExp;
  readonly options: ResolvedConsumerOptions;
  readonly events: readonly EventRegistration[];
  readonly request: { readonly callback: MessageHandler; readonly name: string | undefined } | undefined;
}

type ServerDefaults = PulsarConsumerOptions & { readonly namespace?: string | undefined };

/**
 * Plans one consumer per topic and subscription. A consumer option set on one handler applies to all that share the
 * consumer.
 *
 * @throws InvalidConfigurationError listing every invalid or conflicting option
 */
export function planConsumers(registrations: readonly Registration[], defaults: ServerDefaults): ConsumerPlan[] {
  const problems: OptionProblem[] = [];
  const groups = new Map<string, Registration[]>();
  for (const registration of registrations) {
    const { subscription = defaults.subscription, broadcast = defaults.broadcast } = registration.options;
    const key = JSON.stringify([String(registration.topic), subscription, broadcast === true]);
    groups.set(key, [...(groups.get(key) ?? []), registration]);
  }
  const plans = [...groups.values()].map((group) => planConsumer(group, defaults, problems));
  checkPatterns(plans, problems);
  if (problems.length > 0) throw new InvalidConfigurationError("Pulsar handler options", problems);
  return plans;
}

/** A topic consumer and a matching pattern consumer on one subscription would each miss some messages. */
function checkPatterns(plans: readonly ConsumerPlan[], problems: OptionProblem[]): void {
  const durable = plans.filter(({ options }) => !options.broadcast);
  for (const { topic: pattern, options } of durable) {
    if (!(pattern instanceof RegExp)) continue;
    const { subscription } = options;
    const shared = durable.find(
      ({ topic, options: other }) =>
        typeof topic === "string" &&
        other.subscription === subscription &&
        matchesPattern(topic, pattern) &&
        !isRetryOrDeadLetterTopic(topic, options),
    );
    const expected = `different from the one used for ${shared?.topic}, which matches this pattern`;
    checkInto(problems, `${pattern}: `)(shared === undefined, "subscription", subscription, expected);
  }
}

function planConsumer(
  group: readonly Registration[],
  { namespace = DEFAULT_NAMESPACE, ...defaults }: ServerDefaults,
  problems: OptionProblem[],
): ConsumerPlan {
  const topic = group[0]?.topic ?? "";
  const check = checkInto(problems, `${topic}: `);
  const given = new Map<string, unknown>();
  for (const [option, value] of group.flatMap(({ options }) => Object.entries(options))) {
    if (value === undefined || PER_HANDLER_OPTIONS.includes(option)) continue;
    const isSame = !given.has(option) || isDeepStrictEqual(given.get(option), value);
    check(isSame, option, value, "the same for all handlers of the subscription");
    given.set(option, value);
  }
  const merged = mergeOptions(defaults, Object.fromEntries(given));
  checkHandlers(group, merged.ordering ?? "none", check);
  const options = resolveConsumerOptions(merged, namespace, check);
  const sizes = group.map(({ options: { batch } }) => batch?.maxMessages ?? 1);
  if (options.retry.mode === "retryTopic" && (options.broadcast || topic instanceof RegExp)) {
    const reader = options.broadcast ? "a broadcast" : "a topic pattern";
    check(false, "retry.mode", "retryTopic", `nack or inline for ${reader}`);
  }
  const request = group.find(({ isEvent }) => !isEvent);
  return {
    topic,
    options: { ...options, concurrency: Math.max(options.concurrency, ...sizes) },
    events: group
      .filter(({ isEvent }) => isEvent)
      .map(({ callback, options: { name, filter, batch } }) => ({ callback, name, filter, batch })),
    request: request && { callback: request.callback, name: request.options.name },
  };
}
