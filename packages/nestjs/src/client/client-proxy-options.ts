import { InvalidConfigurationError, type OptionProblem } from "@pulsewire/client";
import { isRecord, MAX_TIMER_MS, type Resolved } from "@pulsewire/protocol/internal";
import type { PulsarConnection } from "../connection.ts";
import { checkInto, checkTopLevelNames, type OptionNames } from "../option-checks.ts";
import type { ProducerSettings } from "../producers.ts";
import { DEFAULT_NAMESPACE, topicOfPattern } from "../wire/topic-of-pattern.ts";

/** Options for {@link PulsarClientProxy}. */
export interface PulsarClientProxyOptions {
  /** Client options (at least `serviceUrl`), or an existing client that you are responsible for closing. */
  readonly client: PulsarConnection;
  /** The `tenant/namespace` for short topic names and the reply topic. Default `public/default`. */
  readonly namespace?: string | undefined;
  /** Milliseconds that `send()` waits for each reply. Default 30 000, minimum 1. */
  readonly requestTimeoutMs?: number | undefined;
  /** Options for all producers. The client's defaults apply, except that `blockIfQueueFull` is true. */
  readonly producer?: ProducerSettings | undefined;
  /** Per-topic producer overrides, keyed by pattern. */
  readonly producers?: Readonly<Record<string, ProducerSettings>> | undefined;
  /** Maximum cached producers. The least recently used one is closed first. Default 1000, minimum 1. */
  readonly maxProducers?: number | undefined;
  /** Reply topic, which must be unique to this instance. Created on the first `send()`. Default `reply-<uuid>`. */
  readonly replyTopic?: string | undefined;
}

const NAMES: OptionNames<PulsarClientProxyOptions> = {
  client: true,
  namespace: true,
  requestTimeoutMs: true,
  producer: true,
  producers: true,
  maxProducers: true,
  replyTopic: true,
};

export interface ResolvedProxyOptions
  extends Resolved<Omit<PulsarClientProxyOptions, "producer" | "producers">, "replyTopic"> {
  readonly settingsOf: (topic: string) => ProducerSettings;
  /** Whether the topic's producer encodes values with a schema. */
  readonly hasSchema: (topic: string) => boolean;
}

/** Applies defaults. @throws InvalidConfigurationError listing every invalid option */
export function resolveProxyOptions(options: Partial<PulsarClientProxyOptions> = {}): ResolvedProxyOptions {
  const { client, namespace = DEFAULT_NAMESPACE, requestTimeoutMs = 30_000, maxProducers = 1000 } = options;
  const { producer = {}, producers = {}, replyTopic } = options;
  const problems: OptionProblem[] = [];
  const check = checkInto(problems);
  checkTopLevelNames(check, options, NAMES);
  check(typeof client === "object" && client !== null, "client", client, "client options or a PulsarClient");
  check(/^[^/]+\/[^/]+$/u.test(namespace), "namespace", namespace, "tenant/namespace");
  check(isCount(requestTimeoutMs), "requestTimeoutMs", requestTimeoutMs, `an integer from 1 to ${MAX_TIMER_MS}`);
  check(isCount(maxProducers), "maxProducers", maxProducers, `an integer from 1 to ${MAX_TIMER_MS}`);
  check(isRecord(producer), "producer", producer, "an object");
  const areSettings = isRecord(producers) && Object.values(producers).every(isRecord);
  check(areSettings, "producers", producers, "an object of producer options keyed by topic");
  const isTopic = replyTopic === undefined || (typeof replyTopic === "string" && replyTopic !== "");
  check(isTopic, "replyTopic", replyTopic, "a non-empty string");
  if (problems.length > 0 || client === undefined) {
    throw new InvalidConfigurationError("PulsarClientProxy options", problems);
  }
  const byTopic = new Map(Object.entries(producers).map(([pattern, own]) => [topicOfPattern(pattern, namespace), own]));
  const settingsOf = (topic: string): ProducerSettings => ({
    blockIfQueueFull: true,
    ...producer,
    ...byTopic.get(topic),
  });
  const hasSchema = (topic: string): boolean =>
    producer.schema !== undefined || byTopic.get(topic)?.schema !== undefined;
  return { client, namespace, requestTimeoutMs, maxProducers, replyTopic, settingsOf, hasSchema };
}

function isCount(value: number): boolean {
  return Number.isInteger(value) && value >= 1 && value <= MAX_TIMER_MS;
}
