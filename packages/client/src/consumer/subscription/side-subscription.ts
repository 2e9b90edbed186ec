import { type MessageIdData, SubType } from "@pulsewire/protocol";
import type { Connection } from "../../connection/connection.ts";
import { crypto } from "../../util/on-demand.cjs";
import type { PartitionContext } from "../partition-context.ts";

/** Runs `use` with a temporary subscription that starts at an entry. The consumer's own subscription is not affected. */
export async function withSideSubscription<R>(
  { context, signal, subscriptionName, errorContext, options }: PartitionContext<unknown>,
  connection: Connection,
  { ledgerId, entryId }: MessageIdData,
  use: (consumerId: number) => Promise<R>,
): Promise<R> {
  const consumerId = context.nextConsumerId();
  const subscribe = {
    topic: options.topic,
    consumerId,
    // A namespace may require the prefix that the subscription has.
    subscription: `${subscriptionName.current}-temporary-${crypto().randomUUID()}`,
    subType: SubType.Exclusive,
    durable: false,
    startMessageId: { ledgerId, entryId, batchIndex: 0 },
  };
  try {
    await connection.request("SUBSCRIBE", subscribe, { ...errorContext, signal });
    return await use(consumerId);
  } finally {
    connection.detachConsumer(consumerId);
    connection.request("CLOSE_CONSUMER", { consumerId }, errorContext).catch(() => {});
  }
}
