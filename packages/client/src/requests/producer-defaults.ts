// The producer options of callers and of the NestJS proxy.

import {
  type AnyDefinition,
  DEFINITION_PARTS,
  type DefinitionParts,
  isNonPersistent,
  partsOf,
} from "@pulsewire/protocol/internal";
import { type HiddenMessageFields, SPREADS_REQUESTS } from "../hidden-options/sending.ts";
import { definedRouting } from "../producer/defined-routing.ts";
import { applyProducerDefinition } from "../producer/definition-options.ts";
import type { ProducerMessage } from "../producer-message.ts";
import type { ProducerSettings } from "./producers.ts";

export type MarkedMessage = ProducerMessage<unknown> & HiddenMessageFields<unknown>;

/** Apache Pulsar drops non-persistent entries once a connection has 1000 in flight. */
const MAX_PENDING_NON_PERSISTENT = 250;

/**
 * A batch goes to a single consumer, so a large one would keep one instance busy and the others idle. 16 is a handler's
 * default concurrency.
 */
const DEFAULT_BATCHING = { batchingMaxMessages: 16, batchingMaxPublishDelayMs: 0, [SPREADS_REQUESTS]: true } as const;

/** The client refuses a request's parts, and derives a schema for each new copy. */
const withoutReply: WeakMap<DefinitionParts, DefinitionParts> = new WeakMap();

/**
 * Completes one producer's settings.
 *
 * @param shared the settings for all topics
 * @param own the settings for this topic alone
 * @throws InvalidConfigurationError if they contradict the definition
 */
export function withProducerDefaults(
  topic: string,
  shared: ProducerSettings,
  definition?: AnyDefinition,
  own?: ProducerSettings,
): ProducerSettings {
  const given = { ...shared, ...definedRouting(topic, partsOf(definition), shared), ...own };
  const settings = definition === undefined ? given : withDefinition(definition, given);
  const { batchingEnabled = true, blockIfQueueFull = true } = settings;
  const needsLimit = isNonPersistent(topic) && blockIfQueueFull && !(batchingEnabled && hasBatchOption(settings));
  const { maxPendingMessages = needsLimit ? MAX_PENDING_NON_PERSISTENT : undefined } = settings;
  return { ...settings, ...(!hasBatchOption(settings) && DEFAULT_BATCHING), blockIfQueueFull, maxPendingMessages };
}

/** Adds a definition's schema and key. */
function withDefinition(definition: AnyDefinition, settings: ProducerSettings): ProducerSettings {
  const parts = partsOf(definition);
  if (parts.reply !== undefined && !withoutReply.has(parts)) withoutReply.set(parts, { ...parts, reply: undefined });
  const topic = { ...definition, [DEFINITION_PARTS]: withoutReply.get(parts) ?? parts };
  return applyProducerDefinition({ ...settings, topic });
}

function hasBatchOption(settings: ProducerSettings): boolean {
  return Object.entries(settings).some(([name, value]) => name.startsWith("batch") && value !== undefined);
}
