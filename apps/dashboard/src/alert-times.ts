import { alertsTopic } from "@pulsewire/messages";

/**
 * Streams alert times over server-sent events. The browser reconnects and resumes automatically.
 *
 * @param from start time in epoch milliseconds
 */
export function readAlertTimes(from: number, onAlert: (at: number) => void, signal: AbortSignal): void {
  const events = new EventSource(`/api/alerts?from=${new Date(from).toISOString()}`);
  events.addEventListener("message", ({ data }) => onAlert(alertsTopic.parse(data).at));
  signal.addEventListener("abort", () => events.close());
}
