import { randomUUID } from "node:crypto";
import { promisify } from "node:util";
import { Logger } from "@nestjs/common";
import { ClientProxy, type ReadPacket, type WritePacket } from "@nestjs/microservices";
import { AlreadyClosedError, type MessageId, type PulsarClient } from "@pulsewire/client";
import { connectable, defer, type Observable, Subject } from "rxjs";
import { openConnection } from "../connection.ts";
import { Producers } from "../producers.ts";
import { reasonOf } from "../reason-of.ts";
import { encodePayload } from "../wire/payload.ts";
import { isReserved, PROPERTIES } from "../wire/properties.ts";
import { topicOfPattern } from "../wire/topic-of-pattern.ts";
import {
  type PulsarClientProxyOptions,
  type ResolvedProxyOptions,
  resolveProxyOptions,
} from "./client-proxy-options.ts";
import { toRecord } from "./pulsar-record.ts";
import { type AwaitedRequest, ReplyConsumer } from "./reply-consumer.ts";

// Captured at load time so that fake timers in a user's tests do not affect it.
const nextTurn = promisify(setImmediate);

/** The result of `emit()`, once the broker has stored the event. */
export interface PulsarReceipt {
  readonly topic: string;
  readonly messageId: MessageId;
}

/** An event that could not be published. */
export interface PulsarSendError {
  readonly topic: string;
  readonly error: unknown;
}

interface Open {
  readonly client: PulsarClient;
  readonly isOwned: boolean;
  readonly producers: Producers;
  readonly replies: ReplyConsumer;
  /** Removes the status listeners. */
  readonly unwatch: () => void;
}

/**
 * A Nest client for Apache Pulsar. Register it with
 * `ClientsModule.register([{ name, customClass: PulsarClientProxy, options }])`.
 *
 * `emit()` publishes immediately and emits a {@link PulsarReceipt} once the event is stored. `send()` publishes a
 * request on subscription and emits the replies. Closing fails pending requests with AlreadyClosedError. The next call
 * reopens the proxy, unless it was given a `PulsarClient` that is now closed.
 */
export class PulsarClientProxy extends ClientProxy {
  readonly #options: ResolvedProxyOptions;
  readonly #logger: Logger = new Logger(PulsarClientProxy.name);
  readonly #listeners: Set<(failure: PulsarSendError) => void> = new Set();
  #open: Open | undefined;

  /** @throws InvalidConfigurationError listing every invalid option */
  constructor(options: PulsarClientProxyOptions) {
    super();
    this.#options = resolveProxyOptions(options);
  }

  /** Creates the client, which connects on the first event or request. */
  async connect(): Promise<PulsarClient> {
    return this.#opened().client;
  }

  /** Flushes emitted events, fails pending requests and closes. Idempotent. */
  async close(): Promise<void> {
    // Lets Nest dispatch anything emitted or sent in this tick.
    await nextTurn();
    const open = this.#open;
    this.#open = undefined;
    if (open === undefined) return;
    await open.replies.close();
    await open.producers.close();
    open.unwatch();
    if (open.isOwned) await open.client.close();
    this._status$.next("closed");
  }

  /** Returns the underlying `PulsarClient`. */
  unwrap<T>(): T {
    return this.#opened().client as T;
  }

  /** Listens for failed publishes, whether or not the result of `emit()` is subscribed to. */
  override on(event: "sendError", callback: (failure: PulsarSendError) => void): void {
    if (event === "sendError") this.#listeners.add(callback);
  }

  /** Publishes an event immediately, even without a subscriber. */
  override emit<TResult = PulsarReceipt, TInput = unknown>(pattern: unknown, data: TInput): Observable<TResult> {
    const receipt = super.emit<TResult, TInput>(pattern, data);
    receipt.subscribe({ error: (error: unknown) => this.#onSendError(pattern, error) });
    return receipt;
  }

  /** Publishes events to one topic in order. Emits their receipts once all are stored, or the first error. */
  emitBatch(pattern: unknown, events: readonly unknown[]): Observable<PulsarReceipt[]> {
    const publishOne = async (data: unknown): Promise<PulsarReceipt> => {
      try {
        return await this.dispatchEvent(this.#packetOf(pattern, data));
      } catch (error) {
        this.#onSendError(pattern, error);
        throw error;
      }
    };
    const publish = (): Promise<PulsarReceipt[]> => Promise.all(events.map(publishOne));
    // A hot observable, like emit().
    const receipts = connectable(defer(publish), { connector: () => new Subject(), resetOnDisconnect: false });
    receipts.connect();
    return receipts;
  }

  protected override async dispatchEvent<T = PulsarReceipt>(packet: ReadPacket): Promise<T> {
    const topic = this.#topicOf(packet.pattern);
    const messageId = await this.#publish(this.#opened(), packet, topic, undefined);
    return { topic, messageId } as T;
  }

  /** Errors thrown by listeners are only logged. */
  #onSendError(pattern: unknown, error: unknown): void {
    const topic = this.#nameOf(pattern);
    this.#logger.error(`failed to publish an event to ${topic}: ${reasonOf(error)}`);
    for (const listener of this.#listeners) {
      try {
        listener({ topic, error });
      } catch (error) {
        this.#logger.error(`sendError listener threw: ${reasonOf(error)}`);
      }
    }
  }

  protected override publish(packet: ReadPacket, callback: (packet: WritePacket) => void): () => void {
    const call = new AbortController();
    void this.#request(packet, callback, call.signal);
    return () => call.abort();
  }

  /** Never rejects: the callback gets the error. */
  async #request(packet: ReadPacket, callback: (packet: WritePacket) => void, signal: AbortSignal): Promise<void> {
    const open = this.#opened();
    const { requestTimeoutMs = this.#options.requestTimeoutMs } = toRecord(packet.data).options;
    const { kind, id, replyTo, deadline } = PROPERTIES;
    let request: AwaitedRequest | undefined;
    try {
      const topic = this.#topicOf(packet.pattern);
      await open.replies.open();
      if (signal.aborted) return;
      if (this.#open !== open) throw new AlreadyClosedError("the client is closed", { topic });
      request = open.replies.expect(topic, requestTimeoutMs, callback);
      signal.addEventListener("abort", () => request?.forget(), { once: true });
      await this.#publish(open, packet, topic, {
        [kind]: "req",
        [id]: request.id,
        [replyTo]: open.replies.topic,
        [deadline]: String(Date.now() + requestTimeoutMs),
      });
    } catch (error) {
      request?.forget();
      if (!signal.aborted) callback({ err: error });
    }
  }

  #publish(
    open: Open,
    packet: ReadPacket,
    topic: string,
    own: Readonly<Record<string, string>> | undefined,
  ): Promise<MessageId> {
    const record = toRecord(packet.data);
    const { requestTimeoutMs: _, properties, ...options } = record.options;
    const isEncoded = options.schema !== undefined || this.#options.hasSchema(topic);
    const payload = isEncoded ? { value: record.value, properties: {} } : encodePayload(record.value);
    const message = {
      ...options,
      value: payload.value,
      properties: { ...metadataOf(packet), ...properties, ...payload.properties, ...own },
    };
    return open.producers.use(topic, (producer) => producer.send(message));
  }

  /** Builds the same packet as `emit()`. Nest 11 has no dispatch hook and no `createPacket`. */
  #packetOf(pattern: unknown, data: unknown): ReadPacket {
    return "createPacket" in this ? this.createPacket(pattern, data) : { pattern, data };
  }

  /** @throws TypeError if the pattern does not name a single topic */
  #topicOf(pattern: unknown): string {
    const route: unknown = pattern instanceof RegExp ? undefined : this.normalizePattern(pattern as string);
    if (typeof route !== "string") throw new TypeError(`pattern must name a single topic, got ${String(pattern)}`);
    return topicOfPattern(route, this.#options.namespace);
  }

  #nameOf(pattern: unknown): string {
    try {
      return this.#topicOf(pattern);
    } catch {
      return String(pattern);
    }
  }

  #opened(): Open {
    if (this.#open !== undefined) return this.#open;
    const { namespace, maxProducers, settingsOf, replyTopic = `reply-${randomUUID()}` } = this.#options;
    const { client, isOwned } = openConnection(this.#options.client);
    const producers = new Producers(client, maxProducers, settingsOf);
    const replies = new ReplyConsumer(client, topicOfPattern(replyTopic, namespace));
    const watched = [
      client.on("connected", () => this._status$.next("connected")),
      client.on("disconnected", () => this._status$.next("disconnected")),
    ];
    const unwatch = (): void => {
      for (const off of watched) off();
    };
    this.#open = { client, isOwned, producers, replies, unwatch };
    return this.#open;
  }
}

/** Converts metadata from Nest 12's dispatch hook to message properties. */
function metadataOf(packet: ReadPacket): Record<string, string> | undefined {
  const { metadata } = packet as { readonly metadata?: Readonly<Record<string, unknown>> };
  if (metadata === undefined) return undefined;
  const entries = Object.entries(metadata).filter(([name]) => !isReserved(name));
  return Object.fromEntries(
    entries.map(([name, value]) => [name, typeof value === "string" ? value : `${JSON.stringify(value)}`]),
  );
}
