// A service reports on a run of its handler with status messages on the reply topic. They have no `pw-id`, so that a
// caller in another language on that topic does not take them for replies.
import type { ProducerMessage } from "../../producer-message.ts";
import { PROPERTIES } from "./properties.ts";

/**
 * `asking`: the run waits for the caller's permission. `stopped`: it has left the request to another run. `expired`: it
 * was skipped, because the request is past its deadline.
 */
export type RunStatus = "asking" | "running" | "stopped" | "expired";

/** How often a quiet stream reports that it is running. */
export const STATUS_INTERVAL_MS = 4000;

export function statusMessage(
  id: string,
  run: string,
  status: RunStatus,
  { controlTopic, replies = 0 }: { readonly controlTopic?: string | undefined; readonly replies?: number } = {},
): ProducerMessage<unknown> {
  const properties: Record<string, string> = {
    [PROPERTIES.request]: id,
    [PROPERTIES.run]: run,
    [PROPERTIES.status]: status,
    [PROPERTIES.sequence]: String(replies),
  };
  if (controlTopic !== undefined) properties[PROPERTIES.answerTo] = controlTopic;
  // The key keeps it in order with a stream's replies.
  return { value: new Uint8Array(), key: id, properties };
}

/** Returns the id of the request that a message on a reply or control topic is about. */
export function requestIdOf(properties: Readonly<Record<string, string>>): string {
  return properties[PROPERTIES.id] ?? properties[PROPERTIES.request] ?? properties[PROPERTIES.heartbeat] ?? "";
}

/** Returns the error of a stream that cannot be completed, in the shape of Nest's errors. */
export function interruption(reason: string): object {
  return { status: "error", code: "STREAM_INTERRUPTED", message: `the stream was interrupted: ${reason}` };
}
