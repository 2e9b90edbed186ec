// Finds the refusals that an operator must fix.
import { withoutPartitionSuffix } from "@pulsewire/protocol/internal";
import { onRetriedRefusal } from "../core/retried-refusals.ts";
import { PulsarError } from "../errors.ts";
import { isOperatorFault } from "../faults/operator-faults.ts";

/** Returns the refusal that an error is, or that has caused a timeout. */
export function refusalOf(error: unknown): PulsarError | undefined {
  const cause = PulsarError.isPulsarError(error) && error.code === "TIMEOUT" ? error.cause : error;
  return isOperatorFault(cause) ? cause : undefined;
}

/**
 * Reports each refusal that the client retries, as after a revoked grant. A send would only time out, much later. The
 * client then leaves it to `onRefused` to print it. Returns a function that stops.
 *
 * @param isOwn gets the topic without its partition, as does `onRefused`
 * @param onRefused also gets whether the topic was already refused with this code
 */
export function watchTopicRefusals(
  client: object,
  isOwn: (topic: string) => boolean,
  onRefused: (topic: string, error: PulsarError, isRepeat: boolean) => void,
): () => void {
  return onRetriedRefusal(client, (partition, error, isRepeat) => {
    const topic = withoutPartitionSuffix(partition);
    // After a lost connection, the broker may hold the previous registration for a moment.
    if (error.code.endsWith("_BUSY") || !isOwn(topic)) return false;
    // The listener may close a consumer whose session is still handling this error.
    queueMicrotask(() => onRefused(topic, error, isRepeat));
    return true;
  });
}
