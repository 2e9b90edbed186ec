import {
  type AnyDefinition,
  invalidOption,
  isDefinition,
  isFamily,
  partsOf,
  plainTopicOf,
} from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../errors.ts";
import { DEFINITION, type HiddenProducerOptions } from "../hidden-options/sending.ts";
import { applyDefinition } from "../schema/definition-schema.ts";
import { definedRouting, routingConflicts } from "./defined-routing.ts";
import type { ProducerOptions } from "./producer-options.ts";
import { tenantOptions } from "./tenants/tenant-options.ts";

const SUBJECT = "producer options";

/**
 * Replaces a definition in `topic` with its name, its schema, its key, its hash and its rules for tenants.
 *
 * @throws InvalidConfigurationError if the options contradict the definition
 */
export function applyProducerDefinition<T>(
  given: ProducerOptions<T, string | AnyDefinition>,
): ProducerOptions<T> & HiddenProducerOptions {
  const family = isFamily(given?.topic) ? given.topic : undefined;
  const options = applyDefinition(
    SUBJECT,
    family ? { ...given, topic: plainTopicOf(family) } : given,
  ) as ProducerOptions<T>;
  if (!isDefinition(given?.topic)) return options;
  const parts = partsOf(given.topic);
  const mixesKeys = options.batchingType === "MixedKeys" ? "batchingType" : options.batcher && "batcher";
  if (parts.encodeWithKey !== undefined && mixesKeys) {
    const expected = "omitted, because the topic definition has a key and a batch must not mix keys";
    throw new InvalidConfigurationError(SUBJECT, [invalidOption(mixesKeys, options[mixesKeys], expected)]);
  }
  const conflicts = routingConflicts(options, parts);
  if (conflicts.length > 0) throw new InvalidConfigurationError(SUBJECT, conflicts);
  const tenants = tenantOptions(options, parts, family);
  return { ...options, ...definedRouting(options.topic, parts, options), ...tenants, [DEFINITION]: parts };
}
