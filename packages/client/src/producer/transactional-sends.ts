import type { MessageId } from "@pulsewire/protocol";
import type { TransactionWork } from "../transaction/transaction-work.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import type { SendPipeline } from "./send-pipeline.ts";

/** What the messages of transactions go through. */
export interface TransactionalSendsOptions {
  /** As the coordinators are to know it: with the partition. */
  readonly topic: string;
  readonly pipeline: Pick<SendPipeline, "submitInTransaction" | "giveUp" | "flush">;
  readonly waitsForRoom: boolean;
}

/** What waits for the coordinator of one transaction. */
interface Held {
  readonly messages: OutgoingMessage[];
  /** Called when the messages have left. */
  readonly marks: (() => void)[];
}

/**
 * The messages that one producer sends in transactions. The first ones of each wait here until the coordinator knows that the
 * transaction writes to the topic: a message that came there before would stay hidden, or be seen, for ever.
 */
export class TransactionalSends {
  readonly #options: TransactionalSendsOptions;
  readonly #held: Map<TransactionWork, Held> = new Map();

  constructor(options: TransactionalSendsOptions) {
    this.#options = options;
  }

  /** Takes a message whose promise is in place. @throws InvalidTransactionStatusError once the transaction has ended */
  submit(message: OutgoingMessage, sent: Promise<MessageId>, work: TransactionWork): void {
    const { topic, pipeline, waitsForRoom } = this.#options;
    if (work.refusal !== undefined) throw work.refusal;
    message.transaction = work.bits;
    work.track(sent);
    work.join(this, () => ({
      flush: () => this.whenLeft(() => pipeline.flush(() => {})),
      giveUp: (error, resends) => {
        this.#release(work, ({ reject }) => reject(error));
        pipeline.giveUp(work.bits, error, resends);
      },
    }));
    const held = this.#held.get(work);
    const enlisting = held === undefined ? work.enlistTopic(topic) : undefined;
    if (held === undefined && enlisting === undefined) {
      pipeline.submitInTransaction(message, waitsForRoom);
      return;
    }
    // The application may use its buffer again.
    message.payload = Buffer.copyBytesFrom(message.payload);
    if (held !== undefined) {
      held.messages.push(message);
      return;
    }
    this.#held.set(work, { messages: [message], marks: [] });
    enlisting?.then(
      () => this.#release(work, (one) => pipeline.submitInTransaction(one, waitsForRoom)),
      (error: unknown) => this.#release(work, ({ reject }) => reject(error)),
    );
  }

  /** Takes back a message that waits here; its promise is the caller's to settle. */
  withdraw(message: OutgoingMessage): void {
    for (const { messages } of this.#held.values()) {
      const index = messages.indexOf(message);
      if (index >= 0) messages.splice(index, 1);
    }
  }

  /** Calls back when the messages that wait here now are on their way or have ended. */
  whenLeft(reached: () => void): void {
    let left = this.#held.size;
    if (left === 0) reached();
    const onLeft = (): void => {
      left -= 1;
      if (left === 0) reached();
    };
    for (const { marks } of this.#held.values()) marks.push(onLeft);
  }

  /** Rejects everything that waits here. */
  stop(error: unknown): void {
    for (const work of this.#held.keys()) this.#release(work, ({ reject }) => reject(error));
  }

  #release(work: TransactionWork, dealWith: (message: OutgoingMessage) => void): void {
    const held = this.#held.get(work);
    if (held === undefined) return;
    this.#held.delete(work);
    for (const message of held.messages) dealWith(message);
    for (const reached of held.marks) reached();
  }
}
