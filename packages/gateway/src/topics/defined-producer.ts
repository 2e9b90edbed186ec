import type { ProducerOptions, Schema } from "@pulsewire/client";
import { definedRouting, schemaOfDefinition, TENANT_BATCH_SIZE } from "@pulsewire/client/internal";
import { type DefinitionParts, memberSubscriptionOf, partitionOf, probeContextOf } from "@pulsewire/protocol/internal";
import type { ProducerParameters } from "@pulsewire/protocol/websocket";
import { RefusedError } from "../upgrade/refusal.ts";

/** @throws RefusedError 400 for a producer whose messages could not be validated, or would leave their key's partition */
export function checkDefinedProducer(topic: string, given: ProducerParameters, definition: DefinitionParts): void {
  const refused = (what: string): RefusedError =>
    new RefusedError({ status: 400, reason: `the topic's definition does not allow ${what}` });
  // Even with the gateway's keys, a caller could choose one that the consumers lack.
  if (given.encryptionKeys !== undefined) throw refused("encryption");
  if (definition.schema.split !== undefined || definition.schema.forTopic !== undefined) {
    throw refused("producers, because its schema needs more than the payload");
  }
  if (definition.encodeWithKey === undefined) return;
  if (partitionOf(topic) >= 0) throw refused("publishing to one partition, because the key chooses it");
  if (definition.hashingScheme === undefined && given.hashingScheme === "Murmur3_32Hash") {
    throw refused("another hashingScheme than JavaStringHash");
  }
}

/** Returns the options that replace a session's own on a topic with a definition. */
export function definedProducerOptions(
  options: ProducerOptions,
  definition: DefinitionParts,
): Partial<ProducerOptions> {
  const isMember = memberSubscriptionOf(definition, options.topic) !== undefined;
  const { batchingEnabled, batchingMaxMessages = TENANT_BATCH_SIZE } = options;
  return {
    // A page always sends a batch size, so a default would never apply.
    ...(isMember && batchingEnabled && { batchingMaxMessages: Math.min(batchingMaxMessages, TENANT_BATCH_SIZE) }),
    schema: forEncodedValues(schemaOfDefinition(definition)),
    // Every page sends a hashingScheme, so it is only a default.
    ...definedRouting(options.topic, definition, options),
    // Batches would mix keys on a non-persistent topic.
    ...(definition.encodeWithKey !== undefined && { batchingEnabled: false }),
  };
}

/** Whether `context` is a producer's probe, and the definition has every option that it names. */
export function confirmsProbe(
  topic: string,
  definition: DefinitionParts | undefined,
  context: string | undefined,
): boolean {
  const { keyGroups, hashingScheme } = definition ?? {};
  const subscription = memberSubscriptionOf(definition, topic);
  const probes = [undefined, keyGroups].flatMap((groups) =>
    [undefined, hashingScheme].flatMap((scheme) =>
      [undefined, subscription].map((name) => probeContextOf(groups, scheme, name)),
    ),
  );
  // The first names no option.
  return context !== undefined && probes.indexOf(context) > 0;
}

/** Registers what `schema` does, and takes the payloads that it has already encoded. */
function forEncodedValues(schema: Schema<unknown>): Schema<Uint8Array> {
  return {
    get info() {
      return schema.info;
    },
    load: async () => schema.load?.(),
    encode: (payload) => payload,
    decode: (payload) => payload,
  };
}
