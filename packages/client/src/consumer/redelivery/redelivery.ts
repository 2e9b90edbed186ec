import { encodeCommand } from "@pulsewire/protocol";
import type { Connection } from "../../connection/connection.ts";
import type { ClientContext } from "../../core/client-context.ts";
import type { Message } from "../../message.ts";
import type { ConsumerTotals } from "../../monitoring/statistics/consumer-statistics.ts";
import type { AckTracker } from "../acknowledgement/ack-tracker.ts";
import { DeadLetters } from "../dead-letter/dead-letters.ts";
import { EntryMap } from "../entry-map.ts";
import type { RedeliveryReason } from "../interception/consumer-interception.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { ReceiverQueue } from "../receiver-queue/receiver-queue.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import { type EntryPosition, NegativeAcks } from "./negative-acks.ts";
import { UnackedMessages } from "./unacked-messages.ts";

/** Entries per command, as in the Java client. */
const MAX_ENTRIES = 1000;

export interface RedeliveryOptions<T> {
  readonly options: ResolvedConsumerOptions<T>;
  readonly context: ClientContext;
  readonly consumerId: number;
  readonly acks: Pick<AckTracker, "flush">;
  readonly totals: Pick<ConsumerTotals, "redeliveriesRequested">;
  /** Returns undefined while disconnected and for non-persistent topics, where a request is pointless. */
  readonly connection: () => Connection | undefined;
  readonly receiverQueue: () => Pick<ReceiverQueue<T>, "epoch" | "startEpoch" | "dropEntries">;
  readonly acknowledge: (message: Message<T>) => Promise<void>;
  /** Called when a negative acknowledgement or ack timeout triggers a redelivery. */
  readonly onRequested: ((entries: readonly EntryPosition[], reason: RedeliveryReason) => void) | undefined;
  /** Called before a full redelivery. */
  readonly onAll: () => void;
  /** Aborted when the consumer closes or fails. */
  readonly signal: AbortSignal;
}

/** Requests redelivery after negative acknowledgements and ack timeouts, subject to the dead letter policy. */
export class Redelivery<T> {
  readonly negativeAcks: NegativeAcks;
  /** Set if there is an ack timeout. */
  readonly unacked: UnackedMessages | undefined;
  /** Set if there is a dead letter policy. */
  readonly deadLetters: DeadLetters<T> | undefined;
  readonly #options: RedeliveryOptions<T>;

  constructor(given: RedeliveryOptions<T>) {
    const { options, context } = given;
    const { clock } = context;
    this.#options = given;
    const redeliver = (reason: RedeliveryReason) => (entries: readonly EntryPosition[]) =>
      this.entries(entries, reason);
    this.negativeAcks = new NegativeAcks({ ...options, clock, redeliver: redeliver("negativeAck") });
    this.unacked =
      options.ackTimeoutMs === 0
        ? undefined
        : new UnackedMessages({ ...options, clock, redeliver: redeliver("ackTimeout") });
    const { deadLetterPolicy: policy } = options;
    if (policy === undefined) return;
    const later = (entries: readonly EntryPosition[]): void => {
      for (const { ledger, entry } of entries) this.negativeAcks.add(ledger, entry, undefined);
    };
    this.deadLetters = new DeadLetters({ ...given, policy, redeliver: later });
  }

  /** Requests redelivery of all unacknowledged messages. */
  all(): void {
    const { options, consumerId, acks } = this.#options;
    const connection = this.#options.connection();
    if (connection === undefined) return;
    // Flush first, so that acknowledged messages are not redelivered.
    acks.flush();
    this.forget();
    this.#options.onAll();
    const receiverQueue = this.#options.receiverQueue();
    const isCounted = isOrdered(options.subscriptionType);
    const epoch = isCounted ? receiverQueue.epoch + 1 : receiverQueue.epoch;
    const consumerEpoch = isCounted ? epoch : undefined;
    connection.write(encodeCommand("REDELIVER_UNACKNOWLEDGED_MESSAGES", { consumerId, consumerEpoch }));
    receiverQueue.startEpoch(epoch);
  }

  /** Also resets the redelivery counts, after a seek or cluster switch. */
  reset(): void {
    this.forget();
    this.deadLetters?.reset();
  }

  /** Cancels scheduled redeliveries when the broker will redeliver everything anyway. */
  forget(): void {
    this.negativeAcks.clear();
    this.unacked?.clear();
    this.deadLetters?.clear();
  }

  /** Redelivers these entries, or everything on an ordered subscription. @param reason passed to interceptors */
  entries(all: readonly EntryPosition[], reason?: RedeliveryReason): void {
    const { options, consumerId, acks, totals } = this.#options;
    const connection = this.#options.connection();
    if (connection === undefined) return;
    const entries = this.deadLetters?.divertExhausted(all) ?? all;
    if (entries.length === 0) return;
    totals.redeliveriesRequested += entries.length;
    if (reason !== undefined) this.#options.onRequested?.(entries, reason);
    if (isOrdered(options.subscriptionType)) {
      this.all();
      return;
    }
    acks.flush();
    const named: EntryMap<true> = new EntryMap();
    for (const { ledger, entry } of entries) {
      named.set(ledger, entry, true);
      this.unacked?.delete(ledger, entry, -1);
    }
    this.#options.receiverQueue().dropEntries(named);
    for (const frame of encodeRedeliver(consumerId, entries)) connection.write(frame);
  }
}

/** Splits the entries across as many commands as needed. */
function encodeRedeliver(consumerId: number, entries: readonly EntryPosition[]): Uint8Array[] {
  const frames: Uint8Array[] = [];
  for (let start = 0; start < entries.length; start += MAX_ENTRIES) {
    const messageIds = entries
      .slice(start, start + MAX_ENTRIES)
      .map(({ ledger, entry }) => ({ ledgerId: ledger, entryId: entry }));
    frames.push(encodeCommand("REDELIVER_UNACKNOWLEDGED_MESSAGES", { consumerId, messageIds }));
  }
  return frames;
}
