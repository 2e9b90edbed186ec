import { AckType, MessageId, SubType } from "@pulsewire/protocol";
import type { Connection, RequestOptions } from "../../connection/connection.ts";
import { PulsarError } from "../../errors.ts";
import { operatorLogOf } from "../../faults/background-faults.ts";
import type { PartitionContext } from "../partition-context.ts";
import { withSideSubscription } from "./side-subscription.ts";
import { toSubscribe } from "./subscribe-command.ts";

/** Moves one partition's consumer to the live topic if the client's check finds it on a closed one. */
export class ClosedTopicRecovery {
  readonly #partition: PartitionContext<unknown>;
  #stopWatching: (() => void) | undefined;
  /** Where a durable subscription began on the closed topic, until it exists on the live one. */
  #start: { readonly after: MessageId; readonly cluster: string } | undefined;

  constructor(partition: PartitionContext<unknown>) {
    this.#partition = partition;
  }

  /** Call once the consumer is attached. */
  watch(connection: Connection): void {
    const partition = this.#partition;
    this.#start = undefined;
    if (!partition.isPersistent) return;
    this.#stopWatching = partition.context.closedTopics?.watch(partition, connection, (id) => this.#onClosed(id));
  }

  /** Call on each message, and when the consumer detaches. */
  stop(): void {
    if (this.#stopWatching === undefined) return;
    this.#stopWatching();
    this.#stopWatching = undefined;
  }

  /**
   * Call before SUBSCRIBE. The live topic may lack the subscription, and creating it at the latest message would skip
   * those that the consumer has missed. An existing subscription is already at or past the acknowledged entry.
   */
  restoreSubscription(connection: Connection, request: RequestOptions): Promise<void> | undefined {
    const partition = this.#partition;
    if (this.#start?.cluster !== partition.cluster) return undefined;
    const { ledger: ledgerId, entry: entryId } = this.#start.after;
    const fields = {
      ...toSubscribe(partition, { consumerEpoch: 0, startsAtEarliest: true }, connection.protocolVersion, undefined),
      subscription: partition.subscriptionName.current,
      subType: SubType.Exclusive,
      keySharedMeta: undefined,
    };
    const acknowledge = async (consumerId: number): Promise<void> => {
      const ack = { consumerId, ackType: AckType.Cumulative, messageId: [{ ledgerId, entryId }] };
      if (entryId >= 0) await connection.request("ACK", ack, request).catch(() => {});
    };
    return withSideSubscription(partition, connection, MessageId.earliest, acknowledge, fields, request).catch(
      (error: unknown) => {
        // The broker refuses this if the subscription has other consumers.
        if (!PulsarError.isPulsarError(error) || error.retryable) throw error;
      },
    );
  }

  #onClosed(after: MessageId | undefined): void {
    const { context, options, isDurable, cluster, signal } = this.#partition;
    if (signal.aborted) return;
    if (isDurable && options.subscriptionInitialPosition === "Latest") this.#start = after && { after, cluster };
    const { topic, subscription } = options;
    const text = `the broker left subscription "${subscription}" on a closed copy of ${topic}, so it subscribes again`;
    operatorLogOf(context.logger).topicWarning("closed topic", "PULSEWIRE_TOPIC_CLOSED", text, { topic, subscription });
    this.#partition.resubscribe("resubscribing because the topic was closed");
  }
}
