import type { IncomingMessage } from "node:http";
import type { RequestedSession } from "@pulsewire/express";
import { alertsTopic, deadAlertsTopic, onCall, telemetryTopic } from "@pulsewire/messages";

const allowedTopics = {
  reader: [telemetryTopic, deadAlertsTopic],
  consumer: [alertsTopic, deadAlertsTopic],
  producer: [alertsTopic],
};

/** Allows only the dashboard's origin, and only the producers, consumers and readers it needs. */
export function mayOpen({ headers }: IncomingMessage, { kind, topics, subscription }: RequestedSession): boolean {
  // The same-origin policy doesn't apply to WebSockets, so check the Origin header.
  if (headers.origin !== undefined && !headers.origin.endsWith(`//${headers.host}`)) return false;
  if (kind === "consumer" && subscription !== onCall) return false;
  return topics.every((topic) => allowedTopics[kind].some(({ name }) => name === topic));
}
