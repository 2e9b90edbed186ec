import { ServerError } from "@pulsewire/protocol";
import type { BrokerConfig } from "../../options/broker-config.ts";
import { ServerFailure } from "../../server-failure.ts";
import type { Consumer } from "../consumer/consumer.ts";
import { ConsistentHashSelector } from "./consistent-hash-selector.ts";
import { RangeSplitSelector } from "./range-split-selector.ts";
import type { StickyKeySelector } from "./sticky-key-selector.ts";
import { StickyRangeSelector } from "./sticky-range-selector.ts";

/** Creates the selector for STICKY (explicit ranges) or AUTO_SPLIT mode. */
export function createSelector(config: BrokerConfig, isSticky: boolean): StickyKeySelector<Consumer> {
  if (isSticky) return new StickyRangeSelector();
  return config.subscriptionKeySharedUseConsistentHashing
    ? new ConsistentHashSelector(config.subscriptionKeySharedConsistentHashingReplicaPoints)
    : new RangeSplitSelector();
}

/**
 * Assigns hash ranges to a consumer, closing any conflicting consumers that are dead.
 * @throws ServerFailure ConsumerAssignError
 */
export async function assignKeys(selector: StickyKeySelector<Consumer>, consumer: Consumer): Promise<void> {
  for (;;) {
    const holder = selector.conflictWith(consumer);
    if (holder === undefined) break;
    if (await holder.connection.checkAlive()) {
      const { subscription, consumerId, consumerName, connection } = holder;
      throw new ServerFailure(
        ServerError.ConsumerAssignError,
        `Range conflict with consumer Consumer{subscription=${subscription.name}, consumerId=${consumerId}, consumerName=${consumerName}, address=${connection.remoteAddress}}`,
      );
    }
    holder.close();
    // `close` does nothing if the consumer was already detached, so remove it explicitly.
    selector.remove(holder);
  }
  selector.add(consumer);
}
