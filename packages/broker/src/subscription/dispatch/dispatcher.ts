import type { Position } from "../../position/position.ts";
import type { SubscriptionType } from "../../topic/topic.ts";
import type { Consumer } from "../consumer/consumer.ts";

/** Distributes a subscription's entries to its consumers according to the subscription type. */
export interface Dispatcher {
  readonly type: SubscriptionType;
  readonly consumers: readonly Consumer[];
  /** Exclusive and Failover only. */
  readonly activeConsumer: Consumer | undefined;
  /** Tracked only for Shared and Key_Shared. */
  readonly unackedMessages: number;
  readonly isBlockedOnUnacked: boolean;
  readonly delayedEntries: number;
  readonly replayEntries: number;
  /** Number of Key_Shared hashes that are waiting for their previous consumer. */
  readonly drainingHashes: number;
  /** @throws ServerFailure ConsumerBusy, ConsumerAssignError */
  addConsumer(consumer: Consumer): Promise<void>;
  removeConsumer(consumer: Consumer): void;
  /** Removes all consumers at once, so that nothing is redelivered to one that is about to be removed. */
  removeAll(): Consumer[];
  /** Schedules a dispatch. */
  schedule(): void;
  /** Ends the running delays, for a test: those of entries, or the failover delay. */
  skipDelays(): void;
  /** Called when a consumer can receive more messages. */
  onFlow(consumer: Consumer): void;
  /** `isDone` means that the whole entry is now acknowledged. */
  onAcknowledged(
    consumer: Consumer | undefined,
    ledgerId: number,
    entryId: number,
    messages: number,
    isDone: boolean,
  ): void;
  /** Called when the mark-delete position skips entries that were not acknowledged individually. */
  onMarkDeleteJump(markDelete: Position): void;
  redeliverAll(consumer: Consumer, epoch: number | bigint | undefined): void;
  redeliver(consumer: Consumer, positions: readonly Position[], epoch: number | bigint | undefined): void;
  /** Redelivers entries released by an aborted transaction, regardless of which consumer had them. */
  release(positions: readonly Position[]): void;
  /** Returns a consumer's hash ranges for stats. */
  keyHashRanges(consumer: Consumer): readonly (readonly [number, number])[] | undefined;
  close(): void;
}
