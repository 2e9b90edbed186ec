import type { Position } from "../../position/position.ts";
import type { SubscriptionType } from "../../topic/topic.ts";
import type { Consumer } from "../consumer/consumer.ts";

/** Decides which consumer of a subscription gets which entry, and when. One per subscription and type of its consumers. */
export interface Dispatcher {
  readonly type: SubscriptionType;
  readonly consumers: readonly Consumer[];
  /** The one that gets the messages, where only one does. */
  readonly activeConsumer: Consumer | undefined;
  /** Messages sent and not acknowledged; counted for Shared and Key_Shared. */
  readonly unackedMessages: number;
  readonly isBlockedOnUnacked: boolean;
  /** Entries that wait for their time, and entries to be sent again. */
  readonly delayedEntries: number;
  readonly replayEntries: number;
  /** Key_Shared: hashes that wait for their old consumer. */
  readonly drainingHashes: number;
  /** @throws ServerFailure ConsumerBusy, ConsumerAssignError */
  addConsumer(consumer: Consumer): Promise<void>;
  removeConsumer(consumer: Consumer): void;
  /** Takes all out at once, so that nothing is sent to those that go next. */
  removeAll(): Consumer[];
  /** Dispatches soon, if there is what and to whom. */
  schedule(): void;
  /** Permits came, or room in a socket. */
  onFlow(consumer: Consumer): void;
  /** Messages of an entry were acknowledged; `isDone` when none of it is left. */
  onAcknowledged(
    consumer: Consumer | undefined,
    ledgerId: number,
    entryId: number,
    messages: number,
    isDone: boolean,
  ): void;
  /** The mark-delete position has jumped over entries that were not acknowledged one by one. */
  onMarkDeleteJump(markDelete: Position): void;
  redeliverAll(consumer: Consumer, epoch: number | bigint | undefined): void;
  redeliver(consumer: Consumer, positions: readonly Position[], epoch: number | bigint | undefined): void;
  /** Delivers again what a transaction has given back, whoever had it. */
  release(positions: readonly Position[]): void;
  /** What the stats of one consumer say beyond the consumer itself. */
  keyHashRanges(consumer: Consumer): readonly (readonly [number, number])[] | undefined;
  close(): void;
}
