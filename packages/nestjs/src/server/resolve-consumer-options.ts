import { BadRequestException } from "@nestjs/common";
import { isRecord, MAX_TIMER_MS, type Resolved } from "@pulsewire/protocol/internal";
import { type Check, checkNames, type OptionNames } from "../option-checks.ts";
import { topicOfPattern } from "../wire/topic-of-pattern.ts";
import type { DeadLetterOptions, PulsarConsumerOptions, RetryOptions } from "./handler-options.ts";

export interface ResolvedConsumerOptions extends Resolved<Omit<PulsarConsumerOptions, "ordering">, "schema"> {
  readonly retry: Resolved<RetryOptions>;
}

const CHOICES = {
  subscriptionType: ["Exclusive", "Shared", "Failover", "Key_Shared"],
  subscriptionInitialPosition: ["Latest", "Earliest"],
  ordering: ["none", "key", "topic"],
  ackMode: ["auto", "manual"],
  unhandled: ["deadLetter", "ack", "nack"],
} as const;
const MODES: readonly unknown[] = ["nack", "retryTopic", "inline"];
const WHEN_EXHAUSTED: readonly unknown[] = ["retry", "ack"];

const RETRY: OptionNames<RetryOptions> = {
  mode: true,
  maxAttempts: true,
  minDelayMs: true,
  maxDelayMs: true,
  multiplier: true,
  onExhausted: true,
};
const DEAD_LETTER: OptionNames<DeadLetterOptions> = { topic: true, initialSubscriptionName: true };

/**
 * Applies defaults and reports invalid options to `check`.
 *
 * @param namespace qualifies a short dead letter topic name
 */
export function resolveConsumerOptions(
  options: PulsarConsumerOptions,
  namespace: string,
  check: Check,
): ResolvedConsumerOptions {
  checkKinds(options, check);
  const { ordering = "none", subscription = "" } = options;
  const retry: RetryOptions = isRecord(options.retry) ? options.retry : {};
  const typeOfOrdering = { none: "Shared", key: "Key_Shared", topic: "Failover" } as const;
  const subscriptionType = options.subscriptionType ?? typeOfOrdering[ordering];
  const isCounted = subscriptionType === "Shared" || subscriptionType === "Key_Shared";
  const minDelayMs = retry.minDelayMs ?? 1000;
  const resolved: ResolvedConsumerOptions = {
    subscription,
    subscriptionType,
    subscriptionInitialPosition: options.subscriptionInitialPosition ?? "Latest",
    concurrency: options.concurrency ?? (ordering === "topic" ? 1 : 16),
    ackMode: options.ackMode ?? "auto",
    retry: {
      mode: retry.mode ?? (isCounted && ordering === "none" ? "nack" : "inline"),
      maxAttempts: retry.maxAttempts ?? 5,
      minDelayMs,
      maxDelayMs: retry.maxDelayMs ?? Math.max(60_000, minDelayMs),
      multiplier: retry.multiplier ?? 2,
      onExhausted: retry.onExhausted ?? "retry",
    },
    deadLetter: options.deadLetter === false ? false : withFullName(options.deadLetter ?? {}, namespace),
    nonRetriable: options.nonRetriable ?? [BadRequestException],
    unhandled: options.unhandled ?? "deadLetter",
    handlerTimeoutMs: options.handlerTimeoutMs ?? 0,
    schema: options.schema,
    consumer: options.consumer ?? {},
    broadcast: options.broadcast ?? false,
  };
  check(typeof subscription === "string" && subscription !== "", "subscription", subscription, "a non-empty string");
  const skipsDefaultDeadLetterTopic =
    options.deadLetter === false || (isRecord(options.deadLetter) && options.deadLetter["topic"] !== undefined);
  const mayHaveSlash = skipsDefaultDeadLetterTopic && resolved.retry.mode !== "retryTopic";
  const expected = "a name without slashes, because it is used in topic names";
  check(mayHaveSlash || !String(subscription).includes("/"), "subscription", subscription, expected);
  for (const [name, choices] of Object.entries(CHOICES)) {
    const given = options[name as keyof typeof CHOICES];
    const isKnown = given === undefined || (choices as readonly unknown[]).includes(given);
    check(isKnown, name, given, `one of ${choices.join(", ")}`);
  }
  const { onExhausted } = resolved.retry;
  const isKnown = WHEN_EXHAUSTED.includes(onExhausted);
  check(isKnown, "retry.onExhausted", onExhausted, `one of ${WHEN_EXHAUSTED.join(", ")}`);
  checkNumbers(resolved, check);
  checkOrder(resolved, ordering, check);
  return resolved;
}

/** The compiler does not check JavaScript handlers or `@EventPattern` extras. */
function checkKinds(
  { retry, deadLetter, nonRetriable, consumer, broadcast }: PulsarConsumerOptions,
  check: Check,
): void {
  if (retry !== undefined) checkNames(check, "retry", retry, RETRY);
  if (deadLetter !== undefined && deadLetter !== false) checkNames(check, "deadLetter", deadLetter, DEAD_LETTER);
  // A circular import can leave an entry undefined.
  const areClasses =
    nonRetriable === undefined ||
    (Array.isArray(nonRetriable) && nonRetriable.every((type) => typeof type === "function"));
  check(areClasses, "nonRetriable", nonRetriable, "an array of classes");
  check(consumer === undefined || isRecord(consumer), "consumer", consumer, "an object");
  check(broadcast === undefined || typeof broadcast === "boolean", "broadcast", broadcast, "true or false");
}

function withFullName({ topic, ...others }: DeadLetterOptions, namespace: string): DeadLetterOptions {
  return { ...others, topic: typeof topic === "string" ? topicOfPattern(topic, namespace) : topic };
}

function checkNumbers({ concurrency, handlerTimeoutMs, retry }: ResolvedConsumerOptions, check: Check): void {
  const checkNumber = (option: string, value: number, min: number): void => {
    const isValid = Number.isInteger(value) && value >= min && value <= MAX_TIMER_MS;
    check(isValid, option, value, `an integer from ${min} to ${MAX_TIMER_MS}`);
  };
  checkNumber("concurrency", concurrency, 1);
  checkNumber("handlerTimeoutMs", handlerTimeoutMs, 0);
  checkNumber("retry.maxAttempts", retry.maxAttempts, 1);
  checkNumber("retry.minDelayMs", retry.minDelayMs, 1);
  checkNumber("retry.maxDelayMs", retry.maxDelayMs, retry.minDelayMs);
  checkNumber("retry.multiplier", retry.multiplier, 1);
}

function checkOrder(
  { subscriptionType: type, retry: { mode }, concurrency }: ResolvedConsumerOptions,
  ordering: "none" | "key" | "topic",
  check: Check,
): void {
  const isCounted = type === "Shared" || type === "Key_Shared";
  check(MODES.includes(mode), "retry.mode", mode, `one of ${MODES.join(", ")}`);
  if (ordering === "key") check(type === "Key_Shared", "subscriptionType", type, 'Key_Shared when ordering is "key"');
  if (ordering === "topic") {
    check(!isCounted, "subscriptionType", type, 'Exclusive or Failover when ordering is "topic"');
    check(concurrency === 1, "concurrency", concurrency, '1 when ordering is "topic"');
  }
  if (ordering !== "none") check(mode === "inline", "retry.mode", mode, `inline when ordering is "${ordering}"`);
  else if (!isCounted) check(mode !== "nack", "retry.mode", mode, `inline or retryTopic for ${type}`);
}
