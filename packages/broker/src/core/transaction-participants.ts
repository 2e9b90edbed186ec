import type { TopicName } from "@pulsewire/protocol";
import { isPersistent } from "../topic/persistent-topic.ts";
import type { TransactionParticipants } from "../transaction/transaction-finisher.ts";
import type { BrokerCore } from "./broker-core.ts";

/** Lets the coordinator end a transaction on its topics and subscriptions. Skips any that were deleted. */
export function createTransactionParticipants(core: Pick<BrokerCore, "topics">): TransactionParticipants {
  return {
    endOnTopic: async (name, txn, action) => {
      const topic = core.topics.get(name);
      if (topic !== undefined && isPersistent(topic)) await topic.endTransaction(txn, action);
    },
    endOnSubscription: async (name: TopicName, subscription, txn, action) => {
      core.topics.get(name)?.subscriptions.get(subscription)?.endTransaction(txn, action);
    },
  };
}
