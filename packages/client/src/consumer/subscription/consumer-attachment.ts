import type { CommandMessage } from "@pulsewire/protocol";
import type { BrokerUrls, Connection, ConsumerHandler, RequestOptions } from "../../connection/connection.ts";
import type { PulsarError } from "../../errors.ts";
import { redirectTo } from "../../session/redirect.ts";
import type { AttachAttempt, Attachment, Redirect } from "../../session/session-types.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import { type SubscribeState, toSubscribe } from "./subscribe-command.ts";

export interface ConsumerAttachmentHost {
  /** Called just before each SUBSCRIBE. */
  subscribeState(): SubscribeState;
  /** Awaited as part of attaching, after SUBSCRIBE succeeds and before any permits are granted. */
  onSubscribed(connection: Connection, options: RequestOptions): Promise<void>;
  onReady(connection: Connection): void;
  onDisconnected(error: PulsarError): void;
  onFailed(error: PulsarError): void;
  onMessage(connection: Connection, message: CommandMessage, buffer: Uint8Array, start: number, end: number): void;
  onActiveConsumerChange(isActive: boolean): void;
  onReachedEndOfTopic(): void;
  onClosedByBroker(connection: Connection, redirect: Redirect | undefined): void;
  onConnectionClosed(connection: Connection, error: PulsarError): void;
}

/** Registers a consumer on a connection with SUBSCRIBE, and removes it with CLOSE_CONSUMER. */
export class ConsumerAttachment<T> implements Attachment {
  readonly #options: ResolvedConsumerOptions<T>;
  readonly #consumerId: number;
  readonly #host: ConsumerAttachmentHost;
  #attachedTo: Connection | undefined;

  constructor(options: ResolvedConsumerOptions<T>, consumerId: number, host: ConsumerAttachmentHost) {
    this.#options = options;
    this.#consumerId = consumerId;
    this.#host = host;
  }

  async attach(connection: Connection, attempt: AttachAttempt): Promise<void> {
    const { consumerName } = this.#options;
    const state = this.#host.subscribeState();
    this.#attachedTo = connection;
    const link = new ConsumerLink(connection, this.#host);
    connection.attachConsumer(this.#consumerId, link);
    const { timeoutMs, signal } = attempt;
    const context = { timeoutMs, signal, topic: state.topic, consumerName };
    await connection.request("SUBSCRIBE", toSubscribe(this.#options, state, connection.protocolVersion), context);
    link.attached();
    await this.#host.onSubscribed(connection, context);
  }

  async detach(connection: Connection): Promise<void> {
    this.unlink(connection);
    if (!connection.isOpen) return;
    const { topic, consumerName } = this.#options;
    await connection.request("CLOSE_CONSUMER", { consumerId: this.#consumerId }, { topic, consumerName });
  }

  /** Removes the frame handler without notifying the broker. */
  unlink(connection: Connection): void {
    if (this.#attachedTo === connection) this.#attachedTo = undefined;
    connection.detachConsumer(this.#consumerId);
  }

  onReady(connection: Connection): void {
    this.#host.onReady(connection);
  }

  onDisconnected(error: PulsarError): void {
    // The consumer may move to another broker, so stop listening on this connection.
    if (this.#attachedTo !== undefined) this.unlink(this.#attachedTo);
    this.#host.onDisconnected(error);
  }

  onFailed(error: PulsarError): void {
    this.#host.onFailed(error);
  }
}

/** Forwards events with their connection, so that the consumer can ignore stale ones. */
class ConsumerLink implements ConsumerHandler {
  readonly #connection: Connection;
  readonly #host: ConsumerAttachmentHost;
  #isAttached = false;
  #migratedTo: BrokerUrls | undefined;

  constructor(connection: Connection, host: ConsumerAttachmentHost) {
    this.#connection = connection;
    this.#host = host;
  }

  /** Called when SUBSCRIBE succeeds. */
  attached(): void {
    this.#isAttached = true;
  }

  onMessage(message: CommandMessage, buffer: Uint8Array, payloadStart: number, payloadEnd: number): void {
    this.#host.onMessage(this.#connection, message, buffer, payloadStart, payloadEnd);
  }

  onActiveConsumerChange(isActive: boolean): void {
    this.#host.onActiveConsumerChange(isActive);
  }

  onReachedEndOfTopic(): void {
    this.#host.onReachedEndOfTopic();
  }

  onTopicMigrated(urls: BrokerUrls): void {
    this.#migratedTo = urls;
    // The broker may never answer a pending SUBSCRIBE. An attached consumer gets a CLOSE_CONSUMER instead.
    if (!this.#isAttached) this.onClosedByBroker(undefined);
  }

  onClosedByBroker(hint: BrokerUrls | undefined): void {
    this.#host.onClosedByBroker(this.#connection, redirectTo(hint, this.#migratedTo));
  }

  onConnectionClosed(error: PulsarError): void {
    this.#host.onConnectionClosed(this.#connection, error);
  }
}
