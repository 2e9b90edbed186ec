import { BadRequestException } from "@nestjs/common";
import type { RetryMode } from "@pulsewire/client";
import { type HandlingOptions, readHandlingOptions, readRateLimit } from "@pulsewire/client/internal";
import { isRecord, type Resolved } from "@pulsewire/protocol/internal";
import type { OptionReader } from "../option-reader.ts";
import { topicOfPattern } from "../wire/topic-of-pattern.ts";
import {
  CONSUMER_OPTIONS,
  MANAGED_CONSUMER_OPTIONS,
  type PulsarConsumerOptions,
  type PulsarConsumerSettings,
} from "./handler-options.ts";

export type ResolvedConsumerOptions = HandlingOptions &
  Omit<
    Resolved<PulsarConsumerOptions, "schema" | "maxMessagesPerSecond" | "acceptReplicatedRequests">,
    keyof HandlingOptions
  >;

/**
 * Applies defaults and records invalid options in `read`, the reader of `options`.
 *
 * @param namespace qualifies a short dead letter topic name
 */
export function resolveConsumerOptions(
  options: PulsarConsumerOptions,
  read: OptionReader,
  namespace: string,
  defaults: { readonly retryMode: RetryMode; readonly isFamily: boolean },
): ResolvedConsumerOptions {
  const { deadLetter, ...handling } = readHandlingOptions(read, options, {
    ...defaults,
    concurrency: 16,
    nonRetriable: [BadRequestException],
  });
  return {
    ...handling,
    deadLetter:
      deadLetter === false || deadLetter.topic === undefined
        ? deadLetter
        : { ...deadLetter, topic: topicOfPattern(deadLetter.topic, namespace) },
    maxMessagesPerSecond: readRateLimit(read),
    ackMode: read.oneOf("ackMode", ["auto", "manual"], "auto"),
    unhandled: read.oneOf("unhandled", ["deadLetter", "ack", "nack"], "deadLetter"),
    schema: options.schema,
    consumer: readConsumerSettings(read),
    broadcast: read.boolean("broadcast", false),
    atMostOnce: read.boolean("atMostOnce", false),
    acceptReplicatedRequests: read.boolean("acceptReplicatedRequests", undefined),
  };
}

/** The client validates the other options when the server subscribes. */
function readConsumerSettings(read: OptionReader): PulsarConsumerSettings {
  const consumer: Readonly<Record<string, unknown>> = read.value("consumer", {}, isRecord, "an object");
  for (const name of [...MANAGED_CONSUMER_OPTIONS, "topic", "topics", "topicsPattern"]) {
    if (consumer[name] === undefined) continue;
    const expected = CONSUMER_OPTIONS.includes(name)
      ? "set beside consumer, not in it"
      : "omitted, because the server sets it";
    read.problem(`consumer.${name}`, consumer[name], expected);
  }
  return consumer;
}
