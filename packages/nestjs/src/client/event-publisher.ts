import {
  MemoryBufferIsFullError,
  type MessageId,
  type Producer,
  type ProducerMessage,
  PulsarError,
  type SendManyError,
  type SendOptions,
  TimeoutError,
  type Transaction,
} from "@pulsewire/client";
import { type Destination, type Producers, SEND_COST_BYTES, type SettingsOf } from "@pulsewire/client/internal";
import {
  Deferred,
  SEND_HEAP_IS_FULL,
  SendAccount,
  systemClock,
  untilAborted,
  withDeadline,
} from "@pulsewire/protocol/internal";

type Send<T> = (producer: Producer<unknown>, options: SendOptions | undefined) => Promise<T>;

/** The heap that a call takes beside its send, as measured on 64-bit Node. A deadline doubles it. */
export const CALL_BYTES = 2560;
/** The calls of a burst are all counted before their sends are, so they must leave those a third of the room. */
export const SHARE_OF_FREE = 2;

/** Publishes events in call order and tracks them until they settle. */
export class EventPublisher {
  readonly #producers: Producers;
  readonly #settingsOf: SettingsOf;
  /** By topic, so that a stuck one leaves room for the others. */
  readonly #accounts: Map<string, SendAccount> = new Map();
  /** Shared by refusals in a row. A burst would otherwise fill the heap with stack traces. */
  #refusal: MemoryBufferIsFullError | undefined;
  #pending = 0;
  #idle: Deferred<void> | undefined;

  constructor(producers: Producers, settingsOf: SettingsOf) {
    this.#producers = producers;
    this.#settingsOf = settingsOf;
  }

  /** @param callTimeoutMs fails only this call, whereas the producer's send timeout fails all its pending events */
  publish(
    to: Destination,
    message: ProducerMessage<unknown>,
    transaction?: Transaction,
    callTimeoutMs?: number,
  ): Promise<MessageId> {
    return this.#use(to, 1, transaction, (producer, options) => producer.send(message, options), callTimeoutMs);
  }

  /** Resolves with each message's result. Rejects only if none was sent. */
  publishMany(
    to: Destination,
    messages: readonly ProducerMessage<unknown>[],
    transaction?: Transaction,
    callTimeoutMs?: number,
  ): Promise<readonly PromiseSettledResult<MessageId>[]> {
    return this.#use(
      to,
      messages.length,
      transaction,
      (producer, options) => sendAll(producer, messages, options),
      callTimeoutMs,
    );
  }

  async #use<T>(
    to: Destination,
    events: number,
    transaction: Transaction | undefined,
    send: Send<T>,
    callTimeoutMs = 0,
  ): Promise<T> {
    const isConnected = this.#producers.has(to);
    const connectMs = isConnected ? 0 : (this.#settingsOf(to.topic).sendTimeoutMs ?? 0);
    // 0 means no limit.
    const timeoutMs = Math.min(connectMs || callTimeoutMs, callTimeoutMs || connectMs);
    const account = this.#accounts.get(to.topic) ?? new SendAccount();
    // A producer counts the events once it has them, and one awaited call can have any size.
    const waitingEvents = isConnected || account.bytes === 0 ? 0 : events;
    const bytes = (timeoutMs > 0 ? 2 : 1) * CALL_BYTES + waitingEvents * SEND_COST_BYTES.listItem;
    if (!account.admits(bytes, SHARE_OF_FREE)) {
      const { topic } = to;
      if (this.#refusal?.topic !== topic) this.#refusal = new MemoryBufferIsFullError(SEND_HEAP_IS_FULL, { topic });
      throw this.#refusal;
    }
    this.#refusal = undefined;
    if (account.bytes === 0) this.#accounts.set(to.topic, account);
    account.add(bytes);
    this.#pending += 1;
    try {
      if (timeoutMs > 0) return await this.#connectAndSend(to, send, timeoutMs, transaction);
      return await this.#producers.use(to, (producer) => send(producer, transaction && { transaction }));
    } finally {
      account.add(-bytes);
      if (account.bytes === 0) this.#accounts.delete(to.topic);
      this.#pending -= 1;
      if (this.#pending === 0) this.#idle?.resolve();
    }
  }

  /** Resolves once every event has settled. */
  async flush(): Promise<void> {
    if (this.#pending === 0) return;
    this.#producers.flush();
    if (this.#idle?.isSettled !== false) this.#idle = new Deferred();
    await this.#idle.promise;
  }

  /** The producer's own send timeout would not start until the producer exists. */
  #connectAndSend<T>(
    to: Destination,
    send: Send<T>,
    timeoutMs: number,
    transaction: Transaction | undefined,
  ): Promise<T> {
    const { topic } = to;
    let sent: Promise<T> | undefined;
    const onTimeout = (): Error => {
      const outcome = sent === undefined ? "" : "; the event may still be stored";
      return new TimeoutError(`timed out after ${timeoutMs} ms connecting and publishing to ${topic}${outcome}`, {
        topic,
      });
    };
    return withDeadline({ clock: systemClock, timeoutMs, onTimeout }, (signal) =>
      untilAborted(signal, () =>
        this.#producers.use(to, (producer) => {
          sent = send(producer, { signal, transaction });
          return sent;
        }),
      ).catch((error: unknown) => {
        // The signal also ends the send, whose result says which messages were stored by then.
        if (sent === undefined) throw error;
        return sent;
      }),
    );
  }
}

/** On a full queue, `sendMany()` would read such data much later than `send()`, when the caller may have reused it. */
function holdsCallersData({ value, key, orderingKey }: ProducerMessage<unknown>): boolean {
  // Byte values have been copied.
  const isObject = typeof value === "object" && value !== null && !(value instanceof Uint8Array);
  return isObject || key instanceof Uint8Array || orderingKey !== undefined;
}

async function sendAll(
  producer: Producer<unknown>,
  messages: readonly ProducerMessage<unknown>[],
  options: SendOptions | undefined,
): Promise<readonly PromiseSettledResult<MessageId>[]> {
  if (messages.some(holdsCallersData)) {
    return Promise.allSettled(messages.map(async (message) => producer.send(message, options)));
  }
  try {
    return (await producer.sendMany(messages, options)).map((value) => ({ status: "fulfilled", value }));
  } catch (error) {
    if (PulsarError.isPulsarError(error) && error.code === "SEND_MANY") return (error as SendManyError).results;
    throw error;
  }
}
