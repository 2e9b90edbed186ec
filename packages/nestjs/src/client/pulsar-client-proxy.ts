import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { ClientProxy, type ReadPacket, type WritePacket } from "@nestjs/microservices";
import { type MessageId, type PulsarClient, PulsarError, TimeoutError } from "@pulsewire/client";
import {
  type Destination,
  type EmittedEvent,
  encodeInput,
  encodeUntyped,
  inRootContext,
  isReserved,
  type MarkedMessage,
  missingReplyOf,
  OperatorLog,
  RequestSender,
  ROUTED,
  refusalOf,
  routeRequest,
} from "@pulsewire/client/internal";
import {
  type AnyDefinition,
  formatValue,
  isDefinition,
  isFamily,
  isIssuerOutage,
  partsOf,
  queueMicrotask,
  TOKEN_RETRY_MS,
  topicNameOf,
} from "@pulsewire/protocol/internal";
import type { RequestDefinition, TopicDefinition } from "@pulsewire/protocol/topics";
import { connectable, defer, firstValueFrom, lastValueFrom, Observable, Subject, throwError } from "rxjs";
import { isFromModule, openConnection } from "../connection.ts";
import { addEvent, releasedOnSubscribe } from "../context/handler-events.ts";
import { joinTransaction, publishEvent } from "../context/handler-transaction.ts";
import { checkDefinition } from "../definitions.ts";
import { HEALTH, type HealthSource } from "../health-source.ts";
import { loggerOf } from "../logger.ts";
import { Advice, requireEvent } from "../migration/advice.ts";
import { JsonStringWarning } from "../migration/json-strings.ts";
import { senderPatternAdvice } from "../migration/patterns.ts";
import { innerValueOf, recordAdvice } from "../migration/records.ts";
import { requireNestMember, requireNestMembers } from "../nest-version.ts";
import { announce, announceRequest } from "../outgoing.ts";
import { PulsarRecord, type PulsarRecordOptions, refuseBareFields, toRecord, withOwnBytes } from "../pulsar-record.ts";
import { topicOfPattern } from "../wire/topic-of-pattern.ts";
import {
  type PulsarClientProxyOptions,
  type ResolvedProxyOptions,
  replyTopicOf,
  resolveProxyOptions,
} from "./client-proxy-options.ts";
import { DeclaringClient } from "./client-topics.ts";
import { EventBursts } from "./event-bursts.ts";
import { EventPublisher } from "./event-publisher.ts";
import { FLUSH } from "./flush-events.ts";

// Captured at load time so that fake timers in a user's tests do not affect it.
const nextTurn = promisify(setImmediate);

/** Marks the records of `streamFrom()` and `requestFrom()` on their way through Nest's `send()`. */
const wanted: WeakMap<PulsarRecordOptions, "stream" | "last reply"> = new WeakMap();

/** The result of `emit()`, once the broker has stored the event. */
export interface PulsarReceipt {
  /** For a family, the tenant's topic. */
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
  readonly declaring: DeclaringClient | undefined;
  readonly sender: RequestSender;
  readonly events: EventPublisher;
  readonly log: OperatorLog;
  /** Removes the listeners from the client. */
  readonly unwatch: () => void;
}

/**
 * Publishes events and sends requests. `PulsarModule.forRoot()` provides one, so inject it by this class.
 *
 * `publishTo()`, `requestFrom()` and `streamFrom()` take their types from a definition, and call Nest's methods.
 *
 * `emit()` publishes immediately and emits a {@link PulsarReceipt} once the event is stored. `send()` publishes a
 * request on subscription and emits the replies, in the subscriber's async context. Messages to one topic are published
 * in that order. Closing fails pending requests with AlreadyClosedError. The next call reopens the proxy, unless it was
 * given a `PulsarClient` that is now closed.
 *
 * A value is encoded once the proxy is connected, so don't change it until the call has ended.
 *
 * It logs an invalid value only in `emitBatch()`, or in an `emit()` that has no subscriber.
 */
export class PulsarClientProxy extends ClientProxy {
  readonly #options: ResolvedProxyOptions;
  readonly #logger = loggerOf("PulsarClientProxy");
  readonly #advice: Advice = new Advice(this.#logger);
  readonly #jsonStrings: JsonStringWarning = new JsonStringWarning(this.#logger);
  readonly #listeners: Set<(failure: PulsarSendError) => void> = new Set();
  readonly #bursts: EventBursts = new EventBursts((topic, error) => this.#onSendError(topic, error));
  /** Replaced when the proxy reopens, because a closed log no longer limits repeats. */
  #log: OperatorLog = new OperatorLog("the proxy", this.#logger);
  #open: Open | undefined;
  #closing: Promise<void> | undefined;
  #isDispatching = false;
  #isUsed = false;
  /** Set while `requestFrom()` calls `streamFrom()`, which a subclass may override. */
  #wantsOneReply = false;
  /** Set while `emitBatch()` encodes its events. Resolves when it is their turn to be published. */
  #batchTurn: Promise<unknown> | undefined;

  /** @throws InvalidConfigurationError listing every invalid option */
  constructor(options: PulsarClientProxyOptions<string | AnyDefinition>) {
    super();
    requireNestMember(this, "status");
    if ("setOnDispatchHook" in ClientProxy.prototype) requireNestMembers("ClientProxy", this, ["createPacket"]);
    this.#options = resolveProxyOptions(options);
    // The module's client has a check of its own, which must not include the module's other connections.
    const isProvided = isFromModule(options);
    const hasChecks = !isProvided || this.#options.routes.length > 0 || this.#options.replyTopic !== undefined;
    const health: HealthSource = {
      startChecks: () => void (hasChecks && this.#startChecks()),
      client: () => (isProvided ? undefined : this.#open?.client),
      problems: async (timeoutMs) => this.#open?.sender.check(timeoutMs) ?? [],
    };
    Object.defineProperty(this, HEALTH, { value: health });
    Object.defineProperty(this, FLUSH, { value: () => nextTurn().then(() => this.#open?.events.flush()) });
    // Code for Nest's Kafka client calls this at the start, but replies need no setup here.
    if (!("subscribeToResponseOf" in this)) Object.assign(this, { subscribeToResponseOf: () => {} });
    // Nest calls this hook on providers. It is not a declared method, which would conflict with a subclass's own.
    if (this.#options.eagerConnect && !("onModuleInit" in this)) {
      Object.assign(this, { onModuleInit: () => this.connect() });
    }
    const hasNeeds = this.#options.routes.length > 0 || this.#options.replyTopic !== undefined;
    if (hasNeeds && !("onApplicationBootstrap" in this)) {
      Object.assign(this, { onApplicationBootstrap: () => void this.#opened() });
    }
    // An application may only close a proxy that it has used. The connection for `replyTopic` or for a readiness probe
    // would then keep the process alive. The module closes its own proxy.
    const onApplicationShutdown = (): Promise<void> | undefined =>
      this.#isUsed || this.#open === undefined ? undefined : this.close();
    if (!isProvided && !("onApplicationShutdown" in this)) Object.assign(this, { onApplicationShutdown });
  }

  /** A proxy that the application has closed stays closed. */
  #startChecks(): void {
    if (this.#closing === undefined) this.#opened().sender.startChecks();
  }

  /** Creates the client. With `eagerConnect`, also waits for the broker, and rejects if it is unreachable. */
  async connect(): Promise<PulsarClient> {
    this.#isUsed = true;
    const { client, declaring } = this.#opened();
    // Nest also calls this before each event and request. Waiting there would delay their timeouts and let close()
    // overtake them.
    if (!this.#options.eagerConnect || this.#isDispatching) return client;
    const endMs = performance.now() + this.#options.requestTimeoutMs;
    const check = () =>
      client.checkHealth({ topics: [], timeoutMs: Math.max(1, Math.ceil(endMs - performance.now())) });
    let { service } = await check();
    while (isIssuerOutage(service.error) && performance.now() + 2 * TOKEN_RETRY_MS < endMs) {
      await sleep(TOKEN_RETRY_MS);
      ({ service } = await check());
    }
    if (service.error?.code === "TIMEOUT") {
      const message = `timed out after ${Math.round(service.latencyMs)} ms connecting to the broker; check client.serviceUrl`;
      throw new TimeoutError(message, { cause: service.error });
    }
    if (service.error !== undefined) throw service.error;
    await declaring?.declared();
    this._status$.next("connected");
    return client;
  }

  /**
   * Flushes emitted events, fails pending requests and closes. Idempotent. For a call that has not yet connected, it
   * waits up to the client's `operationTimeoutMs`.
   */
  async close(): Promise<void> {
    // Lets Nest dispatch anything emitted or sent in this tick.
    await nextTurn();
    const open = this.#open;
    this.#open = undefined;
    // A repeated call must also wait, or the process could exit with events pending.
    const closing = Promise.all([this.#closing, open && this.#close(open)]);
    this.#closing = closing.then(
      () => {},
      () => {},
    );
    await closing;
  }

  async #close(open: Open): Promise<void> {
    await open.sender.close(open.events.flush());
    open.declaring?.close();
    open.unwatch();
    open.log.close();
    if (open.isOwned) await open.client.close();
    this._status$.next("closed");
  }

  /** Returns the underlying `PulsarClient`. */
  unwrap<T>(): T {
    this.#isUsed = true;
    return this.#opened().client as T;
  }

  /** Listens for failed publishes, whether or not the result of `emit()` is subscribed to. */
  override on(event: "sendError", callback: (failure: PulsarSendError) => void): void {
    requireEvent(event, ["sendError"]);
    this.#listeners.add(callback);
  }

  /**
   * Publishes a definition's event like {@link emit}, and resolves once it is stored. Rejects with
   * SchemaSerializationError if the value is invalid.
   */
  // Not `publish`: that is Nest's protected method for requests, which subclasses override.
  async publishTo<Input>(
    topic: TopicDefinition<unknown, Input>,
    value: NoInfer<Input>,
    options?: Omit<PulsarRecordOptions, "schema" | "requestTimeoutMs">,
  ): Promise<PulsarReceipt> {
    return await lastValueFrom(this.emit(topic, new PulsarRecord(value, options)));
  }

  /**
   * Sends a definition's request, and resolves with its reply, or the last of several. Rejects with the service's error
   * like {@link send}, or with SchemaSerializationError if it finds the value or a reply invalid. If the request has no
   * input, pass undefined. If the handler sends no reply, the call rejects, unless `reply` accepts undefined.
   */
  async requestFrom<Input, Reply>(
    request: RequestDefinition<unknown, Input, Reply>,
    value: NoInfer<Input>,
    options?: Omit<PulsarRecordOptions, "schema" | "sendTimeoutMs">,
  ): Promise<Reply> {
    let replies: Observable<Reply>;
    this.#wantsOneReply = true;
    try {
      replies = this.streamFrom(request, value, options);
    } finally {
      this.#wantsOneReply = false;
    }
    const reply = await lastValueFrom(replies, { defaultValue: undefined });
    return (reply === undefined ? missingReplyOf(request, this.#nameOf(request)) : reply) as Reply;
  }

  /** Like {@link requestFrom}, but sends on subscription and emits every reply. */
  streamFrom<Input, Reply>(
    request: RequestDefinition<unknown, Input, Reply>,
    value: NoInfer<Input>,
    options?: Omit<PulsarRecordOptions, "schema" | "sendTimeoutMs">,
  ): Observable<Reply> {
    const record = new PulsarRecord(value, { ...options });
    wanted.set(record.options, this.#wantsOneReply ? "last reply" : "stream");
    return this.send(request, record);
  }

  /**
   * Prefer {@link publishTo}, which checks the value's type. This is Nest's untyped call, which also takes a topic name.
   * It publishes an event immediately, even without a subscriber. The running event handler's acknowledgement then
   * waits for the event, and fails with it.
   */
  override emit<TResult = PulsarReceipt, TInput = unknown>(pattern: unknown, data: TInput): Observable<TResult>;
  override emit<TResult>(pattern: unknown, data: unknown, extra?: unknown): Observable<TResult> {
    refuseBareFields("emit()", extra);
    const refusal = this.#bursts.add(this.#nameOf(pattern), 1);
    if (refusal !== undefined) return this.#refuse(refusal);
    // Nest's own chain of operators costs more than the publish, so it only gets the calls that it rejects.
    const isMissing = (pattern ?? null) === null || (data ?? null) === null;
    const receipt = new Subject<TResult>();
    const own = withOwnBytes(data);
    const event = addEvent();
    const fail = (error: unknown): void => {
      event?.onFailed(error);
      this.#onSendError(pattern, error, receipt.observed);
      receipt.error(error);
    };
    if (isMissing) super.emit(pattern, data).subscribe({ error: fail });
    else void this.#emit(pattern, own, receipt, fail, event);
    return this.#resultOf(receipt, event);
  }

  async #emit<T>(
    pattern: unknown,
    data: unknown,
    receipt: Subject<T>,
    fail: (error: unknown) => void,
    event: EmittedEvent | undefined,
  ): Promise<void> {
    try {
      await this.#connectToDispatch();
      receipt.next(await this.dispatchEvent<T>(this.#packetOf(pattern, data)));
      receipt.complete();
      event?.onStored();
    } catch (error) {
      fail(error);
    }
  }

  /** The result fails on subscription, so that it holds no subscriber for the rest of the burst. */
  #refuse(error: PulsarError): Observable<never> {
    const event = addEvent();
    // Deferred, because the caller may still take over the event by subscribing.
    if (event !== undefined) queueMicrotask(() => event.onFailed(error));
    const failure = throwError(() => error);
    return this.#resultOf(failure, event);
  }

  /** A transaction waits for its own events, and a skip discards them. */
  #resultOf<T>(receipts: Observable<T>, event: EmittedEvent | undefined): Observable<T> {
    if (joinTransaction(this, receipts)) event?.release();
    return releasedOnSubscribe(receipts, event);
  }

  /** Takes as many microtasks as the same step of Nest's `send()`, which keeps the call order. */
  async #connectToDispatch(): Promise<unknown> {
    this.#isDispatching = true;
    try {
      return this.connect();
    } finally {
      this.#isDispatching = false;
    }
  }

  /**
   * Prefer {@link requestFrom} or {@link streamFrom}, which check the types. This is Nest's untyped call, which also
   * takes a topic name. It publishes a request on subscription and emits its replies. `requestTimeoutMs` starts then.
   */
  // biome-ignore lint/suspicious/noExplicitAny: the defaults of Nest's own signature.
  override send<TResult = any, TInput = any>(pattern: unknown, data: TInput): Observable<TResult>;
  override send<TResult>(pattern: unknown, data: unknown, extra?: unknown): Observable<TResult> {
    refuseBareFields("send()", extra);
    // Nest refuses undefined, but a definition may have no input.
    const given = data === undefined && isDefinition(pattern) ? new PulsarRecord(data) : withOwnBytes(data);
    const replies = super.send<TResult>(pattern, given);
    if (!this.#options.eagerConnect) return replies;
    return new Observable((subscriber) => {
      this.#isDispatching = true;
      const subscription = replies.subscribe(subscriber);
      this.#isDispatching = false;
      return subscription;
    });
  }

  /**
   * Publishes events to one topic, or to each one's tenant, in order. Emits their receipts once all are stored, or the first error. A batch that
   * exceeds the producer's queue may take longer than `sendTimeoutMs`, as long as the broker keeps storing its events.
   */
  emitBatch(pattern: unknown, events: readonly unknown[]): Observable<PulsarReceipt[]>;
  emitBatch(pattern: unknown, events: readonly unknown[], extra?: unknown): Observable<PulsarReceipt[]> {
    refuseBareFields("emitBatch()", extra);
    const refusal = events?.length > 0 ? this.#bursts.add(this.#nameOf(pattern), events.length) : undefined;
    if (refusal !== undefined) return this.#refuse(refusal);
    const fail = (error: unknown): never => {
      this.#onSendError(pattern, error);
      throw error;
    };
    const dispatch = async (data: unknown): Promise<PulsarReceipt> =>
      this.dispatchEvent(this.#packetOf(pattern, withOwnBytes(data)));
    const publish = (): Promise<PulsarReceipt[]> => {
      if ("messages" in Object(events)) {
        const remedy = "pass an array of values, or of new PulsarRecord(value, { key, properties })";
        return Promise.reject(new TypeError(`emitBatch() does not take Kafka's { messages }; ${remedy}`)).catch(fail);
      }
      if (events.length === 0) return Promise.resolve([]);
      // Nest dispatches earlier events and requests after this same step, so waiting for it keeps the call order.
      const turn = firstValueFrom(defer(() => this.#connectToDispatch()));
      // Avoids an unhandled rejection if no event can be encoded.
      turn.catch(() => {});
      this.#batchTurn = turn;
      // A subclass that overrides dispatchEvent() must see every event.
      const receipts =
        this.dispatchEvent === PulsarClientProxy.prototype.dispatchEvent
          ? this.#dispatchEvents(pattern, events)
          : Promise.all(events.map((data) => dispatch(data).catch(fail)));
      this.#batchTurn = undefined;
      return receipts;
    };
    // A hot observable, like emit().
    const receipts = connectable(defer(publish), { connector: () => new Subject(), resetOnDisconnect: false });
    const event = addEvent();
    if (event) receipts.subscribe({ error: (error) => event.onFailed(error), complete: () => event.onStored() });
    receipts.connect();
    return this.#resultOf(receipts, event);
  }

  protected override async dispatchEvent<T = PulsarReceipt>(packet: ReadPacket): Promise<T> {
    const to = this.#destinationOf(packet.pattern, "topic");
    const { topic } = to;
    announce(topic, false);
    const message = this.#messageOf(packet, to, undefined);
    // Every event and request waits here for one microtask, or it would overtake a batch whose turn has just come.
    await this.#batchTurn;
    const { client, events } = this.#opened();
    const { sendTimeoutMs } = toRecord(packet.data).options;
    const messageId = await publishEvent(client, (transaction) =>
      events.publish(to, message, transaction, sendTimeoutMs),
    );
    return { topic: message[ROUTED]?.topic ?? topic, messageId } as T;
  }

  /** Like {@link dispatchEvent} for each event, with one call to the producer. Reports each failed event. */
  async #dispatchEvents(pattern: unknown, events: readonly unknown[]): Promise<PulsarReceipt[]> {
    const invalid: unknown[] = [];
    let to: Destination | undefined;
    let timeoutMs: number | undefined;
    const messages = events.flatMap((data) => {
      try {
        const packet = this.#packetOf(pattern, withOwnBytes(data));
        to ??= this.#destinationOf(packet.pattern, "topic");
        announce(to.topic, false);
        const { sendTimeoutMs } = toRecord(data).options;
        if (sendTimeoutMs !== undefined) timeoutMs = Math.min(sendTimeoutMs, timeoutMs ?? sendTimeoutMs);
        return this.#messageOf(packet, to, undefined);
      } catch (error) {
        invalid.push(error);
        return [];
      }
    });
    const publishing =
      to && messages.length > 0 ? this.#publishEvents(pattern, to, messages, timeoutMs) : Promise.resolve([]);
    if (invalid.length === 0) return publishing;
    // An invalid event fails the call at once. The others are still published, and report their own errors.
    publishing.catch(() => {});
    // As with emit(), listeners are not called before the call returns.
    await Promise.resolve();
    for (const error of invalid) this.#onSendError(pattern, error);
    throw invalid[0];
  }

  async #publishEvents(
    pattern: unknown,
    to: Destination,
    messages: readonly MarkedMessage[],
    timeoutMs: number | undefined,
  ): Promise<PulsarReceipt[]> {
    let results: readonly PromiseSettledResult<MessageId>[];
    try {
      await this.#batchTurn;
      const { client, events } = this.#opened();
      results = await publishEvent(client, (transaction) => events.publishMany(to, messages, transaction, timeoutMs));
    } catch (reason) {
      results = messages.map(() => ({ status: "rejected", reason }));
    }
    for (const result of results) if (result.status === "rejected") this.#onSendError(pattern, result.reason);
    return results.map((result, index) => {
      if (result.status === "rejected") throw result.reason;
      return { topic: messages[index]?.[ROUTED]?.topic ?? to.topic, messageId: result.value };
    });
  }

  /**
   * Errors thrown by listeners are only logged.
   *
   * @param isObserved whether the caller gets the error. An invalid value is then left to the caller.
   */
  #onSendError(pattern: unknown, error: unknown, isObserved = false): void {
    const topic = this.#nameOf(pattern);
    const what = `failed to publish an event to ${topic}`;
    const isLeftToCaller = isObserved && PulsarError.isPulsarError(error) && error.code === "SCHEMA_SERIALIZATION";
    if (!isLeftToCaller && !this.#log.refusal(what, refusalOf(error))) {
      this.#log.failure("failed event", "PULSEWIRE_SEND_FAILED", what, error);
    }
    for (const listener of this.#listeners) {
      try {
        listener({ topic, error });
      } catch (error) {
        this.#log.callbackFailure("sendError listener", error);
      }
    }
  }

  protected override publish(packet: ReadPacket, callback: (packet: WritePacket) => void): () => void {
    const { sender } = this.#opened();
    const { options } = toRecord(packet.data);
    const { requestTimeoutMs = this.#options.requestTimeoutMs } = options;
    const to = routeRequest(this.#destinationOf(packet.pattern, "request"), this.#options.storeRequests);
    const request = sender.expect(to, requestTimeoutMs, callback);
    request.wants = wanted.get(options);
    const waits: Promise<unknown>[] = [];
    const end = announceRequest(request, sender.replyTopicOf(to), this, waits);
    // The turn keeps the call order, as in dispatchEvent().
    const turn = waits.length === 0 ? this.#batchTurn : Promise.all([this.#batchTurn, ...waits]);
    void sender.publish(to, request, (own) => this.#messageOf(packet, to, own), turn);
    return () => {
      sender.cancel(request);
      end();
    };
  }

  #messageOf(packet: ReadPacket, to: Destination, own: Readonly<Record<string, string>> | undefined): MarkedMessage {
    const record = toRecord(packet.data);
    const { requestTimeoutMs: _, sendTimeoutMs: _send, properties, ...options } = record.options;
    const isEncoded = to.definition !== undefined || options.schema !== undefined || this.#options.hasSchema(to.topic);
    // A schema says what the value is, and rejects a wrapper.
    if (!isEncoded) {
      this.#advice.warn(to.topic, recordAdvice(packet.data));
      this.#jsonStrings.check(to.topic, innerValueOf(packet.data));
    }
    const parts = own && partsOf(to.definition);
    const { value } = record;
    const payload = parts ? encodeInput(value, parts) : isEncoded ? { value, properties: {} } : encodeUntyped(value);
    return {
      ...options,
      value: payload.value,
      properties: { ...metadataOf(packet), ...properties, ...payload.properties, ...own },
      ...(isFamily(to.definition) && { [ROUTED]: { topic: to.topic } }),
    };
  }

  /** Builds the same packet as `emit()`. Nest 11 has no dispatch hook and no `createPacket`. */
  #packetOf(pattern: unknown, data: unknown): ReadPacket {
    return "createPacket" in this ? this.createPacket(pattern, data) : { pattern, data };
  }

  /** @throws InvalidConfigurationError if the pattern is a definition that cannot be used here */
  #destinationOf(pattern: unknown, kind: AnyDefinition["kind"]): Destination {
    const topic = this.#topicOf(pattern);
    this.#advice.warn(topic, senderPatternAdvice(topic));
    if (!isDefinition(pattern)) return { topic };
    checkDefinition(pattern, topic, kind);
    return { topic, definition: pattern };
  }

  /** @throws TypeError if the pattern does not name a single topic */
  #topicOf(pattern: unknown): string {
    if (Array.isArray(pattern))
      throw new TypeError("pattern must name a single topic, got an array; send to each topic separately");
    const route: unknown =
      pattern instanceof RegExp ? undefined : this.normalizePattern(topicNameOf(pattern) as string);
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
    // The connection outlives the call that first needs it.
    this.#open ??= inRootContext(() => this.#openNow());
    return this.#open;
  }

  #openNow(): Open {
    const options = this.#options;
    const { client, isOwned } = openConnection(options.client);
    const declaring =
      options.declareTopics && new DeclaringClient(client, options.declareTopics, options, this.#logger);
    if (this.#closing !== undefined) this.#log = new OperatorLog("the proxy", this.#logger);
    const log = this.#log;
    const sender = new RequestSender({
      ...options,
      client,
      kind: "proxy",
      attacher: declaring?.attacher,
      replyTopic: replyTopicOf(options),
      log,
      warn: (text) => this.#logger.warn(text),
    });
    const events = new EventPublisher(sender.producers, options.settingsOf);
    const watched = [
      client.on("connected", () => this._status$.next("connected")),
      client.on("disconnected", () => this._status$.next("disconnected")),
    ];
    const unwatch = (): void => {
      for (const off of watched) off();
    };
    return { client, isOwned, declaring, sender, events, log, unwatch };
  }
}

/** Converts metadata from Nest 12's dispatch hook to message properties. */
function metadataOf(packet: ReadPacket): Record<string, string> | undefined {
  const { metadata } = packet as { readonly metadata?: Readonly<Record<string, string | number | bigint | object>> };
  if (metadata === undefined) return undefined;
  const entries = Object.entries(metadata).filter(([name]) => !isReserved(name));
  return Object.fromEntries(
    entries.map(([name, value]) => [name, typeof value === "object" ? formatValue(value) : String(value)]),
  );
}
