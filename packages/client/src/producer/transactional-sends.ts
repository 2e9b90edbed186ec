import type { MessageId } from "@pulsewire/protocol";
import { isNonPersistent } from "@pulsewire/protocol/internal";
import { NotAllowedError } from "../errors.ts";
import type { TransactionWork } from "../transaction/transaction-work.ts";
import { SEND_COST_BYTES } from "./heap-costs.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import type { SendPipeline } from "./send-pipeline.ts";
import { oldestOf } from "./send-timer.ts";

/** A transaction's messages that are waiting for the coordinator. */
interface Held {
  readonly messages: Set<OutgoingMessage>;
  /** Called once the messages are released. */
  readonly marks: (() => void)[];
}

/**
 * Holds a transaction's messages until the coordinator has registered the topic. A message sent earlier could miss the
 * commit or abort, and stay hidden or visible forever.
 */
export class TransactionalSends {
  /** Includes the partition suffix, as the coordinator expects. */
  readonly #topic: string;
  readonly #pipeline: SendPipeline;
  readonly #held: Map<TransactionWork, Held> = new Map();

  constructor(topic: string, pipeline: SendPipeline) {
    this.#topic = topic;
    this.#pipeline = pipeline;
  }

  /**
   * `resolve` and `reject` must be set.
   *
   * @throws InvalidTransactionStatusError if the transaction has ended, NotAllowedError for a non-persistent topic, or
   * MemoryBufferIsFullError
   */
  submit(message: OutgoingMessage, sent: Promise<MessageId>, work: TransactionWork): void {
    const pipeline = this.#pipeline;
    // A commit waits for a message that was accepted earlier and is moving to another segment of a scalable topic.
    const isAwaited = message.transaction !== undefined && work.isPending;
    if (work.stateError !== undefined && !isAwaited) throw work.stateError;
    message.transaction = work;
    message.heapBytes += SEND_COST_BYTES.watcher;
    work.track(sent);
    // Apache Pulsar does not support this and never responds.
    if (isNonPersistent(this.#topic)) {
      throw new NotAllowedError("a transaction cannot send to a non-persistent topic", { topic: this.#topic });
    }
    work.join(this, () => ({
      flush: () => {
        const flush = (): void => pipeline.flush(() => {});
        const marks = this.#held.get(work)?.marks;
        if (marks === undefined) flush();
        else marks.push(flush);
      },
      dropUnsent: (error, resends) => {
        this.#release(work, ({ reject }) => reject(error));
        pipeline.dropUnsent(work, error, resends);
      },
    }));
    const held = this.#held.get(work);
    const enlisting = held === undefined ? work.enlistTopic(this.#topic) : undefined;
    if (held === undefined && enlisting === undefined) {
      pipeline.submitInTransaction(message);
      return;
    }
    const { flowControl } = pipeline;
    // The first one always waits, because something must handle the coordinator's answer.
    if (held !== undefined && !flowControl.mayWait(message)) throw flowControl.fullError({ topic: this.#topic });
    pipeline.startTimeout(message);
    message.copyPayload();
    flowControl.account?.add(message.waitingHeapBytes);
    if (held !== undefined) {
      held.messages.add(message);
      return;
    }
    this.#held.set(work, { messages: new Set([message]), marks: [] });
    enlisting?.then(
      () => this.#release(work, (one) => pipeline.submitInTransaction(one)),
      (error: unknown) => this.#release(work, ({ reject }) => reject(error)),
    );
  }

  get isHolding(): boolean {
    return this.#held.size > 0;
  }

  /** The `send()` time of the oldest held message, or Infinity. */
  get oldestMs(): number {
    return oldestOf([...this.#held.values()].flatMap(({ messages }) => [...messages]));
  }

  /** Removes a message if it is held, and returns whether it was. The caller must then reject it. */
  withdraw(message: OutgoingMessage): boolean {
    const work = message.transaction;
    const messages = work && this.#held.get(work)?.messages;
    if (work === undefined || messages?.delete(message) !== true) return false;
    this.#uncount(message);
    // A flush must not wait for the coordinator once nothing is held.
    if (messages.size === 0) this.#release(work, () => {});
    return true;
  }

  /** Calls back once the currently held messages have been submitted or rejected. */
  whenDrained(reached: () => void): void {
    let left = this.#held.size;
    if (left === 0) reached();
    const onDrained = (): void => {
      left -= 1;
      if (left === 0) reached();
    };
    for (const { marks } of this.#held.values()) marks.push(onDrained);
  }

  /** Rejects all held messages. */
  rejectAll(error: unknown): void {
    for (const work of this.#held.keys()) this.#release(work, ({ reject }) => reject(error));
  }

  #release(work: TransactionWork, handle: (message: OutgoingMessage) => void): void {
    const held = this.#held.get(work);
    if (held === undefined) return;
    this.#held.delete(work);
    for (const message of held.messages) {
      this.#uncount(message);
      handle(message);
    }
    for (const reached of held.marks) reached();
  }

  #uncount(message: OutgoingMessage): void {
    this.#pipeline.flowControl.account?.add(-message.waitingHeapBytes);
  }
}
