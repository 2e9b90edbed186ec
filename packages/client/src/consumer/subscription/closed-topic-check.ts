// Apache Pulsar can attach a new subscription to a topic that an unload is closing, and never disconnect it. That closed
// copy answers like a quiet topic. Only a second subscription, which reaches the live copy, shows the difference.

import type { MessageId } from "@pulsewire/protocol";
import type { Clock, Random, Timer } from "@pulsewire/protocol/internal";
import type { Connection } from "../../connection/connection.ts";
import { PulsarError } from "../../errors.ts";
import { hasCode } from "../../util/has-code.ts";
import { inRootContext } from "../../util/root-context.ts";
import type { PartitionContext } from "../partition-context.ts";
import { hasAcknowledged, isAhead, isOnEarlierLedger, isOnLiveLedger } from "./closed-topic-signs.ts";
import { isSlotTaken } from "./side-subscription.ts";
import { type Cursor, TopicView } from "./topic-view.ts";

/** Each later pause is twice as long, so that an idle client falls silent. */
const FIRST_PAUSE_MS = 5000;
/**
 * Limits the rate for the whole client, because the broker logs each side subscription. The client checks about one
 * partition a second.
 */
const MS_PER_REQUEST = 300;
const REQUESTS_PER_VIEW = 3;
/** A topic with many consumers must not hold up the others. */
const MAX_CONSUMERS_PER_TURN = 16;
const TIMEOUT_MS = 5000;

/** "empty" gets no warning: the consumer has missed nothing yet, and on some brokers it may be a false positive. */
export type Finding = "stalled" | "empty";

/** A consumer that has had no message since it subscribed. */
interface QuietConsumer {
  readonly partition: PartitionContext<unknown>;
  readonly connection: Connection;
  readonly onClosed: (finding: Finding, markDelete: MessageId | undefined) => void;
  checkedAtMs: number;
  pauseMs: number;
  /** Its own view, as of the last time that it was asked. */
  cursor?: Cursor | undefined;
  wasAsked?: boolean;
  wasUnavailable?: boolean;
}

/**
 * Finds the consumers of a client that are attached to a closed topic. It checks one topic at a time.
 * - A durable consumer that has reconnected to the same cluster is not checked.
 * - A durable one that starts at `Earliest` and has acknowledged messages is checked once, without a side subscription.
 * - One on a topic that has never had a message is checked once.
 * - One on a quiet topic that has had messages is checked until the topic gets a message.
 */
export class ClosedTopicCheck {
  readonly #clock: Clock;
  /** Differs for each client, so that instances that start together do not compete for a topic's spare slot. */
  readonly #delayFactor: number;
  readonly #consumers: Set<QuietConsumer> = new Set();
  #timer: Timer | undefined;
  #isChecking = false;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#delayFactor = 1 + random() / 4;
  }

  /** Returns a function that ends the checks. Call it at the first message, and when the consumer detaches. */
  watch(partition: PartitionContext<unknown>, connection: Connection, onClosed: QuietConsumer["onClosed"]): () => void {
    const checkedAtMs = this.#clock.monotonicNow();
    const consumer = { partition, connection, onClosed, checkedAtMs, pauseMs: FIRST_PAUSE_MS };
    this.#consumers.add(consumer);
    this.#schedule(FIRST_PAUSE_MS);
    return () => {
      this.#consumers.delete(consumer);
      if (this.#consumers.size > 0) return;
      this.#clock.clearTimeout(this.#timer);
      this.#timer = undefined;
    };
  }

  #schedule(delayMs: number): void {
    if (this.#isChecking || this.#consumers.size === 0) return;
    this.#timer ??= inRootContext(() =>
      this.#clock.setTimeout(() => void this.#takeTurn(), delayMs * this.#delayFactor),
    );
  }

  async #takeTurn(): Promise<void> {
    this.#timer = undefined;
    const nowMs = this.#clock.monotonicNow();
    // Relative to the pause, so that a new consumer goes ahead of those that have passed several checks.
    const overdue = ({ checkedAtMs, pauseMs }: QuietConsumer): number => (nowMs - checkedAtMs) / pauseMs;
    const consumers = [...this.#consumers].sort((a, b) => overdue(b) - overdue(a));
    const [first] = consumers;
    let requests = REQUESTS_PER_VIEW;
    if (first !== undefined && overdue(first) >= 1) {
      this.#isChecking = true;
      requests = await this.#checkTopic(consumers.filter((other) => sharesView(first, other)));
      this.#isChecking = false;
    }
    this.#schedule(requests * MS_PER_REQUEST);
  }

  /** Returns how many requests it has sent. Never rejects. */
  async #checkTopic(group: readonly QuietConsumer[]): Promise<number> {
    const added = group.filter(({ wasAsked }) => !wasAsked).slice(0, MAX_CONSUMERS_PER_TURN);
    await Promise.all(added.map((consumer) => this.#askFirstTime(consumer)));
    const consumers = group.filter((consumer) => consumer.wasAsked && this.#consumers.has(consumer));
    const [first] = consumers;
    if (first === undefined) return added.length;
    const live = await this.#fetchLiveCursor(first);
    const asking: Promise<void>[] = [];
    for (const consumer of consumers) {
      if (!this.#consumers.has(consumer)) continue;
      const { cursor, wasUnavailable } = consumer;
      // By the second time, a broker that gives up a topic has disconnected the consumers that it knows of.
      const hasMoved = live === "unavailable" && wasUnavailable;
      const known = typeof live === "object" ? live : undefined;
      if (live === "full" || (known && isOnLiveLedger(known, cursor))) this.#consumers.delete(consumer);
      else if (known && isOnEarlierLedger(known, cursor)) this.#report(consumer, "empty");
      else if (hasMoved || (known && isAhead(known, cursor))) {
        if (asking.length === MAX_CONSUMERS_PER_TURN) continue;
        asking.push(this.#compare(consumer, known));
      }
      this.#postpone(consumer, live === "unavailable");
    }
    await Promise.all(asking);
    return added.length + REQUESTS_PER_VIEW + asking.length;
  }

  /** The consumer's own cursor often settles the question, and the broker logs nothing for that request. */
  async #askFirstTime(consumer: QuietConsumer): Promise<void> {
    await refreshCursor(consumer);
    consumer.wasAsked = true;
    if (hasAcknowledged(consumer.partition, consumer.cursor)) this.#consumers.delete(consumer);
  }

  /** Returns "full" if the topic is at one of its limits, and "unavailable" if this broker does not serve it. */
  async #fetchLiveCursor(consumer: QuietConsumer): Promise<Cursor | "full" | "unavailable" | undefined> {
    const { options, context } = consumer.partition;
    try {
      return await viewOf(consumer).liveCursor();
    } catch (error) {
      context.logger.debug("failed to check for a closed topic", { topic: options.topic, error });
      if (isSlotTaken(error)) return "full";
      return hasCode(error, "SERVICE_NOT_READY") || hasCode(error, "TOPIC_NOT_FOUND") ? "unavailable" : undefined;
    }
  }

  #postpone(consumer: QuietConsumer, isUnavailable: boolean): void {
    const nowMs = this.#clock.monotonicNow();
    if (isUnavailable) consumer.pauseMs = FIRST_PAUSE_MS;
    else if (nowMs - consumer.checkedAtMs >= consumer.pauseMs / 2) consumer.pauseMs *= 2;
    consumer.checkedAtMs = nowMs;
    consumer.wasUnavailable = isUnavailable;
  }

  /** @param live was fetched first, so that a new message cannot put it ahead. Undefined if the topic has moved. */
  async #compare(consumer: QuietConsumer, live: Cursor | undefined): Promise<void> {
    const previous = consumer.cursor;
    if (!(await refreshCursor(consumer))) return;
    if (live === undefined || isAhead(live, consumer.cursor)) this.#report(consumer, "stalled");
    // Only a live topic grows. The consumer is a standby, or other consumers get the messages.
    else if (previous !== undefined) this.#consumers.delete(consumer);
  }

  #report(consumer: QuietConsumer, finding: Finding): void {
    if (this.#consumers.delete(consumer)) consumer.onClosed(finding, consumer.cursor?.markDelete);
  }
}

/** Returns false if the broker did not answer. A closed copy may answer that it cannot read its last entry. */
async function refreshCursor(consumer: QuietConsumer): Promise<boolean> {
  try {
    consumer.cursor = await viewOf(consumer).cursorOf(consumer.partition.consumerId);
    return true;
  } catch (error) {
    return PulsarError.isPulsarError(error) && error.serverError !== undefined;
  }
}

function viewOf({ partition, connection }: QuietConsumer): TopicView {
  return new TopicView(partition, connection, { signal: partition.signal, timeoutMs: TIMEOUT_MS });
}

function sharesView(a: QuietConsumer, b: QuietConsumer): boolean {
  const [one, other] = [a.partition.options, b.partition.options];
  return a.connection === b.connection && one.topic === other.topic && one.readCompacted === other.readCompacted;
}
