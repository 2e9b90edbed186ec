// Only compaction retains a topic that has nothing but readers. A threshold creates a durable subscription at once.
import { ProtocolVersion, SubType, schemaInfoToWire } from "@pulsewire/protocol";
import type { ClientContext } from "../core/client-context.ts";
import { PulsarError } from "../errors.ts";
import { autoConsume } from "../schema/auto/auto-consume.ts";

/** The subscription with which a broker compacts a topic. */
export const COMPACTION_SUBSCRIPTION = "__compaction";
/** Far below common backlog quotas, which count what is not compacted yet. */
export const COMPACTION_THRESHOLD_MB = 10;

/**
 * Returns whether a partition has the subscription, or undefined if the broker refuses to say. It subscribes under that
 * name without durability, which the broker refuses before it touches a real one, and which stores nothing.
 *
 * @throws PulsarError if it is retryable, if the broker cannot be reached, or if the topic has no room for a consumer
 */
export async function isCompacted(
  topic: string,
  context: ClientContext,
  { signal, forceTopicCreation }: { readonly signal: AbortSignal; readonly forceTopicCreation: boolean },
): Promise<boolean | undefined> {
  const connection = await context.connector.connect(topic, { signal });
  const consumerId = context.nextConsumerId();
  const close = (): Promise<unknown> => connection.request("CLOSE_CONSUMER", { consumerId }, { topic }).catch(() => {});
  const body = { topic, consumerId, subscription: COMPACTION_SUBSCRIPTION, subType: SubType.Exclusive, durable: false };
  // On an empty topic, a consumer without any schema would make the broker refuse those that have one.
  const { info } = autoConsume;
  const schema = info && connection.protocolVersion >= ProtocolVersion.v21 ? schemaInfoToWire(info) : undefined;
  try {
    await connection.request("SUBSCRIBE", { ...body, schema, forceTopicCreation }, { topic, signal });
  } catch (error) {
    if (!PulsarError.isPulsarError(error) || error.serverError === undefined) {
      // The broker may still attach the consumer.
      void close();
      throw error;
    }
    if (error.retryable || error.message.includes("Topic reached max")) throw error;
    // Brokers look for the durable subscription first, so this is another client's check.
    if (error.code === "CONSUMER_BUSY") return false;
    return /(?<!Non)Durable subscription with the same name/u.test(error.message) || undefined;
  }
  // The broker cannot create the real subscription until this one is gone.
  await close();
  return false;
}
