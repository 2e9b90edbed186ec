import { applyProducerDefinition } from "@pulsewire/client/internal";
import { type AnyDefinition, DEFINITION_PARTS, type DefinitionParts, partsOf } from "@pulsewire/protocol/internal";
import type { ProducerSettings } from "../producers.ts";

/** The client refuses a request's parts, and derives a schema for each new copy. */
const withoutReply: WeakMap<DefinitionParts, DefinitionParts> = new WeakMap();

/** Adds a definition's schema and key. @throws InvalidConfigurationError if the settings contradict it */
export function definitionSettings(definition: AnyDefinition, settings: ProducerSettings): ProducerSettings {
  const parts = partsOf(definition);
  if (parts.reply !== undefined && !withoutReply.has(parts)) withoutReply.set(parts, { ...parts, reply: undefined });
  const topic = { ...definition, [DEFINITION_PARTS]: withoutReply.get(parts) ?? parts };
  // The proxy's default batching also separates keys, and would take the client's batcher for the application's.
  return { ...applyProducerDefinition({ ...settings, topic }), batcher: settings.batcher };
}
