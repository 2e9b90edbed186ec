import { alertsTopic } from "@pulsewire/messages";
import { followEvents } from "@pulsewire/websocket/events";

/**
 * Streams alert times over server-sent events, until the signal aborts.
 *
 * @param from start time in epoch milliseconds
 */
export function readAlertTimes(from: number, onAlert: (at: number) => void, signal: AbortSignal): void {
  followEvents(`/api/alerts?from=${new Date(from).toISOString()}`, {
    topic: alertsTopic,
    signal,
    pauseWhenHidden: true,
    onMessage: ({ value }) => value && onAlert(value.at),
  }).catch(reportError);
}
