import { type AnyDefinition, invalidOption, isDefinition, partsOf } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../errors.ts";
import { DEFINITION } from "../hidden-options/sending.ts";
import type { ProducerMessage } from "../producer-message.ts";
import { applyDefinition } from "../schema/definition-schema.ts";
import { definedRouting, routingConflicts } from "./defined-routing.ts";
import { keyOrderOptions } from "./key-order.ts";
import type { ProducerOptions } from "./producer-options.ts";

const SUBJECT = "producer options";

/**
 * Replaces a definition in `topic` with its name, its schema, its key, its hash, and batching that keeps keys in order.
 *
 * @param isAlone keeps a message out of batches
 * @throws InvalidConfigurationError if the options contradict the definition
 */
export function applyProducerDefinition<T>(
  given: ProducerOptions<T, string | AnyDefinition>,
  isAlone?: (message: ProducerMessage<unknown>) => boolean,
): ProducerOptions<T> {
  const options = applyDefinition(SUBJECT, given) as ProducerOptions<T>;
  if (!isDefinition(given?.topic)) return options;
  const parts = partsOf(given.topic);
  const mixesKeys = options.batchingType === "Default" ? "batchingType" : options.batcher && "batcher";
  if (parts.encodeWithKey !== undefined && mixesKeys) {
    const expected = "omitted, because the topic definition has a key and a batch must not mix keys";
    throw new InvalidConfigurationError(SUBJECT, [invalidOption(mixesKeys, options[mixesKeys], expected)]);
  }
  const conflicts = routingConflicts(options, parts);
  if (conflicts.length > 0) throw new InvalidConfigurationError(SUBJECT, conflicts);
  const defined = { ...options, ...definedRouting(options.topic, parts, options), [DEFINITION]: parts };
  return { ...defined, ...keyOrderOptions(defined, isAlone) };
}
