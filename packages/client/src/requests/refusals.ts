import { withoutPartitionSuffix } from "@pulsewire/protocol/internal";
import { onRetriedRefusal } from "../client-internals.ts";
import type { PulsarError } from "../errors.ts";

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
