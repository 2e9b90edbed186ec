import type { ClientContext } from "../../core/client-context.ts";
import {
  InvalidConfigurationError,
  NotAllowedError,
  type PulsarError,
  type PulsarErrorContext,
  TimeoutError,
} from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { ConsumerTotals } from "../../monitoring/statistics/consumer-statistics.ts";
import type { Consumer, ConsumerEvents, ReceiveOptions } from "../consumer.ts";
import type { ConsumerInterception } from "../interception/consumer-interception.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { AsyncQueue } from "../receiver-queue/async-queue.ts";
import { rejected, unobserved } from "../rejected.ts";
import { BatchReceiver } from "./batch-receiver.ts";
import { ListenerLoop } from "./listener-loop.ts";
import { MessageIterator } from "./message-iterator.ts";
import { type DiagnosedReceiver, diagnosedReceive, isReceiveObserved } from "./receiving-diagnostics.ts";

export type MessageQueue<M> = Pick<AsyncQueue<M>, "tryTake" | "take" | "closedWith">;

export interface ReceiverOptions<T> {
  readonly options: ResolvedConsumerOptions<T>;
  readonly context: Pick<ClientContext, "clock" | "operationTimeoutMs">;
  readonly queue: MessageQueue<Message<T>>;
  readonly consumer: Consumer<T>;
  readonly totals: Pick<ConsumerTotals, "receiveFailed">;
  readonly onListenerError: (event: ConsumerEvents["listenerError"]) => void;
  readonly errorContext: PulsarErrorContext;
  readonly interception: ConsumerInterception<T> | undefined;
}

/** Delivers queued messages through `receive()`, `batchReceive()`, an iterator or the listener. */
export class Receiver<T> {
  readonly #options: ReceiverOptions<T>;
  readonly #queue: MessageQueue<Message<T>>;
  readonly #batches: BatchReceiver<T, Message<T>>;
  readonly #listener: ListenerLoop<T, Message<T>> | undefined;
  readonly #createTimeoutError = (timeoutMs: number): PulsarError => {
    this.#options.totals.receiveFailed += 1;
    return new TimeoutError(`timed out after ${timeoutMs} ms waiting for a message`, this.#options.errorContext);
  };

  constructor(given: ReceiverOptions<T>) {
    const { options, context, interception } = given;
    this.#options = given;
    this.#queue = interception?.around(given.queue) ?? given.queue;
    this.#batches = new BatchReceiver(this.#queue, options.batchReceivePolicy, context.clock);
    this.#listener = createListenerLoop(given, this.#queue);
  }

  receive(options: ReceiveOptions = {}): Promise<Message<T>> {
    if (this.#listener !== undefined) return rejected(this.#listenerError());
    if (!isReceiveObserved()) return this.#take(options);
    return diagnosedReceive(
      this.#diagnosed,
      false,
      () => this.#take(options),
      (message) => [message],
    );
  }

  batchReceive({ signal }: { readonly signal?: AbortSignal | undefined } = {}): Promise<Message<T>[]> {
    if (this.#listener !== undefined) return rejected(this.#listenerError());
    if (!isReceiveObserved()) return unobserved(this.#batches.receive(signal));
    return diagnosedReceive(
      this.#diagnosed,
      true,
      () => unobserved(this.#batches.receive(signal)),
      (messages) => messages,
    );
  }

  /** @throws NotAllowedError if a listener is set */
  messages({ signal }: { readonly signal?: AbortSignal | undefined } = {}): AsyncIterableIterator<Message<T>> {
    if (this.#listener !== undefined) throw this.#listenerError();
    return new MessageIterator<T, Message<T>>({ queue: this.#queue, signal, of: this.#diagnosed });
  }

  /** Starts the listener, if any. */
  start(): void {
    this.#listener?.start();
  }

  /** If true, call {@link stop} before closing. */
  get isListening(): boolean {
    return this.#listener !== undefined;
  }

  /** Stops the listener and waits up to the operation timeout for running calls. */
  async stop(): Promise<void> {
    const { clock, operationTimeoutMs } = this.#options.context;
    let onTimeout = (): void => {};
    const timedOut = new Promise<void>((resolve) => {
      onTimeout = resolve;
    });
    const timer = clock.setTimeout(onTimeout, operationTimeoutMs);
    await Promise.race([this.#listener?.stop(), timedOut]);
    clock.clearTimeout(timer);
  }

  #take({ timeoutMs, signal }: ReceiveOptions): Promise<Message<T>> {
    if (timeoutMs !== undefined && (typeof timeoutMs !== "number" || Number.isNaN(timeoutMs))) {
      const problem = { option: "timeoutMs", given: String(timeoutMs), expected: "a number of milliseconds" };
      return rejected(new InvalidConfigurationError("receive options", [problem]));
    }
    return this.#queue.take({ timeoutMs, signal, onTimeout: this.#createTimeoutError });
  }

  get #diagnosed(): DiagnosedReceiver {
    const { consumer, options } = this.#options;
    return { consumer, isDurable: options.subscriptionMode === "Durable" };
  }

  #listenerError(): NotAllowedError {
    return new NotAllowedError("cannot receive from a consumer that has a messageListener", this.#options.errorContext);
  }
}

function createListenerLoop<T>(
  { options, consumer, onListenerError }: ReceiverOptions<T>,
  queue: MessageQueue<Message<T>>,
): ListenerLoop<T, Message<T>> | undefined {
  const { messageListener: listener, listenerConcurrency: concurrency, subscriptionType } = options;
  if (listener === undefined) return undefined;
  const onError = (message: Message<T>, error: unknown): void => {
    consumer.negativeAcknowledge(message);
    onListenerError({ messageId: message.messageId, topic: message.topic, error });
  };
  return new ListenerLoop({ queue, listener, concurrency, subscriptionType, consumer, onError });
}
