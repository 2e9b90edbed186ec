import type { Connection } from "../../connection/connection.ts";
import { operatorLogOf } from "../../faults/background-faults.ts";
import { compareEntries } from "../entry-map.ts";
import { dataIdOf, type PartitionContext } from "../partition-context.ts";
import { toCursor } from "./topic-view.ts";

/** Handles a durable subscription from `Latest` on another cluster, which creates it at the end if it is missing there. */
export class LostSubscription {
  readonly #partition: PartitionContext<unknown>;
  /** The cluster of the last attachment, and when that began. */
  #last: { readonly cluster: string; readonly sinceMs: number } | undefined;

  constructor(partition: PartitionContext<unknown>) {
    this.#partition = partition;
  }

  /** Whether all of a development broker's data is newer than the subscription, which should then read all of it. */
  startsAtEarliest(connection: Connection): boolean {
    return this.#hasMoved && (dataIdOf(connection) ?? 0) > (this.#last?.sinceMs ?? 0);
  }

  onReady(connection: Connection): void {
    const { cluster, clock } = this.#partition;
    if (this.#hasMoved && !this.startsAtEarliest(connection)) this.#warnIfAtEnd(connection).catch(() => {});
    this.#last = { cluster, sinceMs: clock.now() };
  }

  get #hasMoved(): boolean {
    const { cluster, isDurable, isPersistent, options } = this.#partition;
    const isFromLatest = isDurable && isPersistent && options.subscriptionInitialPosition === "Latest";
    return isFromLatest && this.#last !== undefined && this.#last.cluster !== cluster;
  }

  /** The broker does not say whether it has created a subscription. */
  async #warnIfAtEnd(connection: Connection): Promise<void> {
    const { consumerId, context, options, signal } = this.#partition;
    const { last, markDelete } = toCursor(await connection.request("GET_LAST_MESSAGE_ID", { consumerId }, { signal }));
    if (last.entry < 0 || markDelete === undefined || compareEntries(markDelete, last) < 0) return;
    const { topic, subscription } = options;
    const text = `subscription "${subscription}" continues at the end of ${topic} on another cluster. If it did not exist there, it has skipped the stored messages; create it on every cluster`;
    operatorLogOf(context.logger).topicWarning("move", "PULSEWIRE_SUBSCRIPTION_AT_END", text, { topic, subscription });
  }
}
