import {
  type CommandProducerSuccess,
  type Int64,
  type MessageId,
  ProducerAccessMode,
  type SchemaInfo,
  schemaInfoToWire,
  toBigInt,
} from "@pulsewire/protocol";
import { onAbort, untilAborted } from "@pulsewire/protocol/internal";
import { clusterIdOf } from "../connection/cluster-id.ts";
import type { Connection } from "../connection/connection.ts";
import type { SessionStateName } from "../core/client-context.ts";
import { detachTimeoutMsOf } from "../core/close-timeouts.ts";
import { AlreadyClosedError, PulsarError, TimeoutError } from "../errors.ts";
import { type HiddenSendOptions, WHILE_DISCONNECTED } from "../hidden-options/sending.ts";
import { requestSchema } from "../lookup/request-schema.ts";
import { generateProducerName } from "../message-identity.ts";
import type { ProducerMessage, SendOptions } from "../producer-message.ts";
import { registerSchema } from "../schema/register-schema.ts";
import { requestAfterRejection } from "../schema/request-after-rejection.ts";
import type { PayloadCheck } from "../schema/schema-adapter.ts";
import type { SchemaTarget } from "../schema/topic-versions.ts";
import { Session } from "../session/session.ts";
import type { AttachAttempt, Attachment } from "../session/session-types.ts";
import {
  type ProducerQueue,
  type ProducerStatistics,
  ProducerStatisticsRecorder,
} from "../statistics/producer-statistics.ts";
import { MANAGED } from "../topics/layout.ts";
import { addMigrationHint } from "../topics/migration-hint.ts";
import { type TransactionWork, workOf } from "../transaction/transaction-work.ts";
import { hasCode } from "../util/has-code.ts";
import { ConnectionGate } from "./connection-gate.ts";
import type { OutgoingMessage, SendReject, SendResolve } from "./outgoing-message.ts";
import { isSendObserved, observeSend, prepareMessage } from "./prepare-send.ts";
import { SendFrameEncoder } from "./send-frame.ts";
import { SendPipeline } from "./send-pipeline.ts";
import { promiseOf, rejectEarly } from "./send-result.ts";
import type { ClassicTarget, EncodedSend, TargetSettings } from "./send-target.ts";
import { SendTimer } from "./send-timer.ts";
import { TransactionalSends } from "./transactional-sends.ts";

/** Apache Pulsar enforces a rate limit silently, by not reading the connection. */
const CAUSES_WHILE_CONNECTED =
  "the connection is open, so the link or the broker may be slow, or a publish rate limit may be holding up the whole connection";

/**
 * Sends to one topic, partition or segment. It passes messages to its {@link SendPipeline}, and registers with the broker
 * whenever its {@link Session} connects.
 */
export class PartitionProducer<T> implements ClassicTarget, Attachment {
  readonly topic: string;
  readonly recorder: ProducerStatisticsRecorder;
  readonly #settings: TargetSettings<T>;
  readonly #encoder: SendFrameEncoder;
  readonly #pipeline: SendPipeline;
  readonly #session: Session;
  readonly #gate: ConnectionGate;
  /** Created on the first transactional send. */
  #transactionalSends: TransactionalSends | undefined;
  /** Set by `stop()`. Later sends reject with its error. */
  #stopped: { readonly error: unknown } | undefined;
  #hasFailed = false;
  #isKnownToBroker = false;
  /** Assigned to exclusive producers. A stale epoch tells the broker that another producer has taken over. */
  #topicEpoch: Int64 | undefined;
  /** Kept for reconnects, because the topic still accepts it after other producers have added versions. */
  #acceptedSchema: SchemaInfo | undefined;

  /**
   * @param partitionIndex -1 for a non-partitioned topic
   * @param recorder continues the statistics of a producer that this one replaces
   */
  constructor(
    settings: TargetSettings<T>,
    partitionIndex: number,
    recorder: ProducerStatisticsRecorder = settings.recorder ?? new ProducerStatisticsRecorder(settings.context.clock),
  ) {
    const { options, context, codec } = settings;
    this.topic = options.topic;
    this.#settings = settings;
    this.recorder = recorder;
    this.#encoder = new SendFrameEncoder(options, context.nextProducerId(), codec);
    this.#session = new Session({ ...context, kind: "producer", topic: options.topic, attachment: this });
    this.#gate = new ConnectionGate(options.topic, context.clock, () => this.#session.retryNow());
    const sendTimer = new SendTimer(
      context.clock,
      options.sendTimeoutMs,
      () => Math.min(this.#pipeline.oldestMs, this.#transactionalSends?.oldestMs ?? Number.POSITIVE_INFINITY),
      () => this.#onSendTimeout(),
    );
    this.#pipeline = new SendPipeline(
      options,
      context,
      this.#session,
      this.#encoder,
      sendTimer,
      recorder,
      partitionIndex,
      settings.history,
    );
    this.#pipeline.flowControl.onAccepted = settings.onRoom;
    this.#pipeline.flowControl.account = settings.account;
    this.#pipeline.flowControl.leavesMemory = options.tenancy !== undefined;
  }

  /** Messages sent in the meantime are held. Rejects like Session.open. */
  async open(signal?: AbortSignal): Promise<void> {
    try {
      await this.#session.open(signal);
    } catch (error) {
      this.#hasFailed = hasCode(error, "TOPIC_TERMINATED");
      // A start that times out rejects with its last retryable error.
      if (PulsarError.isPulsarError(error) && error.retryable) this.#reportQueueFailure(error);
      void this.stop(error);
      throw error;
    }
  }

  /** @param limit 0 for no limit */
  setMaxPendingMessages(limit: number): void {
    this.#pipeline.flowControl.setMaxPendingMessages(limit);
  }

  get name(): string {
    return this.#encoder.producerName;
  }

  get state(): SessionStateName {
    return this.#session.state;
  }

  get isBlocked(): boolean {
    return this.#pipeline.flowControl.waitingMessages > 0;
  }

  get isStopped(): boolean {
    return this.#stopped !== undefined;
  }

  /** Whether it has failed permanently. A failed `open()` can be tried again, unless the topic is terminated. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  get lastSequenceId(): bigint {
    return toBigInt(this.#pipeline.sequenceIds.lastConfirmed);
  }

  get queue(): ProducerQueue {
    const { pendingMessages, pendingBytes, waitingMessages } = this.#pipeline.flowControl;
    return { pendingMessages, pendingBytes, waitingMessages: waitingMessages + this.#gate.size };
  }

  get isEmpty(): boolean {
    const { pendingMessages, waitingMessages } = this.queue;
    return pendingMessages + waitingMessages === 0 && this.#transactionalSends?.isHolding !== true;
  }

  statistics(): ProducerStatistics {
    return this.recorder.snapshot(this.queue);
  }

  restartStatistics(): void {
    this.recorder.restart();
  }

  send<V>(
    message: ProducerMessage<V>,
    options: SendOptions | undefined,
    resolve: SendResolve,
    reject: SendReject,
  ): void {
    if (isSendObserved(message)) {
      const result = { resolve, reject };
      const observed = observeSend(this, message, result, this.#settings.context);
      this.#send(observed, options, result.resolve, result.reject);
    } else this.#send(message, options, resolve, reject);
  }

  #send<V>(
    message: ProducerMessage<V>,
    options: (SendOptions & HiddenSendOptions) | undefined,
    resolve: SendResolve,
    reject: SendReject,
  ): void {
    let outgoing: OutgoingMessage;
    try {
      if (this.#stopped !== undefined) throw this.#stopped.error;
      options?.signal?.throwIfAborted();
      outgoing = prepareMessage(message, this.#settings.options, this.#settings.context);
    } catch (error) {
      rejectEarly(error, options, reject);
      return;
    }
    outgoing.resolve = resolve;
    outgoing.reject = reject;
    if (options === undefined) this.#pipeline.submit(outgoing);
    else this.#passGate(outgoing, options, undefined);
  }

  sendEncoded({ outgoing, options, sent }: EncodedSend): void {
    if (this.#stopped === undefined) this.#passGate(outgoing, options, sent);
    else outgoing.reject(this.#stopped.error);
  }

  #passGate(outgoing: OutgoingMessage, options: EncodedSend["options"], sent: EncodedSend["sent"]): void {
    const onWait = options[WHILE_DISCONNECTED];
    if (onWait === undefined || !this.#gate.isClosed) this.submit(outgoing, options, sent);
    else this.#gate.wait(outgoing, onWait, () => this.submit(outgoing, options, sent));
  }

  /**
   * Sends an encoded message, whose `resolve` and `reject` must be set. Do not call it after `stop()`.
   *
   * @param sent the result that its transaction waits for, if that is not the result of this attempt
   */
  submit(message: OutgoingMessage, { signal, transaction, copy }: SendOptions, sent?: Promise<MessageId>): void {
    if (copy === false) message.borrowPayload();
    if (transaction === undefined) {
      if (signal !== undefined) this.#rejectOnAbort(message, signal);
      this.#pipeline.submit(message);
      return;
    }
    this.#transactionalSends ??= new TransactionalSends(this.topic, this.#pipeline);
    try {
      const work = workOf(transaction, "send options");
      const result = sent ?? promiseOf(message);
      if (signal !== undefined) this.#rejectOnAbort(message, signal, work);
      this.#transactionalSends.submit(message, result, work);
    } catch (error) {
      message.reject(error);
    }
  }

  onEncryptionChanged(): void {
    this.#pipeline.measureBatches();
  }

  settled(): Promise<void> {
    return new Promise((resolve) => {
      const flush = (): void => this.#pipeline.flush(resolve);
      this.#gate.whenEmpty(() => {
        if (this.#transactionalSends === undefined) flush();
        else this.#transactionalSends.whenDrained(flush);
      });
    });
  }

  stop(error: unknown): Promise<void> {
    this.#stopped ??= { error };
    this.#pipeline.stop(error);
    this.#gate.rejectAll(error);
    this.#transactionalSends?.rejectAll(error);
    return this.#session.close();
  }

  /** Stops a partition or segment that its producer no longer needs. */
  close(): Promise<void> {
    return this.stop(new AlreadyClosedError("the producer is closed", { topic: this.topic, producerName: this.name }));
  }

  #onSendTimeout(): void {
    const message = `timed out after ${this.#settings.options.sendTimeoutMs} ms waiting for a send receipt`;
    const isConnected = this.#session.state === "ready";
    const cause = isConnected ? undefined : this.#settings.context.refusals?.find(this.topic);
    const reason = isConnected ? CAUSES_WHILE_CONNECTED : cause?.message;
    const explained = reason === undefined ? message : `${message}: ${reason}`;
    const error = new TimeoutError(explained, { topic: this.topic, producerName: this.name, cause });
    this.#settings.onQueueFailed(error);
    this.#pipeline.onTimeout(error);
    this.#transactionalSends?.rejectAll(error);
  }

  /** Rejects on abort, even though the message may still be published. */
  #rejectOnAbort(message: OutgoingMessage, signal: AbortSignal, work?: TransactionWork): void {
    const { reject } = message;
    const settled = message.whenSettled();
    // The transaction must not end while the message is on its way, even though its promise has rejected.
    work?.track(settled);
    const forget = onAbort(signal, () => {
      const isCancelled = this.#pipeline.cancelEncoding(message, signal.reason);
      // Later messages would leave a gap in the application's sequence ids, which deduplication makes permanent.
      const isWithdrawn = message.sequenceId === undefined && this.#pipeline.flowControl.withdraw(message);
      if (isWithdrawn || this.#transactionalSends?.withdraw(message)) message.reject(signal.reason);
      else reject(signal.reason, !isCancelled);
    });
    void settled.then(forget);
  }

  // Session hooks

  async attach(connection: Connection, attempt: AttachAttempt): Promise<void> {
    const { topic, name, schema, accessMode, initialSubscriptionName, encryption, properties } = this.#settings.options;
    const { producerId } = this.#encoder;
    const producerName = this.#registeredName;
    // Each attempt has its own name, because the broker may still hold that of an attempt whose response was lost.
    const requestedName = producerName ?? generateProducerName();
    const metadata = Object.entries(properties).map(([key, value]) => ({ key, value }));
    const session = this.#session;
    // A generated name is unique to this producer, so its sequence ids mean the same in every cluster.
    const cluster = name === undefined ? "any" : clusterIdOf(connection, this.#settings.context.clusterEpoch?.());
    // Until the session is ready, a response belongs to a send from an earlier attachment on this connection.
    connection.attachProducer(producerId, {
      ...attempt.link,
      onSendReceipt: (receipt) => {
        if (session.connection === connection) this.#pipeline.onSendReceipt(receipt);
      },
      onSendError: (error) => {
        if (session.connection === connection) this.#pipeline.onSendError(error);
      },
    });
    const register = (info: SchemaInfo | undefined): Promise<CommandProducerSuccess> =>
      connection.request(
        "PRODUCER",
        {
          topic,
          producerId,
          producerName: requestedName,
          encrypted: encryption === undefined ? undefined : true,
          metadata: metadata.length === 0 ? undefined : metadata,
          schema: info === undefined ? undefined : schemaInfoToWire(info),
          epoch: attempt.epoch,
          userProvidedProducerName: name !== undefined,
          producerAccessMode: ProducerAccessMode[accessMode],
          topicEpoch: this.#topicEpoch,
          // Any producer may send in a transaction later. Without the flag, brokers before 3.2 take no snapshot of the
          // transaction buffer and can deliver aborted messages once the topic is reloaded.
          txnEnabled: true,
          initialSubscriptionName,
        },
        { timeoutMs: attempt.timeoutMs, signal: attempt.signal, onQueued: attempt.onQueued, topic, producerName },
      );
    const { logger } = this.#settings.context;
    // After a migration, the service URL leads to the old cluster, which may have been shut down.
    const lookup: SchemaTarget["lookup"] = attempt.isFirst
      ? this.#settings.context.lookup
      : { schema: (_, version) => requestSchema(connection, topic, version, { timeoutMs: attempt.timeoutMs }) };
    const target = { topic, lookup, logger, signal: attempt.signal, accepted: this.#acceptedSchema };
    const declare = async (info: SchemaInfo | undefined, check?: PayloadCheck): Promise<CommandProducerSuccess> => {
      const response = await register(info);
      this.#acceptedSchema = info;
      this.#pipeline.payloadCheck = check;
      return response;
    };
    const success = await registerSchema(schema.info, target, declare).catch(async (error: unknown) => {
      const { findAcceptedSchema } = this.#settings.options;
      if (findAcceptedSchema !== undefined && hasCode(error, "INCOMPATIBLE_SCHEMA")) {
        const accepted = await untilAborted(attempt.signal, () => findAcceptedSchema(topic));
        return requestAfterRejection(() => register(accepted));
      }
      // The client adds the hint to a first attempt's error, and a scalable producer follows the migration.
      const mayBeMigrated = !attempt.isFirst && connection.features.supportsScalableTopics === true;
      if (mayBeMigrated && properties[MANAGED] === undefined)
        await addMigrationHint(error, this.#settings.context, attempt.signal);
      throw error;
    });
    if (!attempt.signal.aborted) this.#onAttached(success, cluster);
  }

  release(connection: Connection): void {
    connection.detachProducer(this.#encoder.producerId);
  }

  detach(connection: Connection): Promise<unknown> {
    const timeoutMs = detachTimeoutMsOf(this.#settings.context);
    const context = { topic: this.topic, producerName: this.#registeredName, timeoutMs };
    return connection.request("CLOSE_PRODUCER", { producerId: this.#encoder.producerId }, context);
  }

  #onAttached(success: CommandProducerSuccess, cluster: string): void {
    this.#encoder.producerName = success.producerName;
    this.#topicEpoch = success.topicEpoch ?? this.#topicEpoch;
    const { schemaVersion } = success;
    this.#encoder.schemaVersion = schemaVersion === undefined || schemaVersion.length === 0 ? undefined : schemaVersion;
    const lastSequenceId = success.lastSequenceId ?? -1;
    if (!this.#isKnownToBroker) {
      const { initialSequenceId } = this.#settings.options;
      this.#pipeline.sequenceIds.areExplicit = initialSequenceId !== undefined;
      this.#pipeline.sequenceIds.startAfter(initialSequenceId ?? lastSequenceId);
    }
    this.#isKnownToBroker = true;
    this.#pipeline.onAttached(lastSequenceId, cluster);
  }

  onReady(connection: Connection): void {
    this.#pipeline.onConnected(connection);
    this.#gate.open();
    this.#settings.onState("ready");
  }

  onDisconnected(error: PulsarError): void {
    this.#pipeline.onDisconnected();
    this.#gate.close();
    this.#settings.onState("reconnecting", error);
  }

  onAttemptFailed(error: PulsarError): void {
    // The producer_exception policy. With producer_request_hold (ProducerBlockedQuotaExceededError) messages keep waiting.
    if (error.serverError !== "ProducerBlockedQuotaExceededException") return;
    this.#reportQueueFailure(error);
    this.#pipeline.failPending(error);
    this.#settings.onQuotaExceeded?.(error);
  }

  /** An empty queue leaves no gap. */
  #reportQueueFailure(error: PulsarError): void {
    if (this.#pipeline.oldestMs < Number.POSITIVE_INFINITY) this.#settings.onQueueFailed(error);
  }

  onFailed(error: PulsarError): void {
    this.#hasFailed = true;
    void this.stop(error);
    this.#settings.onFailed(error);
  }

  /** The name is kept across reconnects, even if it was generated. */
  get #registeredName(): string | undefined {
    return this.#isKnownToBroker ? this.name : this.#settings.options.name;
  }
}
