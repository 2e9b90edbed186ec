import {
  type CommandProducerSuccess,
  type CommandSendError,
  type CommandSendReceipt,
  type Int64,
  type KeyValue,
  ProducerAccessMode,
  schemaInfoToWire,
} from "@pulsewire/protocol";
import type { BrokerUrls, Connection, ProducerHandler } from "../connection/connection.ts";
import type { PulsarError } from "../errors.ts";
import { redirectTo } from "../session/redirect.ts";
import type { AttachAttempt, Attachment, Redirect } from "../session/session-types.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";

type AttachmentOptions = Omit<ResolvedProducerOptions<unknown>, "messageRouter" | "batcher" | "interceptors">;

export interface AttachmentHost {
  /** Called when PRODUCER succeeds, before the session is ready. */
  onAttached(success: CommandProducerSuccess): void;
  onReady(connection: Connection): void;
  onDisconnected(error: PulsarError): void;
  onQuotaExceeded(error: PulsarError): void;
  onFailed(error: PulsarError): void;
  onSendReceipt(connection: Connection, receipt: CommandSendReceipt): void;
  onSendError(connection: Connection, error: CommandSendError): void;
  onClosedByBroker(connection: Connection, redirect: Redirect | undefined): void;
  onConnectionClosed(connection: Connection, error: PulsarError): void;
}

/**
 * Registers a producer on a connection with PRODUCER, and removes it with CLOSE_PRODUCER. Keeps the name and topic
 * epoch across reconnects.
 */
export class ProducerAttachment implements Attachment {
  readonly #options: AttachmentOptions;
  readonly #producerId: number;
  readonly #host: AttachmentHost;
  readonly #properties: readonly KeyValue[] | undefined;
  #producerName: string | undefined;
  /** Assigned to exclusive producers. A stale epoch tells the broker that another producer has taken over. */
  #topicEpoch: Int64 | undefined;
  #attachedTo: Connection | undefined;

  constructor(options: AttachmentOptions, producerId: number, host: AttachmentHost) {
    this.#options = options;
    this.#producerId = producerId;
    this.#host = host;
    this.#producerName = options.name;
    const properties = Object.entries(options.properties).map(([key, value]) => ({ key, value }));
    this.#properties = properties.length === 0 ? undefined : properties;
  }

  async attach(connection: Connection, attempt: AttachAttempt): Promise<void> {
    const { topic, name, schema, accessMode, initialSubscriptionName, encryption } = this.#options;
    const producerId = this.#producerId;
    this.#attachedTo = connection;
    const link = new ProducerLink(connection, this.#host);
    connection.attachProducer(producerId, link);
    const success = await connection.request(
      "PRODUCER",
      {
        topic,
        producerId,
        producerName: this.#producerName,
        encrypted: encryption === undefined ? undefined : true,
        metadata: this.#properties,
        schema: schema.info === undefined ? undefined : schemaInfoToWire(schema.info),
        epoch: attempt.epoch,
        userProvidedProducerName: name !== undefined,
        producerAccessMode: ProducerAccessMode[accessMode],
        topicEpoch: this.#topicEpoch,
        // Any producer may send in a transaction later. Without the flag, brokers before 3.2 take no snapshot of the
        // transaction buffer and can deliver aborted messages once the topic is reloaded.
        txnEnabled: true,
        initialSubscriptionName,
      },
      {
        timeoutMs: attempt.timeoutMs,
        signal: attempt.signal,
        onQueued: attempt.onQueued,
        topic,
        producerName: this.#producerName,
      },
    );
    link.attached();
    if (attempt.signal.aborted) return;
    this.#producerName = success.producerName;
    this.#topicEpoch = success.topicEpoch ?? this.#topicEpoch;
    this.#host.onAttached(success);
  }

  async detach(connection: Connection): Promise<void> {
    this.#unlink(connection);
    if (!connection.isOpen) return;
    const { topic } = this.#options;
    const context = { topic, producerName: this.#producerName };
    await connection.request("CLOSE_PRODUCER", { producerId: this.#producerId }, context);
  }

  onReady(connection: Connection): void {
    this.#host.onReady(connection);
  }

  onDisconnected(error: PulsarError): void {
    // The producer may move to another broker, so stop listening on this connection.
    if (this.#attachedTo !== undefined) this.#unlink(this.#attachedTo);
    this.#host.onDisconnected(error);
  }

  onAttemptFailed(error: PulsarError): void {
    // The producer_exception policy. With producer_request_hold (ProducerBlockedQuotaExceededError) messages keep waiting.
    if (error.serverError === "ProducerBlockedQuotaExceededException") this.#host.onQuotaExceeded(error);
  }

  onFailed(error: PulsarError): void {
    this.#host.onFailed(error);
  }

  #unlink(connection: Connection): void {
    if (this.#attachedTo === connection) this.#attachedTo = undefined;
    connection.detachProducer(this.#producerId);
  }
}

/** Forwards events with their connection, so that the producer can ignore stale ones. */
class ProducerLink implements ProducerHandler {
  readonly #connection: Connection;
  readonly #host: AttachmentHost;
  #isAttached = false;
  #migratedTo: BrokerUrls | undefined;

  constructor(connection: Connection, host: AttachmentHost) {
    this.#connection = connection;
    this.#host = host;
  }

  /** Called when PRODUCER succeeds. */
  attached(): void {
    this.#isAttached = true;
  }

  onSendReceipt(receipt: CommandSendReceipt): void {
    this.#host.onSendReceipt(this.#connection, receipt);
  }

  onSendError(error: CommandSendError): void {
    this.#host.onSendError(this.#connection, error);
  }

  onTopicMigrated(urls: BrokerUrls): void {
    this.#migratedTo = urls;
    // The broker may never answer a pending PRODUCER. An attached producer gets a CLOSE_PRODUCER instead.
    if (!this.#isAttached) this.onClosedByBroker(undefined);
  }

  onClosedByBroker(hint: BrokerUrls | undefined): void {
    this.#host.onClosedByBroker(this.#connection, redirectTo(hint, this.#migratedTo));
  }

  onConnectionClosed(error: PulsarError): void {
    this.#host.onConnectionClosed(this.#connection, error);
  }
}
