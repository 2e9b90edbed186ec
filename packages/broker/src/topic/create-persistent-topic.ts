import type { TopicName } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";
import { createDurableSubscription, openDurableSubscriptions } from "../subscription/durable-subscription.ts";
import { createReaderSubscription } from "../subscription/reader-subscription.ts";
import { openPersistentTopic } from "./persistent-topic.ts";
import type { PersistentTopic } from "./topic.ts";

/**
 * Creates a persistent topic, recovering any stored entries, subscriptions, deduplication state, transactions and
 * compacted ledger.
 *
 * @throws BrokerError STORAGE_CORRUPT
 */
export function createPersistentTopic(core: BrokerCore, name: TopicName): PersistentTopic {
  return openPersistentTopic(core, name, {
    open: openDurableSubscriptions,
    durable: createDurableSubscription,
    reader: createReaderSubscription,
  });
}
