import { AsyncResource } from "node:async_hooks";
import { randomUUID } from "node:crypto";
import type { WritePacket } from "@nestjs/microservices";
import {
  AlreadyClosedError,
  AuthorizationError,
  type Consumer,
  type Message,
  type ProducerMessage,
  type PulsarClient,
  PulsarError,
  type Schema,
  TimeoutError,
  TopicNotFoundError,
} from "@pulsewire/client";
import {
  BusyMap,
  explainFault,
  inRootContext,
  neverCloses,
  type OperatorLog,
  requiredPrefixOf,
  retriedRefusalOf,
  temporarySubscription,
} from "@pulsewire/client/internal";
import { isNonPersistent, now } from "@pulsewire/protocol/internal";
import type { Attacher } from "../connection.ts";
import { refusalOf } from "../refusals.ts";
import { decodeReply, hasNoValue } from "../wire/defined-payload.ts";
import { decodePayload } from "../wire/payload.ts";
import { PROPERTIES } from "../wire/properties.ts";
import type { ReplyTopic } from "./reply-topic.ts";
import { ReplyTopicCheck } from "./reply-topic-check.ts";
import { StreamControl } from "./stream-control.ts";

const MAX_ANSWERED_TOPICS = 1000;
/** Bounds the memory of a stream whose next reply never arrives. */
const MAX_EARLY_REPLIES = 10_000;

export interface PendingRequest {
  readonly id: string;
  readonly topic: string;
  readonly timeoutMs: number;
  readonly deadlineMs: number;
  /** Validates the replies of a definition. */
  readonly schema: Schema<unknown> | undefined;
  /** Runs in the async context of the request. */
  readonly callback: (packet: WritePacket) => void;
  /** Lets the servers in this process explain a timeout. */
  readonly onTimeout: (() => string | undefined)[];
  /** Whether the broker has confirmed the request. */
  isStored: boolean;
  /** Next expected sequence number. A redelivered request produces duplicate replies. */
  next: number;
  /** Replies that overtook the next one on another partition, by sequence number. */
  early: Map<number, Message<unknown>> | undefined;
  timer: NodeJS.Timeout;
  /** Checks the reply topic if the first reply is late, so that the result is known by the timeout. */
  readonly checkTimer: NodeJS.Timeout;
  /** The topics that get heartbeats. A redelivered request can run on several instances. */
  controlTopics: Set<string> | undefined;
}

/** Consumes one client's reply topic and passes each reply to its request. */
export class ReplyConsumer {
  readonly topic: string;
  /** Whether replies can arrive without a call of {@link open}. */
  isOpen = false;
  readonly #attacher: Attacher;
  readonly #client: PulsarClient;
  readonly #replyTopic: ReplyTopic;
  readonly #check: ReplyTopicCheck = new ReplyTopicCheck(() => this.#control.tryProducer(this.topic));
  readonly #pending: BusyMap<string, PendingRequest> = new BusyMap();
  readonly #countByTopic: Map<string, number> = new Map();
  readonly #control: StreamControl;
  readonly #answeredTopics: Set<string> = new Set();
  readonly #closing: AbortController = new AbortController();
  readonly #log: OperatorLog;
  #consumer: Promise<Consumer<Uint8Array>> | undefined;
  /** The refusal that has ended the last subscribe or consumer. */
  #openRefusal: PulsarError | undefined;

  constructor(attacher: Attacher, replyTopic: ReplyTopic, client: PulsarClient, log: OperatorLog) {
    this.#log = log;
    this.#attacher = attacher;
    this.#client = client;
    this.#replyTopic = replyTopic;
    this.#control = new StreamControl(attacher, log);
    this.topic = replyTopic.topic;
  }

  /** Why no reply can arrive, if the broker refuses the reply topic. */
  get problem(): string | undefined {
    const refusal =
      this.#openRefusal ?? this.#topicRefusal(retriedRefusalOf(this.#client, this.topic) ?? this.#check.refusal);
    return refusal && `replies on ${this.topic} are refused: ${explainFault(refusal)}`;
  }

  /** Tries again what the broker has refused. Never rejects. */
  async recheck(): Promise<void> {
    if (this.#openRefusal !== undefined) await this.open().catch(() => {});
    else if (this.#topicRefusal(this.#check.refusal) !== undefined) await this.#checkProducers();
  }

  /** A busy topic may refuse only this caller's test producer, or still hold its consumer from a lost connection. */
  #topicRefusal(error: unknown): PulsarError | undefined {
    const refusal = refusalOf(error);
    return refusal?.code.endsWith("_BUSY") ? undefined : refusal;
  }

  async #checkProducers(): Promise<void> {
    await this.#check.run();
    this.#report(this.#topicRefusal(this.#check.refusal));
  }

  #report(refusal: PulsarError | undefined): void {
    this.#log.refusal(`cannot receive replies on ${this.topic}`, refusal);
  }

  /** Subscribes once. If that fails, rejects and retries on the next call. */
  open(): Promise<unknown> {
    this.#consumer ??= inRootContext(() => this.#open());
    return this.#consumer;
  }

  /** Registers a callback for a request's replies or error, and starts its timeout. */
  expect(
    topic: string,
    timeoutMs: number,
    callback: (packet: WritePacket) => void,
    schema?: Schema<unknown>,
  ): PendingRequest {
    const id = randomUUID();
    const context = new AsyncResource("PulsewireRequest");
    const request: PendingRequest = {
      id,
      topic,
      timeoutMs,
      schema,
      // Must use the same clock as publish times, which services compare it with.
      deadlineMs: now() + timeoutMs,
      callback: (packet) => context.runInAsyncScope(callback, undefined, packet),
      onTimeout: [],
      isStored: false,
      next: 0,
      early: undefined,
      timer: this.#startTimer(id, timeoutMs),
      checkTimer: setTimeout(() => {
        if (request.isStored && request.next === 0) this.#check.repeat();
      }, timeoutMs / 2),
      controlTopics: undefined,
    };
    this.#pending.set(id, request);
    this.#countByTopic.set(topic, this.countPending(topic) + 1);
    return request;
  }

  /** Returns the properties to publish a request with. */
  propertiesOf({ id, deadlineMs, timeoutMs }: PendingRequest): Record<string, string> {
    const properties: Record<string, string> = {
      [PROPERTIES.kind]: "req",
      [PROPERTIES.id]: id,
      [PROPERTIES.replyTo]: this.topic,
      [PROPERTIES.deadline]: String(deadlineMs),
    };
    if (this.#control.canSendHeartbeats) properties[PROPERTIES.timeout] = String(timeoutMs);
    return properties;
  }

  /** Adds the properties that are only known once the consumer is open. */
  complete(message: ProducerMessage<unknown>): ProducerMessage<unknown> {
    if (!this.#check.canPublish) return message;
    return { ...message, properties: { ...message.properties, [PROPERTIES.cancelViaReply]: "1" } };
  }

  countPending(topic: string): number {
    return this.#countByTopic.get(topic) ?? 0;
  }

  isPending(id: string): boolean {
    return this.#pending.has(id);
  }

  /** Stops tracking a request and returns it if it was pending. Later replies are dropped. */
  forget(id: string): PendingRequest | undefined {
    const pending = this.#pending.get(id);
    if (pending === undefined) return undefined;
    clearTimeout(pending.timer);
    clearTimeout(pending.checkTimer);
    this.#pending.delete(id);
    const others = this.countPending(pending.topic) - 1;
    if (others === 0) this.#countByTopic.delete(pending.topic);
    else this.#countByTopic.set(pending.topic, others);
    return pending;
  }

  /** Fails pending requests with AlreadyClosedError and closes the consumer. */
  async close(): Promise<void> {
    for (const { id, topic } of Array.from(this.#pending.values())) {
      this.forget(id)?.callback({ err: new AlreadyClosedError("the client is closed", { topic }) });
    }
    this.#closing.abort();
    await Promise.all([
      this.#consumer?.then(
        (consumer) => consumer.close(),
        () => {},
      ),
      this.#control.close(),
    ]);
  }

  async #open(): Promise<Consumer<Uint8Array>> {
    try {
      const isDurable = await this.#replyTopic.isDurable(this.#closing.signal);
      const consumer = await this.#subscribe(isDurable).catch((error: unknown) => {
        // A cluster that does not create subscriptions automatically still allows non-durable ones.
        if (PulsarError.isPulsarError(error) && error.code === "SUBSCRIPTION_NOT_FOUND") return this.#subscribe(false);
        throw error;
      });
      // The next request resubscribes, e.g. after the topic was deleted.
      consumer.on("stateChange", ({ state, error }) => {
        if (state !== "failed") return;
        this.isOpen = false;
        this.#onEnded(error);
        // The client is unready until a failed listener is closed, and the next one may use another subscription.
        consumer.close().catch(() => {});
      });
      this.#openRefusal = undefined;
      await this.#checkProducers();
      this.isOpen = consumer.state !== "failed";
      return consumer;
    } catch (error) {
      const explained = explainOpenError(error, this.#replyTopic);
      this.#onEnded(explained);
      throw explained;
    }
  }

  #onEnded(error: unknown): void {
    this.#consumer = undefined;
    this.#openRefusal = refusalOf(error);
    this.#report(this.#openRefusal);
  }

  async #subscribe(isDurable: boolean): Promise<Consumer<Uint8Array>> {
    return await this.#attacher.subscribe(
      {
        topic: this.topic,
        ...(isDurable ? { subscription: this.#replyTopic.subscription } : temporarySubscription("replies")),
        subscriptionType: "Exclusive",
        messageListener: neverCloses<Uint8Array>((message, consumer) => {
          this.#onReply(message);
          // The promise lets callers send their next requests between replies. Otherwise a batch of replies would leave no
          // request pending, and the next ones would travel alone.
          return consumer.acknowledge(message);
        }),
      },
      { signal: this.#closing.signal },
    );
  }

  #onReply(message: Message<unknown>): void {
    const { properties } = message;
    const { [PROPERTIES.id]: id = "", [PROPERTIES.sequence]: sequence } = properties;
    const pending = this.#pending.get(id);
    const controlTopic = properties[PROPERTIES.cancelTo];
    if (controlTopic !== undefined && (isNonPersistent(controlTopic) || controlTopic === this.topic)) {
      this.#onControlTopic(controlTopic, id, pending);
    }
    if (pending === undefined) return;
    const isAhead = Number(sequence) > pending.next;
    // Drops duplicates. An error may skip ahead, because it can replace replies that failed to send.
    if (sequence === String(pending.next) || (isAhead && properties[PROPERTIES.error] !== undefined)) {
      let reply: Message<unknown> | undefined = message;
      while (reply !== undefined && this.isPending(id)) {
        this.#deliver(pending, reply);
        reply = pending.early?.get(pending.next);
        pending.early?.delete(pending.next);
      }
    } else if (isAhead) {
      // Services of older releases spread a stream over the partitions.
      pending.early ??= new Map();
      if (pending.early.size < MAX_EARLY_REPLIES) pending.early.set(Number(sequence), message);
    }
  }

  #deliver(pending: PendingRequest, message: Message<unknown>): void {
    const { id, topic, schema } = pending;
    const { properties } = message;
    const isError = properties[PROPERTIES.error] !== undefined;
    if (this.#answeredTopics.size > MAX_ANSWERED_TOPICS) this.#answeredTopics.clear();
    this.#answeredTopics.add(topic);
    pending.next += 1;
    const isLast = properties[PROPERTIES.end] !== undefined;
    clearTimeout(pending.timer);
    if (isLast) this.forget(id);
    else pending.timer = this.#startTimer(id, pending.timeoutMs);
    let response: unknown;
    try {
      // A last message without a value only ends the stream.
      const isValue = !isError && !(isLast && hasNoValue(message));
      response = schema !== undefined && isValue ? decodeReply(message, schema, topic) : decodePayload(message);
    } catch (error) {
      this.forget(id);
      pending.callback({ err: error });
      return;
    }
    // Nest only recognizes a truthy `err`.
    if (isError) pending.callback({ err: response || { status: "error" } });
    else pending.callback({ response, isDisposed: isLast });
  }

  #onControlTopic(topic: string, id: string, pending: PendingRequest | undefined): void {
    if (pending === undefined) {
      // Services also rely on this answer to read the caller's clock.
      void this.#control.cancel(topic, id);
    } else if (pending.controlTopics?.has(topic) !== true) {
      pending.controlTopics = (pending.controlTopics ?? new Set<string>()).add(topic);
      void this.#control.keepAlive(topic, id, pending.timeoutMs, () => this.isPending(id));
    }
  }

  #startTimer(id: string, timeoutMs: number): NodeJS.Timeout {
    return setTimeout(() => {
      const pending = this.forget(id);
      if (pending === undefined) return;
      const { topic } = pending;
      const { reason, cause } = this.#findRefusal(pending) ?? { reason: this.#explain(pending) };
      const message = `timed out after ${timeoutMs} ms waiting for a reply from ${topic}: ${reason}`;
      pending.callback({ err: new TimeoutError(message, { topic, cause }) });
    }, timeoutMs);
  }

  #findRefusal(pending: PendingRequest): { reason: string; cause: PulsarError } | undefined {
    const ofRequest = pending.isStored ? undefined : retriedRefusalOf(this.#client, pending.topic);
    const cause = ofRequest ?? retriedRefusalOf(this.#client, this.topic);
    if (cause) return { reason: `the broker refuses ${ofRequest ? "requests" : "replies"}: ${cause.message}`, cause };
    // The broker may refuse only this caller's test producer, and not the service's.
    const likely = pending.isStored ? this.#check.refusal : undefined;
    return (
      likely && {
        reason: `either the broker refuses replies: ${likely.message}; or ${this.#explain(pending)}`,
        cause: likely,
      }
    );
  }

  /** The binary protocol cannot list a topic's subscriptions, so this goes by the replies received so far. */
  #explain({ topic, next, isStored, onTimeout }: PendingRequest): string {
    if (next > 0) return `the stream stalled after reply ${next}`;
    if (!isStored) return "the broker has not confirmed the request; check that it is reachable";
    const known = onTimeout.map((explain) => explain()).find((reason) => reason !== undefined);
    if (known !== undefined) return known;
    if (this.#answeredTopics.has(topic)) return "the service has replied before, so it is slow or has stopped";
    return "no service subscribes to this pattern, or it is too slow; check the spelling and the namespace";
  }
}

function explainOpenError(error: unknown, { topic, subscription }: ReplyTopic): unknown {
  if (!PulsarError.isPulsarError(error)) return error;
  const context = { topic, serverError: error.serverError, cause: error };
  const role = requiredPrefixOf(error);
  if (role !== undefined) {
    return new AuthorizationError(
      `set replySubscription to a name that starts with "${role}": ${error.message}`,
      context,
    );
  }
  if (error.code !== "TOPIC_NOT_FOUND") return error;
  const advice = `set replyTopic to a topic that exists and has the subscription "${subscription}"`;
  const message = `the reply topic ${topic} does not exist; ${advice}: ${error.message}`;
  return new TopicNotFoundError(message, context);
}
