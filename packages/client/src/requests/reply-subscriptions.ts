import { randomUUID } from "node:crypto";
import { anySignal, isScalable, systemClock, type Timer } from "@pulsewire/protocol/internal";
import type { Consumer, ConsumerStateChange } from "../consumer/consumer.ts";
import type { ConsumerSettings } from "../consumer/options/consumer-options.ts";
import { type MessageListener, neverCloses, servesHandlers } from "../consumer/receiving/message-listener.ts";
import { temporarySubscription } from "../consumer/subscription/role-prefix.ts";
import { AlreadyClosedError } from "../errors.ts";
import type { OperatorLog } from "../faults/operator-log.ts";
import type { Message } from "../message.ts";
import { hasCode } from "../util/has-code.ts";
import type { Attacher } from "./producers.ts";
import { refusalOf } from "./refusals.ts";
import type { ReplyTopic } from "./reply-topic.ts";

/** The durable subscription keeps each reply at least this long, for a replica that is reconnecting. */
const KEEP_MS = 5000;
/** The broker logs each refusal. */
const RETRY_MS = 5000;
const POLICY_CODES = ["NOT_ALLOWED", "AUTHORIZATION", "CONSUMER_BUSY"] as const;

type Subscription = Pick<ConsumerSettings<Uint8Array>, "subscription" | "subscriptionMode" | "subscriptionType">;

interface Parts {
  readonly attacher: Attacher;
  readonly replyTopic: ReplyTopic;
  readonly log: OperatorLog;
  /** Cancels the subscribing. */
  readonly signal: AbortSignal;
  /** May get a reply twice, and gets the replies to other replicas. */
  readonly onReply: (message: Message<Uint8Array>) => void;
  /** Called once, if a consumer fails or its client closes it. The others are then closed too. */
  readonly onEnded: (change: ConsumerStateChange) => void;
}

/**
 * Subscribes to a reply topic. Each replica reads all of it through a non-durable subscription of its own. The replicas
 * also share the durable subscription as Failover consumers, so that one of them clears its backlog.
 */
export class ReplySubscriptions {
  readonly #parts: Parts;
  readonly #consumers: Set<Consumer<Uint8Array>> = new Set();
  readonly #closing: AbortController = new AbortController();
  /** The last reply of each partition since the timer started. */
  #latest: Map<string, Message<Uint8Array>> = new Map();
  #ackTimer: Timer | undefined;
  #retryTimer: Timer | undefined;
  #closed: Promise<unknown> | undefined;

  private constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Rejects like `subscribe`. */
  static async open(parts: Parts, isDurable: boolean): Promise<ReplySubscriptions> {
    if (!isDurable) return ReplySubscriptions.#attempt(parts, (self) => self.#subscribeOwn());
    try {
      if (isScalable(parts.replyTopic.topic))
        return await ReplySubscriptions.#attempt(parts, (self) => self.#subscribeAlone());
      return await ReplySubscriptions.#attempt(parts, (self) => self.#share());
    } catch (error) {
      // A cluster that does not create subscriptions automatically still allows non-durable ones.
      if (hasCode(error, "SUBSCRIPTION_NOT_FOUND")) return ReplySubscriptions.open(parts, false);
      if (!POLICY_CODES.some((code) => hasCode(error, code))) throw error;
      // A policy may allow only Exclusive subscriptions, one name or one consumer. That is enough for one replica.
      return ReplySubscriptions.#attempt(parts, (self) => self.#subscribeAlone()).catch((second: unknown) => {
        if (hasCode(second, "SUBSCRIPTION_NOT_FOUND")) return ReplySubscriptions.open(parts, false);
        throw hasCode(second, "CONSUMER_BUSY") ? error : second;
      });
    }
  }

  static async #attempt(
    parts: Parts,
    subscribe: (self: ReplySubscriptions) => Promise<void>,
  ): Promise<ReplySubscriptions> {
    const self = new ReplySubscriptions(parts);
    try {
      await subscribe(self);
      return self;
    } catch (error) {
      await self.close();
      throw error;
    }
  }

  get isOpen(): boolean {
    return !this.#closing.signal.aborted;
  }

  /** Never rejects. */
  async close(): Promise<void> {
    this.#closing.abort(new AlreadyClosedError("the client is closed"));
    systemClock.clearTimeout(this.#ackTimer);
    systemClock.clearTimeout(this.#retryTimer);
    this.#closed ??= Promise.allSettled([...this.#consumers].map((consumer) => consumer.close()));
    await this.#closed;
  }

  async #share(): Promise<void> {
    await this.#joinDurable().catch((error: unknown) => {
      // A caller of an older release holds it exclusively until the rollout ends.
      if (!hasCode(error, "CONSUMER_BUSY")) throw error;
      this.#joinLater();
    });
    await this.#subscribeOwn();
  }

  #subscribeOwn(): Promise<void> {
    const name = this.#parts.replyTopic.kind === "temporary" ? "replies" : `replies-${randomUUID()}`;
    return this.#subscribe({ ...temporarySubscription(name), subscriptionType: "Exclusive" }, acknowledge);
  }

  #subscribeAlone(): Promise<void> {
    return this.#subscribe(
      { subscription: this.#parts.replyTopic.subscription, subscriptionType: "Exclusive" },
      acknowledge,
    );
  }

  #joinDurable(): Promise<void> {
    const { subscription } = this.#parts.replyTopic;
    return this.#subscribe({ subscription, subscriptionType: "Failover" }, (message, consumer) => {
      this.#latest.set(message.topic, message);
      if (this.#ackTimer === undefined) this.#acknowledgeLater(consumer, []);
    });
  }

  #joinLater(): void {
    const onFailed = (error: unknown): void => {
      if (!this.isOpen) return;
      const { log, replyTopic } = this.#parts;
      if (!hasCode(error, "CONSUMER_BUSY"))
        log.refusal(`cannot clear the backlog of ${replyTopic.topic}`, refusalOf(error));
      this.#joinLater();
    };
    this.#retryTimer = systemClock.setTimeout(() => void this.#joinDurable().catch(onFailed), RETRY_MS);
  }

  #acknowledgeLater(consumer: Consumer<Uint8Array>, due: readonly Message<Uint8Array>[]): void {
    this.#ackTimer = systemClock.setTimeout(() => {
      // A later acknowledgement covers one that fails.
      for (const message of due) consumer.acknowledgeCumulative(message).catch(() => {});
      this.#ackTimer = undefined;
      if (this.#latest.size > 0) this.#acknowledgeLater(consumer, [...this.#latest.values()]);
      this.#latest = new Map();
    }, KEEP_MS);
  }

  async #subscribe(subscription: Subscription, settle: MessageListener<Uint8Array>): Promise<void> {
    const { attacher, replyTopic, signal, onReply, onEnded } = this.#parts;
    const listener: MessageListener<Uint8Array> = (message, consumer) => {
      onReply(message);
      return settle(message, consumer);
    };
    const consumer = await attacher.subscribe(
      { topic: replyTopic.topic, ...subscription, messageListener: servesHandlers(neverCloses(listener)) },
      { signal: anySignal(signal, this.#closing.signal) },
    );
    if (!this.isOpen) return consumer.close();
    this.#consumers.add(consumer);
    consumer.on("stateChange", (change) => {
      if (!this.isOpen || (change.state !== "failed" && change.state !== "closed")) return;
      // The client is unready until a failed listener is closed.
      void this.close();
      onEnded(change);
    });
  }
}

/**
 * The promise lets callers send their next requests between replies. Otherwise a batch of replies would leave no request
 * pending, and the next ones would travel alone.
 */
function acknowledge(message: Message<Uint8Array>, consumer: Consumer<Uint8Array>): Promise<void> {
  return consumer.acknowledge(message);
}
