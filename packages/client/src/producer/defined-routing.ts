// A definition's `hashingScheme`. All publishers must agree on a key's partition, so the definition decides it.
import { type DefinitionParts, invalidOption, isScalable, type OptionProblem } from "@pulsewire/protocol/internal";
import type { ProducerOptions } from "./producer-options.ts";

type Routing = Pick<ProducerOptions<unknown>, "hashingScheme" | "messageRouter" | "messageRoutingMode">;

/**
 * Returns the options that replace the routing in `defaults` on one topic of a definition. Add them to options that
 * many topics share, so that {@link routingConflicts} finds only the topic's own.
 */
export function definedRouting(
  topic: string,
  definition: DefinitionParts | undefined,
  defaults: Pick<Routing, "messageRoutingMode">,
): Omit<Routing, "messageRouter"> & { readonly messageRouter?: undefined } {
  const hashingScheme = hashingSchemeOn(topic, definition);
  if (hashingScheme === undefined) return {};
  // The other modes only route messages without a key.
  const isCustom = defaults.messageRoutingMode === "CustomPartition";
  return { hashingScheme, messageRouter: undefined, ...(isCustom && { messageRoutingMode: undefined }) };
}

/** Returns the options of one topic's producer that could put a key on another partition than the definition does. */
export function routingConflicts<T>(options: ProducerOptions<T>, definition: DefinitionParts): OptionProblem[] {
  const hashingScheme = hashingSchemeOn(options.topic, definition);
  if (hashingScheme === undefined) return [];
  const expected = `omitted, because the topic definition has hashingScheme "${hashingScheme}"`;
  return Object.entries(definedRouting(options.topic, definition, options)).flatMap(([name, defined]) => {
    const given = options[name as keyof Routing];
    return given === undefined || given === defined ? [] : [invalidOption(name, given, expected)];
  });
}

/** A scalable topic has a fixed hash. */
function hashingSchemeOn(topic: string, definition: DefinitionParts | undefined): Routing["hashingScheme"] {
  return definition?.hashingScheme === undefined || isScalable(topic) ? undefined : definition.hashingScheme;
}
