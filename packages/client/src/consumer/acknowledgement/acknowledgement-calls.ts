import type { MessageId } from "@pulsewire/protocol";
import type { PulsarError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import { messageAcknowledged, messageNegativelyAcknowledged } from "../../monitoring/channels.ts";
import { rejectOperation } from "../../transaction/transaction-work.ts";
import type { Acknowledgeable, AcknowledgeOptions, Consumer, NegativeAcknowledgeOptions } from "../consumer.ts";
import { checkDelay } from "../dead-letter/reconsume-later.ts";
import type { ConsumerInterception } from "../interception/consumer-interception.ts";
import { unobserved } from "../rejected.ts";
import { publishAcknowledged } from "./acknowledgement-diagnostics.ts";
import type { Acknowledger } from "./acknowledger.ts";
import type { TransactionalAcks } from "./transactional-acks.ts";

export interface AcknowledgementCallsOptions<T> {
  readonly consumer: Pick<Consumer<T>, "topic" | "subscription" | "name">;
  readonly acknowledger: Acknowledger<T>;
  readonly transactionalAcks: TransactionalAcks<T>;
  readonly interception: ConsumerInterception<T> | undefined;
  /** Returns the error to reject with once the consumer is closed. */
  readonly closedWith: () => PulsarError | undefined;
}

/** Routes acknowledgements to the subscription or a transaction, and notifies interceptors and diagnostics. */
export class AcknowledgementCalls<T> {
  readonly #options: AcknowledgementCallsOptions<T>;

  constructor(options: AcknowledgementCallsOptions<T>) {
    this.#options = options;
  }

  acknowledge(messages: Acknowledgeable<T>, options: AcknowledgeOptions | undefined): Promise<void> {
    const refusal = this.#rejectIfClosed(options);
    if (refusal !== undefined) return refusal;
    const { acknowledger, transactionalAcks } = this.#options;
    const transaction = options?.transaction;
    try {
      const acknowledged =
        transaction === undefined
          ? acknowledger.acknowledge(messages)
          : transactionalAcks.acknowledge(messages, transaction);
      return this.#notify(messages, acknowledged, false);
    } catch (error) {
      return unobserved(rejectOperation(error, transaction));
    }
  }

  acknowledgeCumulative(message: Message<T> | MessageId, options: AcknowledgeOptions | undefined): Promise<void> {
    const refusal = this.#rejectIfClosed(options);
    if (refusal !== undefined) return refusal;
    const { acknowledger, transactionalAcks } = this.#options;
    const transaction = options?.transaction;
    try {
      const acknowledged =
        transaction === undefined
          ? acknowledger.acknowledgeCumulative(message)
          : transactionalAcks.acknowledgeCumulative(message, transaction);
      return this.#notify(message, acknowledged, true);
    } catch (error) {
      return unobserved(rejectOperation(error, transaction));
    }
  }

  /** @param isPossible false if the messages will be redelivered anyway, or cannot be */
  negativeAcknowledge(
    messages: Acknowledgeable<T>,
    options: NegativeAcknowledgeOptions | undefined,
    isPossible: boolean,
  ): void {
    const { acknowledger, consumer } = this.#options;
    const delayMs = options?.delayMs;
    if (delayMs !== undefined) checkDelay("negativeAcknowledge", delayMs);
    if (isPossible) acknowledger.negativeAcknowledge(messages, delayMs);
    if (messageNegativelyAcknowledged.hasSubscribers) {
      publishAcknowledged(messageNegativelyAcknowledged, consumer, messages, false);
    }
  }

  #rejectIfClosed(options: AcknowledgeOptions | undefined): Promise<never> | undefined {
    const closed = this.#options.closedWith();
    return closed === undefined ? undefined : unobserved(rejectOperation(closed, options?.transaction));
  }

  #notify(messages: Acknowledgeable<T>, acknowledged: Promise<void>, isCumulative: boolean): Promise<void> {
    const { consumer, interception } = this.#options;
    if (messageAcknowledged.hasSubscribers) publishAcknowledged(messageAcknowledged, consumer, messages, isCumulative);
    interception?.onAcknowledged(messages, acknowledged, isCumulative);
    return acknowledged;
  }
}
