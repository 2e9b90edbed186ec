import { AsyncResource } from "node:async_hooks";
import { isNonPersistent, now } from "@pulsewire/protocol/internal";
import type { PulsarClient } from "../client.ts";
import { retriedRefusalOf } from "../client-internals.ts";
import type { ConsumerStateChange } from "../consumer/consumer.ts";
import { AlreadyClosedError, AuthorizationError, PulsarError, TimeoutError, TopicNotFoundError } from "../errors.ts";
import { requiredPrefixOf } from "../faults/missing-grant.ts";
import { explainFault } from "../faults/operator-faults.ts";
import type { OperatorLog } from "../faults/operator-log.ts";
import { refusalOf } from "../faults/refusal-of.ts";
import type { Message } from "../message.ts";
import type { ProducerMessage } from "../producer-message.ts";
import type { Problem } from "../readiness/register.ts";
import type { Schema } from "../schema/schema.ts";
import { BusyMap } from "../util/busy-map.ts";
import { inRootContext } from "../util/root-context.ts";
import type { CallerReports } from "./caller-reports.ts";
import type { Attacher } from "./producers.ts";
import { ReplySubscriptions } from "./reply-subscriptions.ts";
import { isDurable, type ReplyTopic } from "./reply-topic.ts";
import { ReplyTopicCheck } from "./reply-topic-check.ts";
import { StreamControl } from "./stream-control.ts";
import { decodeReply, hasNoValue } from "./wire/defined-payload.ts";
import { decodePayload } from "./wire/payload.ts";
import { PROPERTIES } from "./wire/properties.ts";
import { callerIdOf, newCallerId, newRequestId } from "./wire/request-id.ts";

const MAX_ANSWERED_TOPICS = 1000;
/** Bounds the memory of a stream whose next reply never arrives. */
const MAX_EARLY_REPLIES = 10_000;

/** A reply, the end of the replies, or an error. Nest's callbacks take this shape. */
export interface ReplyPacket {
  readonly response?: unknown;
  /** Whether this ends the request. */
  readonly isDisposed?: boolean;
  readonly err?: unknown;
  /** Whether `err` is the service's error, or says why its reply is invalid. */
  readonly isFromService?: boolean;
}

export interface PendingRequest {
  readonly id: string;
  readonly topic: string;
  readonly timeoutMs: number;
  readonly deadlineMs: number;
  /** Validates the replies of a definition. */
  readonly schema: Schema<unknown> | undefined;
  /** Runs in the async context of the request. */
  readonly callback: (packet: ReplyPacket) => void;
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

/** Consumes a caller's reply topic and passes each reply to its request. */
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
  readonly #callerId: string = newCallerId();
  #subscriptions: Promise<ReplySubscriptions> | undefined;
  /** The refusal that has ended the last subscribe or consumer. */
  #openRefusal: PulsarError | undefined;

  constructor(attacher: Attacher, replyTopic: ReplyTopic, client: PulsarClient, reports: CallerReports) {
    this.#log = reports.log;
    this.#attacher = attacher;
    this.#client = client;
    this.#replyTopic = replyTopic;
    this.#control = new StreamControl(attacher, reports);
    this.topic = replyTopic.topic;
  }

  /** Why no reply can arrive, if the broker refuses the reply topic. */
  problems(): Problem[] {
    const refusal =
      this.#openRefusal ?? this.#topicRefusal(retriedRefusalOf(this.#client, this.topic) ?? this.#check.refusal);
    const { topic } = this;
    if (refusal === undefined) return [];
    return [{ topic, code: refusal.code, text: `replies on ${topic} are refused: ${explainFault(refusal)}` }];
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
    this.#subscriptions ??= inRootContext(() => this.#open());
    return this.#subscriptions;
  }

  /** Registers a callback for a request's replies or error, and starts its timeout. */
  expect(
    topic: string,
    timeoutMs: number,
    callback: (packet: ReplyPacket) => void,
    schema?: Schema<unknown>,
  ): PendingRequest {
    const id = newRequestId(this.#callerId);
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
    this.#failPending();
    this.#closing.abort();
    await Promise.all([
      this.#subscriptions?.then(
        (subscriptions) => subscriptions.close(),
        () => {},
      ),
      this.#control.close(),
    ]);
  }

  #failPending(): void {
    const message = `the ${this.#client.state === "open" ? "caller" : "client"} is closed`;
    for (const { id, topic } of Array.from(this.#pending.values())) {
      this.forget(id)?.callback({ err: new AlreadyClosedError(message, { topic }) });
    }
  }

  async #open(): Promise<ReplySubscriptions> {
    const { signal } = this.#closing;
    const parts = {
      attacher: this.#attacher,
      replyTopic: this.#replyTopic,
      log: this.#log,
      signal,
      onReply: (message: Message<unknown>) => this.#onReply(message),
      isOwn: ({ properties }: Message<unknown>) => callerIdOf(properties[PROPERTIES.id] ?? "") === this.#callerId,
      // The next request resubscribes, e.g. after the topic was deleted.
      onEnded: ({ state, error }: ConsumerStateChange) => {
        this.#onEnded(error);
        if (state === "closing") this.#failPending();
      },
    };
    try {
      const subscriptions = await ReplySubscriptions.open(
        parts,
        await isDurable(this.#replyTopic, this.#client, signal),
      );
      this.#openRefusal = undefined;
      await this.#checkProducers();
      this.isOpen = subscriptions.isOpen;
      return subscriptions;
    } catch (error) {
      const explained = explainOpenError(error, this.#replyTopic);
      this.#onEnded(explained);
      throw explained;
    }
  }

  #onEnded(error: unknown): void {
    this.isOpen = false;
    this.#subscriptions = undefined;
    this.#openRefusal = refusalOf(error);
    this.#report(this.#openRefusal);
  }

  #onReply(message: Message<unknown>): void {
    const { properties } = message;
    const { [PROPERTIES.id]: id = "", [PROPERTIES.sequence]: sequence } = properties;
    const pending = this.#pending.get(id);
    const controlTopic = properties[PROPERTIES.cancelTo];
    if (controlTopic !== undefined && (isNonPersistent(controlTopic) || controlTopic === this.topic)) {
      if (this.#isAddressed(id, sequence)) this.#onControlTopic(controlTopic, id, pending);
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

  /** Another replica's stream must not be cancelled. An older service's clock probe names no caller, so all answer it. */
  #isAddressed(id: string, sequence: string | undefined): boolean {
    const callerId = callerIdOf(id);
    return callerId === this.#callerId || (callerId === "" && sequence === undefined);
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
      pending.callback({ err: error, isFromService: true });
      return;
    }
    // Nest only recognizes a truthy `err`.
    if (isError) pending.callback({ err: response || { status: "error" }, isFromService: true });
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
    return "no service subscribes to this topic, or it is too slow; check that it runs, and the topic's name and namespace";
  }
}

function explainOpenError(error: unknown, { topic, subscription, kind }: ReplyTopic): unknown {
  if (!PulsarError.isPulsarError(error)) return error;
  const context = { topic, serverError: error.serverError, cause: error };
  const role = requiredPrefixOf(error);
  if (role !== undefined) {
    return new AuthorizationError(
      `set replySubscription to a name that starts with "${role}": ${error.message}`,
      context,
    );
  }
  if (error.code === "AUTHORIZATION" && kind === "temporary") {
    return new AuthorizationError(`set replyTopic to a topic that this role may consume: ${error.message}`, context);
  }
  if (error.code !== "TOPIC_NOT_FOUND") return error;
  const advice = `set replyTopic to a topic that exists and has the subscription "${subscription}"`;
  const message = `the reply topic ${topic} does not exist; ${advice}: ${error.message}`;
  return new TopicNotFoundError(message, context);
}
