import { AckSet, AckType, type MessageId, type MessageIdData } from "@pulsewire/protocol";
import { PulsarError, TransactionConflictError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { Transaction } from "../../transaction/transaction.ts";
import { type TransactionWork, workOf } from "../../transaction/transaction-work.ts";
import type { Acknowledgeable } from "../consumer.ts";
import { EntryMap, type EntryPosition } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import { toList } from "../to-list.ts";
import type { AckTracker } from "./ack-tracker.ts";
import type { Acknowledger } from "./acknowledger.ts";
import type { Deliveries } from "./deliveries.ts";
import type { MessageLocation } from "./pending-acks.ts";

/**
 * Sends transactional acknowledgements immediately and waits for each response, which may report a conflict.
 *
 * After an abort, the broker redelivers only on Shared and Key_Shared subscriptions, and only messages whose ACK it
 * registered. This class requests redelivery of the rest.
 */
export class TransactionalAcks<T> {
  readonly #partition: PartitionContext<T>;
  readonly #acknowledger: Acknowledger<T>;
  readonly #acks: AckTracker;
  readonly #deliveries: Deliveries<T>;
  #lastCumulative: TransactionWork | undefined;

  constructor(partition: PartitionContext<T>, acknowledger: Acknowledger<T>, deliveries: Deliveries<T>) {
    this.#partition = partition;
    this.#acknowledger = acknowledger;
    this.#acks = deliveries.acks;
    this.#deliveries = deliveries;
  }

  /**
   * @throws InvalidMessageError, InvalidConfigurationError for an invalid transaction, or TransactionConflictError if a
   * transaction has already acknowledged the message
   */
  acknowledge(messages: Acknowledgeable<T>, transaction: Transaction): Promise<void> {
    const work = workOf(transaction, "acknowledge options");
    const locations = toList(messages).map((message) => this.#acknowledger.locate(message));
    for (const location of locations) this.#deliveries.settleAt(location);
    if (locations.length === 0 && work.stateError === undefined) return Promise.resolve();
    if (work.stateError === undefined) this.#claimAll(work, locations);
    return this.#acknowledge(work, AckType.Individual, locations);
  }

  /** @throws as {@link acknowledge}, and NotAllowedError for Shared and Key_Shared */
  acknowledgeCumulative(message: Message<T> | MessageId, transaction: Transaction): Promise<void> {
    const work = workOf(transaction, "acknowledgeCumulative options");
    this.#acknowledger.requireOrder();
    const last = this.#acknowledger.locate(message);
    const { upTo, individual } = this.#acks.unseen?.plan(last.entry, last.batchIndex, true) ?? {
      upTo: last,
      individual: [],
    };
    this.#deliveries.settleUpTo(last.entry, last.batchIndex);
    if (upTo !== undefined && individual.length === 0) {
      this.#lastCumulative = work;
      return this.#acknowledge(work, AckType.Cumulative, [upTo]);
    }
    if (upTo === undefined && individual.length > 0 && this.#lastCumulative?.isPending !== true) {
      return this.#acknowledge(work, AckType.Individual, individual);
    }
    // While a cumulative acknowledgement is pending, Apache Pulsar commits no individual ones.
    const entries = entriesAt(individual);
    if (work.stateError === undefined) this.#deliveries.redeliverOnAbort(work, entries);
    else this.#deliveries.redeliver(entries);
    const text =
      "the cumulative acknowledgement would remove a message that was not received; abort the transaction and process the redelivered messages";
    throw new TransactionConflictError(text, { topic: this.#partition.options.topic });
  }

  #acknowledge(work: TransactionWork, ackType: number, locations: readonly MessageLocation[]): Promise<void> {
    const entries = entriesAt(locations);
    const { topic, subscriptionType } = this.#partition.options;
    if (work.stateError !== undefined) {
      this.#deliveries.redeliver(entries);
      return Promise.reject(work.stateError);
    }
    // An abort redelivers whole batches, so the broker must know first which of their messages are done.
    work.join(this.#acks, () => ({ dropUnsent: () => this.#acks.flush() }));
    const isCumulative = ackType === AckType.Cumulative;
    if (isCumulative || entries.length > locations.length) {
      work.join(locations, () => ({ onCommitted: () => this.#onCommitted(locations, isCumulative) }));
    }
    const request = (messageId: MessageIdData[]): Promise<void> => {
      const error = work.writeError;
      return error === undefined ? this.#acks.request({ ackType, messageId, ...work.bits }) : Promise.reject(error);
    };
    const { positionEpoch } = this.#partition.source;
    const { cluster } = this.#partition;
    if (!isCumulative && locations.some(({ entry }) => entry.batchSize > 1)) {
      const onCommitted = (): void => {
        if (positionEpoch === this.#partition.source.positionEpoch) this.#acks.onCommitted(locations);
      };
      work.join(onCommitted, () => ({ onCommitted }));
    }
    const acknowledge = async (): Promise<void> => {
      try {
        // The topic includes the partition suffix, as the coordinator expects.
        await work.enlistSubscription(topic, this.#partition.subscriptionName.current);
        if (positionEpoch !== this.#partition.source.positionEpoch) throw this.#acknowledger.staleError();
        await request(isCumulative ? locations.map(toCumulativeId) : toIds(locations));
        if (isOrdered(subscriptionType)) this.#deliveries.redeliverOnAbort(work, entries);
      } catch (error) {
        // The ids name other messages on the new cluster.
        if (cluster !== this.#partition.cluster) throw error;
        // A conflicting message belongs to the other transaction. For a list, the broker does not say which one it is.
        const isConflict = PulsarError.isPulsarError(error) && error.code === "TRANSACTION_CONFLICT";
        if (!isConflict || locations.length > 1) this.#deliveries.redeliverOnAbort(work, entries);
        if (isConflict && locations.length > 1 && !isOrdered(subscriptionType)) {
          // Apache Pulsar no longer counts the list as delivered, and redelivers only what the aborted transaction holds.
          await Promise.allSettled(locations.map((location) => request(toIds([location]))));
        }
        throw error;
      }
    };
    const acknowledged = acknowledge();
    work.track(acknowledged);
    return acknowledged;
  }

  /** Chunks are tracked until the commit, so that they are not treated as orphans after an abort. */
  #onCommitted(locations: readonly MessageLocation[], isCumulative: boolean): void {
    const { delivered } = this.#deliveries.chunks;
    for (const { entry } of locations) {
      if (isCumulative) delivered.deleteUpTo(entry.ledger, entry.entry);
      else delivered.delete(entry.ledger, entry.entry);
    }
  }

  /** A batch can be redelivered mid-processing, and the broker misses the conflict if a transaction holds all of it. */
  #claimAll(work: TransactionWork, locations: readonly MessageLocation[]): void {
    const taken = new Set(locations.filter((location) => !this.#deliveries.claim(work, location)));
    const [first] = taken;
    if (first === undefined) return;
    // Nothing is sent and the transaction cannot commit, so the rest of the list needs redelivery.
    const others = locations.filter((location) => !taken.has(location));
    if (others.length > 0) this.#deliveries.redeliverOnAbort(work, entriesAt(others));
    const { ledger, entry } = first.entry;
    const message = `a message in entry ${ledger}:${entry} is already acknowledged in a transaction`;
    throw new TransactionConflictError(message, { topic: this.#partition.options.topic });
  }
}

function entriesAt(locations: readonly MessageLocation[]): EntryPosition[] {
  return locations.flatMap(({ entries }) => entries);
}

/** Returns one id per entry, with an ack set for a partial batch. */
function toIds(locations: readonly MessageLocation[]): MessageIdData[] {
  const ids: MessageIdData[] = [];
  const batches = new EntryMap<AckSet>();
  for (const location of locations) {
    const { ledger, entry, batchSize } = location.entry;
    if (location.batchIndex < 0) {
      for (const position of location.entries) ids.push({ ledgerId: position.ledger, entryId: position.entry });
      continue;
    }
    const set = batches.get(ledger, entry) ?? AckSet.ofSize(batchSize);
    set.ack(location.batchIndex);
    batches.set(ledger, entry, set);
  }
  batches.forEach((set, ledger, entry) => {
    ids.push(toBatchId({ ledger, entry }, set));
  });
  return ids;
}

function toCumulativeId({ entry, batchIndex }: MessageLocation): MessageIdData {
  if (batchIndex < 0) return { ledgerId: entry.ledger, entryId: entry.entry };
  const set = AckSet.ofSize(entry.batchSize);
  set.ackCumulative(batchIndex);
  return toBatchId(entry, set);
}

function toBatchId({ ledger: ledgerId, entry: entryId }: EntryPosition, set: AckSet): MessageIdData {
  const id = { ledgerId, entryId, batchSize: set.size };
  return set.isEmpty ? id : { ...id, ackSet: set.toWords() };
}
