import {
  type CommandAck,
  type CommandSend,
  type MessageIdData,
  ServerError,
  type TopicName,
} from "@pulsewire/protocol";
import type { ClientConnection } from "../../src/server/client-connection.ts";
import { ServerFailure } from "../../src/server-failure.ts";
import type { ProducerRequest, SubscribeRequest } from "../../src/topic/topic.ts";

/** A topic that stores nothing and attaches clients when the test allows. */
export class FakeTopic {
  readonly name: TopicName;
  readonly producers: FakeProducer[] = [];
  readonly consumers: FakeConsumer[] = [];
  readonly subscriptions = new Map<string, unknown>();
  readonly endedTransactions: string[] = [];
  last: { readonly position: { ledgerId: number; entryId: number }; readonly batchIndex: number } | undefined;
  /** Blocks addProducer and subscribe until it resolves. */
  gate: Promise<void> | undefined;
  isReady = true;
  /** Receipts wait until the test calls `receipt`. */
  holdsReceipts = false;

  constructor(name: TopicName) {
    this.name = name;
  }

  get isPersistent(): boolean {
    return this.name.isPersistent;
  }

  async addProducer(request: ProducerRequest): Promise<FakeProducer> {
    await this.gate;
    const producer = new FakeProducer(this, request);
    this.producers.push(producer);
    return producer;
  }

  async subscribe(request: SubscribeRequest): Promise<FakeConsumer> {
    await this.gate;
    const consumer = new FakeConsumer(request);
    this.consumers.push(consumer);
    return consumer;
  }

  lastMessage(): FakeTopic["last"] {
    return this.last;
  }

  async endTransaction(_txn: unknown, action: string): Promise<void> {
    this.endedTransactions.push(action);
  }
}

export class FakeProducer {
  readonly request: ProducerRequest;
  readonly producerId: number | bigint;
  readonly connection: ClientConnection;
  readonly producerName: string;
  readonly schemaVersion = undefined;
  readonly lastSequenceId = 41;
  readonly published: { readonly send: CommandSend; readonly bytes: Buffer }[] = [];
  isReady: boolean;
  topicEpoch: number | undefined;
  isClosed = false;
  readonly #topic: FakeTopic;
  #answerClose: (() => void) | undefined;

  constructor(topic: FakeTopic, request: ProducerRequest) {
    this.#topic = topic;
    this.request = request;
    this.producerId = request.producerId;
    this.connection = request.connection;
    this.producerName = request.producerName ?? `standalone-0-${topic.producers.length}`;
    this.isReady = topic.isReady;
  }

  publish(send: CommandSend, bytes: Buffer): void {
    this.published.push({ send, bytes: Buffer.from(bytes) });
    if (!this.#topic.holdsReceipts) this.receipt(send.sequenceId);
  }

  onRequestRepeated(): void {}

  receipt(sequenceId: number | bigint): void {
    this.connection.send("SEND_RECEIPT", {
      producerId: this.producerId,
      sequenceId,
      messageId: { ledgerId: 3, entryId: this.published.length - 1 },
    });
  }

  becomeReady(topicEpoch: number): void {
    this.isReady = true;
    this.topicEpoch = topicEpoch;
    this.request.onReady(topicEpoch);
  }

  close(answer?: () => void): void {
    this.isClosed = true;
    if (this.#topic.holdsReceipts) this.#answerClose = answer;
    else answer?.();
  }

  finishClose(): void {
    this.#answerClose?.();
  }

  disconnect(): void {
    this.connection.send("CLOSE_PRODUCER", { producerId: this.producerId, requestId: -1 });
  }
}

export class FakeConsumer {
  readonly request: SubscribeRequest;
  readonly consumerId: number | bigint;
  readonly connection: ClientConnection;
  readonly subscription = { markDeletePosition: { ledgerId: 3, entryId: -1 } };
  readonly calls: string[] = [];
  isClosed = false;

  constructor(request: SubscribeRequest) {
    this.request = request;
    this.consumerId = request.consumerId;
    this.connection = request.connection;
  }

  flow(permits: number): void {
    if (permits === 0) throw new ServerFailure(ServerError.UnknownError, "no permits");
    this.calls.push(`flow ${permits}`);
  }

  async acknowledge(ack: CommandAck): Promise<void> {
    this.calls.push(`ack ${ack.messageId?.map(({ entryId }) => entryId).join()}`);
    if (ack.txnidLeastBits === 99) throw new ServerFailure(ServerError.TransactionConflict, "in conflict");
  }

  redeliver(ids: readonly MessageIdData[], epoch: number | bigint | undefined): void {
    this.calls.push(`redeliver ${ids.length} ${epoch}`);
  }

  async seek(target: MessageIdData | { readonly publishTimeMs: number }): Promise<void> {
    this.calls.push(
      `seek ${"publishTimeMs" in target ? target.publishTimeMs : `${target.ledgerId}:${target.entryId}`}`,
    );
    this.disconnect();
  }

  unsubscribe(force: boolean): void {
    if (!force && this.calls.includes("flow 7")) throw new ServerFailure(ServerError.MetadataError, "others are here");
    this.calls.push(`unsubscribe ${force}`);
  }

  close(): void {
    this.isClosed = true;
  }

  disconnect(): void {
    this.connection.send("CLOSE_CONSUMER", { consumerId: this.consumerId, requestId: -1 });
  }

  consumerStats(requestId: number | bigint): { requestId: number | bigint; availablePermits: number } {
    return { requestId, availablePermits: -9 };
  }
}
