import type { CommandSend } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";
import type { ClientConnection } from "../server/client-connection.ts";
import type { JsonObject } from "../storage/storage.ts";
import { producerFenced } from "./broker-exceptions.ts";
import { MessageRate } from "./message-rate.ts";
import type { AccessMode, AttachedProducer, ProducerRequest, Topic } from "./topic.ts";

/** The topic interface used by a producer. */
export interface ProducerHost {
  readonly topic: Topic;
  readonly core: BrokerCore;
  publish(producer: TopicProducer, send: CommandSend, bytes: Buffer): void;
  /** Called once per producer. */
  onClosed(producer: TopicProducer): void;
}

/**
 * - `waiting`: queued for exclusive access
 * - `ready`: can publish
 * - `closing`: closed by the client, with receipts still pending
 * - `closed`: SENDs are dropped during a grace period
 * - `fenced`: replaced by another producer; a SEND closes the connection
 */
type ProducerState = "waiting" | "ready" | "closing" | "closed" | "fenced";

/** The identity, state and counters of a producer on a persistent or non-persistent topic. */
export class TopicProducer implements AttachedProducer {
  readonly connection: ClientConnection;
  readonly producerId: number | bigint;
  readonly producerName: string;
  readonly isEncrypted: boolean;
  readonly epoch: number | bigint;
  readonly accessMode: AccessMode;
  /** A reconnecting producer's previous topic epoch. */
  readonly requestedTopicEpoch: number | undefined;
  readonly schemaVersion: Buffer | undefined;
  readonly rate: MessageRate;
  readonly chunkRate: MessageRate;
  topicEpoch: number | undefined;
  lastSequenceId: number | bigint = -1;
  /** The first message that failed to be stored. Cleared when it is resent. */
  failedSequenceId: number | bigint | undefined;
  readonly #host: ProducerHost;
  readonly #request: ProducerRequest;
  readonly #connectedSinceMs: number;
  #state: ProducerState = "waiting";
  #unanswered = 0;
  #closedAtMs = 0;
  #onClosed: (() => void)[] = [];

  constructor(host: ProducerHost, request: ProducerRequest, producerName: string, schemaVersion: Buffer | undefined) {
    this.#host = host;
    this.#request = request;
    this.connection = request.connection;
    this.producerId = request.producerId;
    this.producerName = producerName;
    this.isEncrypted = request.isEncrypted;
    this.epoch = request.epoch;
    this.accessMode = request.accessMode;
    this.requestedTopicEpoch = request.topicEpoch === undefined ? undefined : Number(request.topicEpoch);
    this.schemaVersion = schemaVersion;
    this.#connectedSinceMs = host.core.clock.now();
    this.rate = new MessageRate(this.#connectedSinceMs);
    this.chunkRate = new MessageRate(this.#connectedSinceMs);
  }

  get topic(): Topic {
    return this.#host.topic;
  }

  get isReady(): boolean {
    return this.#state === "ready" || this.#state === "closing";
  }

  get isClosed(): boolean {
    return this.#state === "closed" || this.#state === "fenced";
  }

  /** Allows the producer to publish. */
  attach(lastSequenceId: number | bigint): void {
    if (this.#state !== "waiting") return;
    this.lastSequenceId = lastSequenceId;
    this.#state = "ready";
  }

  /** Notifies the client that a waiting producer has gained exclusive access. */
  announceReady(): void {
    this.#request.onReady(this.topicEpoch ?? 0);
  }

  publish(send: CommandSend, bytes: Buffer): void {
    switch (this.#state) {
      case "ready":
        this.#unanswered++;
        this.#host.publish(this, send, bytes);
        return;
      case "closed":
        // The client has not seen CLOSE_PRODUCER yet, so tolerate SENDs for a while. It will resend its pending messages.
        if (this.#host.core.clock.now() - this.#closedAtMs <= this.#host.core.config.keepAliveIntervalMs) return;
        this.connection.close(`SEND for closed producer ${this.producerId}`);
        return;
      case "waiting":
      case "closing":
      case "fenced":
        this.connection.close(`SEND for producer ${this.producerId}, which is ${this.#state}`);
        return;
    }
  }

  onRequestRepeated(): void {
    this.failedSequenceId = undefined;
  }

  /** Called when a SEND is answered or dropped. */
  onAnswered(): void {
    this.#unanswered--;
    if (this.#state === "closing" && this.#unanswered === 0) this.#end("closed");
  }

  close(answer?: () => void): void {
    if (this.isClosed) {
      answer?.();
      return;
    }
    if (answer !== undefined) this.#onClosed.push(answer);
    // Wait for pending receipts only if the connection is still open.
    if (this.#unanswered > 0 && this.connection.isOpen) this.#state = "closing";
    else this.#end("closed");
  }

  disconnect(): void {
    if (this.isClosed) return;
    this.connection.send("CLOSE_PRODUCER", { producerId: this.producerId, requestId: -1 });
    this.#end("closed");
  }

  /**
   * Called when another producer takes over the topic. A waiting producer gets an error. An attached one is not
   * notified and finds out on its next SEND.
   */
  fence(): void {
    if (this.isClosed) return;
    const isWaiting = this.#state === "waiting";
    this.#end("fenced");
    if (isWaiting) this.#request.onRefused?.(producerFenced("Fenced out"));
  }

  /** Returns this producer's entry in `publishers` of the topic's stats. */
  stats(): JsonObject {
    return {
      accessMode: this.accessMode,
      msgRateIn: this.rate.messageRate,
      msgThroughputIn: this.rate.byteRate,
      averageMsgSize: this.rate.averageSize,
      chunkedMessageRate: this.chunkRate.messageRate,
      producerId: Number(this.producerId),
      supportsPartialProducer: false,
      producerName: this.producerName,
      address: this.connection.remoteAddress,
      connectedSince: new Date(this.#connectedSinceMs).toISOString(),
      clientVersion: this.connection.clientVersion,
      metadata: { ...this.#request.metadata },
    };
  }

  updateRates(nowMs: number): void {
    this.rate.update(nowMs);
    this.chunkRate.update(nowMs);
  }

  #end(state: "closed" | "fenced"): void {
    this.#state = state;
    this.#closedAtMs = this.#host.core.clock.now();
    this.#host.onClosed(this);
    const answers = this.#onClosed;
    this.#onClosed = [];
    for (const answer of answers) answer();
  }
}
