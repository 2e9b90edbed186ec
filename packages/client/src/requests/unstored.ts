// With `storeRequests: false`, a request and its replies use the non-persistent topics of the same names.

import { type AnyDefinition, isNonPersistent, partsOf, withDomain } from "@pulsewire/protocol/internal";
import { WINDOW_BYTES } from "../hidden-options/sending.ts";
import type { TopicDeclaration } from "../needs/topic-declaration.ts";
import type { Destination, ProducerSettings } from "./producers.ts";

/** @param topic a full name */
export function unstoredTopicOf(topic: string): string {
  return withDomain("non-persistent", topic);
}

/** @param storeRequests the option of the caller or server, which a definition overrides */
export function isUnstored(definition: AnyDefinition | undefined, storeRequests: boolean = true): boolean {
  return definition?.kind !== "topic" && !(partsOf(definition)?.storeRequests ?? storeRequests);
}

/** Returns where the requests for a destination really go. */
export function routeRequest(to: Destination, storeRequests: boolean): Destination {
  const { topic, definition } = to;
  return isUnstored(definition, storeRequests) ? { topic: unstoredTopicOf(topic), definition } : to;
}

/** Pulsar forgets an idle or unloaded non-persistent topic that has no partitions. */
export function withPartitions(need: TopicDeclaration, isForUnstored: boolean): TopicDeclaration {
  return isForUnstored && isNonPersistent(need.topic) ? { ...need, partitions: 1 } : need;
}

/** Apache Pulsar drops non-persistent messages while 64 KiB are waiting to be written to their consumer's connection. */
const PACED = { batchingMaxBytes: 8 * 1024, [WINDOW_BYTES]: 32 * 1024 };

/** Spreads a burst of requests or replies to a non-persistent topic over several round trips. */
export function withPacing(topic: string, settings: ProducerSettings): ProducerSettings {
  return isNonPersistent(topic) ? { ...PACED, ...settings } : settings;
}
