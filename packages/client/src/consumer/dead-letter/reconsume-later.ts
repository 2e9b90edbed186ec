import { untilAborted } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError, NotAllowedError, type PulsarError, type PulsarErrorContext } from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { Consumer, ReconsumeLaterOptions } from "../consumer.ts";
import { settleAll } from "../multi-topics/promises.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import { rejected, unobserved } from "../rejected.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import type { DeadLetters } from "./dead-letters.ts";

export interface ReconsumeLaterSettings<T> {
  readonly options: Pick<ResolvedConsumerOptions<T>, "retryEnable" | "subscriptionType">;
  readonly deadLetters: Pick<DeadLetters<T>, "sendLater" | "sendNow"> | undefined;
  readonly consumer: Pick<Consumer<T>, "acknowledge" | "acknowledgeCumulative" | "negativeAcknowledge">;
  /** Returns the error to reject with once the consumer is closed. */
  readonly closedWith: () => PulsarError | undefined;
  readonly errorContext: PulsarErrorContext;
}

/** Publishes messages to the retry or dead letter topic, then acknowledges them. */
export class ReconsumeLater<T> {
  readonly #settings: ReconsumeLaterSettings<T>;

  constructor(settings: ReconsumeLaterSettings<T>) {
    this.#settings = settings;
  }

  individual(messages: readonly Message<T>[], delayMs: number, options?: ReconsumeLaterOptions): Promise<void> {
    const { consumer } = this.#settings;
    return this.#run(messages, delayMs, options, (message) => consumer.acknowledge(message));
  }

  cumulative(message: Message<T>, delayMs: number, options?: ReconsumeLaterOptions): Promise<void> {
    const { consumer, errorContext, options: own } = this.#settings;
    if (!isOrdered(own.subscriptionType)) {
      const text = `cumulative acknowledgement is not supported on ${own.subscriptionType} subscriptions`;
      return rejected(new NotAllowedError(text, errorContext));
    }
    return this.#run([message], delayMs, options, () => consumer.acknowledgeCumulative(message));
  }

  /** Messages that fail to publish are left untouched. */
  deadLetter(messages: readonly Message<T>[], { properties = {}, signal }: ReconsumeLaterOptions = {}): Promise<void> {
    const { deadLetters, consumer, closedWith, errorContext } = this.#settings;
    const error = closedWith();
    if (error !== undefined) return rejected(error);
    if (deadLetters === undefined) {
      return rejected(new NotAllowedError("deadLetter() requires the deadLetterPolicy option", errorContext));
    }
    const send = async (message: Message<T>): Promise<void> => {
      await deadLetters.sendNow(message, properties);
      await consumer.acknowledge(message);
    };
    return unobserved(untilAborted(signal, () => settleAll(messages.map(send))));
  }

  /** Messages that fail to publish are negatively acknowledged. */
  #run(
    messages: readonly Message<T>[],
    delayMs: number,
    { properties = {}, signal }: ReconsumeLaterOptions = {},
    acknowledge: (message: Message<T>) => Promise<void>,
  ): Promise<void> {
    const { deadLetters, options, consumer, closedWith, errorContext } = this.#settings;
    const error = closedWith();
    if (error !== undefined) return rejected(error);
    if (deadLetters === undefined || !options.retryEnable) {
      return rejected(new NotAllowedError("reconsumeLater() requires the retryEnable option", errorContext));
    }
    try {
      checkDelay("reconsumeLater", delayMs);
    } catch (error) {
      return rejected(error);
    }
    const send = async (message: Message<T>): Promise<void> => {
      try {
        await deadLetters.sendLater(message, delayMs, properties);
      } catch (cause) {
        consumer.negativeAcknowledge(message);
        throw cause;
      }
      await acknowledge(message);
    };
    return unobserved(untilAborted(signal, () => settleAll(messages.map(send))));
  }
}

/** @param call method name for the error message @throws InvalidConfigurationError for an invalid delay */
export function checkDelay(call: string, delayMs: number): void {
  if (Number.isSafeInteger(delayMs) && delayMs >= 0) return;
  const problem = { option: "delayMs", given: String(delayMs), expected: "a non-negative integer" };
  throw new InvalidConfigurationError(call, [problem]);
}
