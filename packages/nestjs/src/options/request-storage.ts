// Applies `storeRequests: false` to a server's handlers.
import { isUnstored, unstoredTopicOf } from "@pulsewire/client/internal";
import type { PulsarConsumerOptions } from "./handler-options.ts";
import type { Registration } from "./plan-consumers.ts";

/** A `fallback` reads the persistent topic, for events and for callers that still store their requests. */
export type RequestStorage = "unstored" | "fallback";

/** Overrides the options that would copy a request to another topic. */
export const UNSTORED_OPTIONS: Readonly<Record<string, unknown>> = {
  retry: { mode: "inline", onExhausted: "ack" },
  deadLetter: false,
  maxCrashes: false,
  shareWork: false,
} satisfies PulsarConsumerOptions;

/** Returns a registration for each topic that a handler reads. */
export function withStorage(registration: Registration, storeRequests: boolean): Registration[] {
  const { topic, definition, isEvent } = registration;
  if (isEvent || typeof topic !== "string" || !isUnstored(definition, storeRequests)) return [registration];
  const unstored: Registration = { ...registration, topic: unstoredTopicOf(topic), storage: "unstored" };
  // A definition's own setting holds for its callers too.
  if (isUnstored(definition) || unstored.topic === topic) return [unstored];
  return [unstored, { ...registration, storage: "fallback" }];
}
