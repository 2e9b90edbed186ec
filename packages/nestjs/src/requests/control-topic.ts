import { randomUUID } from "node:crypto";
import { type Consumer, type Message, type PulsarClient, PulsarError } from "@pulsewire/client";
import {
  inRootContext,
  PROPERTIES,
  refusalOf,
  refuseSharedSchemas,
  requestIdOf,
  retriedRefusalOf,
  temporarySubscription,
  unmonitored,
  warnOfSharedSchemas,
  watchTopicRefusals,
} from "@pulsewire/client/internal";
import {
  anySignal,
  isNonPersistent,
  isString,
  monotonicNow,
  systemClock,
  withDomain,
  withoutDomain,
} from "@pulsewire/protocol/internal";
import type { OptionReader } from "../option-reader.ts";
import { topicOfPattern, WITHOUT_DOMAIN } from "../wire/topic-of-pattern.ts";

type Listener = (message: Message<unknown>) => void;

/** An operator may create the topic or grant the permission while the service runs. */
const RETRY_AFTER_MS = 10_000;
/** Pulsar reports some policies as temporary errors, such as disabled non-persistent topics. Requests cannot wait for those. */
const REFUSAL_CHECK_MS = 2000;

/** Reads the `controlTopic` option. Callers ignore a persistent one, in which a service could make them store messages. */
export function readControlTopic(read: OptionReader, subscription: string): string {
  const isValid = (value: unknown): value is string =>
    isString(value) &&
    (/^[^/]+$/u.test(value) || WITHOUT_DOMAIN.test(isNonPersistent(value) ? withoutDomain(value) : value));
  const fallback = `${encodeURIComponent(subscription)}-control`;
  return read.value("controlTopic", fallback, isValid, "a short name or a non-persistent topic");
}

/**
 * Returns what must exist for callers to cancel reply streams. The topic must be partitioned: Pulsar stores nothing about
 * any other non-persistent topic, so it would vanish when idle, unloaded or restarted.
 */
export function controlTopicDeclaration(options: { readonly controlTopic: string; readonly namespace: string }): {
  readonly topic: string;
  readonly subscriptions: string[];
  readonly partitions: number;
} {
  const topic = withDomain("non-persistent", topicOfPattern(options.controlTopic, options.namespace));
  return { topic, subscriptions: [], partitions: 1 };
}

/**
 * Receives callers' answers, cancellations and heartbeats. Subscribes on first use. Each instance has its own subscription and
 * ignores the ids of requests that it does not run, so instances can share a topic.
 */
export class ControlTopic {
  readonly topic: string;
  /** Changes when the consumer disconnects or reconnects. Messages sent in between are lost. */
  epoch = 0;
  /** Monotonic time at which `epoch` last changed. */
  changedAtMs: number = Number.NEGATIVE_INFINITY;
  /** The broker's reason, while it refuses the subscription. */
  refusal: PulsarError | undefined;
  readonly #client: PulsarClient;
  readonly #onFailed: (error: unknown) => void;
  /** A redelivered request can run twice at once, so an id can have several listeners. */
  readonly #listeners: Map<string, Set<Listener>> = new Map();
  readonly #closing: AbortController = new AbortController();
  /** The reply topics that stand in for this one, by name. */
  readonly #substitutes: Map<string, { readonly control: ControlTopic; users: number }> = new Map();
  /** Monotonic time at which the broker last refused the subscription. Undefined once it succeeds. */
  #refusedAtMs: number | undefined;
  #isSubstitute = false;
  #opened: Promise<void> | undefined;
  #consumer: Consumer<Uint8Array> | undefined;

  constructor(client: PulsarClient, topic: string, onFailed: (error: unknown) => void) {
    this.#client = client;
    this.topic = topic;
    this.#onFailed = onFailed;
  }

  get isReady(): boolean {
    return this.#consumer?.state === "ready";
  }

  /** Whether the topic does not exist or is not permitted. */
  get isRefused(): boolean {
    return this.#refusedAtMs !== undefined;
  }

  /** Never rejects. A later call retries after a failure. */
  open(): Promise<void> {
    if (this.#refusedAtMs !== undefined && monotonicNow() - this.#refusedAtMs < RETRY_AFTER_MS)
      return Promise.resolve();
    this.#opened ??= inRootContext(() => this.#subscribe());
    return this.#opened;
  }

  /** Listens for messages about a request id. Returns a function that removes the listener. */
  listen(id: string, listener: Listener): () => void {
    const listeners = this.#listeners.get(id) ?? new Set();
    this.#listeners.set(id, listeners.add(listener));
    return () => {
      if (listeners.delete(listener) && listeners.size === 0) this.#listeners.delete(id);
    };
  }

  /**
   * Uses a caller's reply topic in place of this one. That costs more, because the server then receives all of that
   * caller's replies, so the subscription lasts only until each user has called `release`.
   */
  substitute(replyTopic: string): { readonly control: ControlTopic; readonly release: () => void } {
    // This topic's failure has been reported already.
    const shared = this.#substitutes.get(replyTopic) ?? {
      control: new ControlTopic(this.#client, replyTopic, () => {}),
      users: 0,
    };
    shared.control.#isSubstitute = true;
    this.#substitutes.set(replyTopic, shared);
    shared.users += 1;
    const release = (): void => {
      shared.users -= 1;
      if (shared.users === 0 && this.#substitutes.delete(replyTopic)) shared.control.close().catch(() => {});
    };
    return { control: shared.control, release };
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#opened;
    await this.#consumer?.close();
  }

  /** Stops reconnecting, so that streams use a substitute instead. */
  #onRefusedLater(error: PulsarError): void {
    this.#consumer?.close().catch(() => {});
    this.#opened = undefined;
    this.#refusedAtMs = monotonicNow();
    this.refusal = error;
    this.#onFailed(error);
  }

  async #subscribe(): Promise<void> {
    const { signal } = this.#closing;
    const messageListener = (message: Message<Uint8Array>, consumer: Consumer<Uint8Array>): Promise<void> => {
      const id = requestIdOf(message.properties);
      const isReply = message.properties[PROPERTIES.sequence] !== undefined;
      if (!isReply) for (const listener of this.#listeners.get(id) ?? []) listener(message);
      return consumer.acknowledge(message);
    };
    const refused = new AbortController();
    const givenUp = anySignal(signal, refused.signal);
    const checkRefusal = (): void => {
      const refusal = retriedRefusalOf(this.#client, this.topic);
      if (refusal === undefined) timer = systemClock.setTimeout(checkRefusal, REFUSAL_CHECK_MS);
      else refused.abort(refusal);
    };
    let timer = systemClock.setTimeout(checkRefusal, REFUSAL_CHECK_MS);
    try {
      // A caller checks its own reply topic.
      const isChecked = this.#isSubstitute || (await refuseSharedSchemas(this.#client, this.topic, givenUp));
      this.#consumer = await this.#client.subscribe(
        {
          topic: this.topic,
          ...temporarySubscription(`cancellations-${randomUUID()}`),
          messageListener,
          // The broker drops what does not fit, and many streams send their heartbeats together.
          receiverQueueSize: 100_000,
        },
        { signal: givenUp },
      );
      // A service works without it, and the topic may be a caller's.
      unmonitored(this.#consumer);
      if (!isChecked) void warnOfSharedSchemas(this.#client, this.#consumer);
      this.#refusedAtMs = undefined;
      this.refusal = undefined;
      const unwatch = watchTopicRefusals(
        this.#client,
        (topic) => topic === this.topic,
        (_, error) => {
          if (this.#consumer?.state === "reconnecting") this.#onRefusedLater(error);
        },
      );
      this.#consumer.on("stateChange", ({ state }) => {
        this.epoch += 1;
        this.changedAtMs = monotonicNow();
        if (state === "failed" || state === "closed") unwatch();
        if (state === "failed") this.#opened = undefined;
      });
    } catch (error) {
      this.#opened = undefined;
      if (!signal.aborted && !this.isRefused) this.#onFailed(error);
      const isTemporary = PulsarError.isPulsarError(error) && error.retryable && !refused.signal.aborted;
      this.refusal = refusalOf(error);
      if (!isTemporary) this.#refusedAtMs = monotonicNow();
    } finally {
      systemClock.clearTimeout(timer);
    }
  }
}
