import { rejected, untilAborted } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError, NotAllowedError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { Consumer, ReconsumeLaterOptions } from "../consumer.ts";
import type { PartitionContext } from "../partition-context.ts";
import { ignoreRejection, settleAll } from "../promises.ts";
import type { MessageQueue } from "../receiving/async-queue.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import type { DeadLetters } from "./dead-letters.ts";

/** Publishes messages to the retry or dead letter topic, then acknowledges them. */
export class ReconsumeLater<T> {
  readonly #partition: PartitionContext<T>;
  readonly #consumer: Consumer<T>;
  readonly #queue: MessageQueue<unknown>;
  readonly #deadLetters: DeadLetters<T> | undefined;

  constructor(
    partition: PartitionContext<T>,
    consumer: Consumer<T>,
    queue: MessageQueue<unknown>,
    deadLetters: DeadLetters<T> | undefined,
  ) {
    this.#partition = partition;
    this.#consumer = consumer;
    this.#queue = queue;
    this.#deadLetters = deadLetters;
  }

  individual(messages: readonly Message<T>[], delayMs: number, options?: ReconsumeLaterOptions): Promise<void> {
    return this.#run(messages, delayMs, options, (message) => this.#consumer.acknowledge(message));
  }

  cumulative(message: Message<T>, delayMs: number, options?: ReconsumeLaterOptions): Promise<void> {
    const { errorContext, options: own } = this.#partition;
    if (!isOrdered(own.subscriptionType)) {
      const text = `cumulative acknowledgement is not supported on ${own.subscriptionType} subscriptions`;
      return rejected(new NotAllowedError(text, errorContext));
    }
    return this.#run([message], delayMs, options, () => this.#consumer.acknowledgeCumulative(message));
  }

  /** Messages that fail to publish are left untouched. */
  deadLetter(messages: readonly Message<T>[], { properties = {}, signal }: ReconsumeLaterOptions = {}): Promise<void> {
    const deadLetters = this.#deadLetters;
    const { errorContext } = this.#partition;
    const error = this.#queue.closedWith;
    if (error !== undefined) return rejected(error);
    if (deadLetters === undefined) {
      return rejected(new NotAllowedError("deadLetter() requires the deadLetterPolicy option", errorContext));
    }
    const send = async (message: Message<T>): Promise<void> => {
      await deadLetters.sendNow(message, properties);
      await this.#consumer.acknowledge(message);
    };
    return ignoreRejection(untilAborted(signal, () => settleAll(messages.map(send))));
  }

  /** Messages that fail to publish are negatively acknowledged. */
  #run(
    messages: readonly Message<T>[],
    givenMs: number,
    { properties = {}, signal }: ReconsumeLaterOptions = {},
    acknowledge: (message: Message<T>) => Promise<void>,
  ): Promise<void> {
    const deadLetters = this.#deadLetters;
    const { options, errorContext } = this.#partition;
    const error = this.#queue.closedWith;
    if (error !== undefined) return rejected(error);
    if (deadLetters === undefined || !options.retryEnable) {
      return rejected(new NotAllowedError("reconsumeLater() requires the retryEnable option", errorContext));
    }
    if (options.selection.kind === "pattern" && options.deadLetterPolicy?.retryLetterTopic === undefined) {
      const text = "reconsumeLater() on a pattern consumer requires deadLetterPolicy.retryLetterTopic";
      return rejected(new NotAllowedError(text, errorContext));
    }
    let delayMs: number;
    try {
      delayMs = readDelay("reconsumeLater", givenMs);
    } catch (error) {
      return rejected(error);
    }
    const send = async (message: Message<T>): Promise<void> => {
      try {
        await deadLetters.sendLater(message, delayMs, properties);
      } catch (cause) {
        this.#consumer.negativeAcknowledge(message);
        throw cause;
      }
      await acknowledge(message);
    };
    return ignoreRejection(untilAborted(signal, () => settleAll(messages.map(send))));
  }
}

/**
 * Returns the delay to use. As in the Java client, a negative delay counts as 0.
 *
 * @param call method name for the error message @throws InvalidConfigurationError for an invalid delay
 */
export function readDelay(call: string, delayMs: number): number {
  if (Number.isSafeInteger(delayMs)) return Math.max(0, delayMs);
  const problem = { option: "delayMs", given: String(delayMs), expected: "an integer" };
  throw new InvalidConfigurationError(call, [problem]);
}
