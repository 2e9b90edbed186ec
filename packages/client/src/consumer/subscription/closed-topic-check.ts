// Apache Pulsar can attach a new subscription to a topic that an unload is closing, and never disconnect it. That closed
// copy answers like a quiet topic. Only a second subscription, which reaches the live copy, shows the difference.

import { MessageId } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { Connection } from "../../connection/connection.ts";
import { PulsarError } from "../../errors.ts";
import { hasCode } from "../../util/has-code.ts";
import { inRootContext } from "../../util/root-context.ts";
import { compareEntries } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import { type Cursor, TopicView } from "./topic-view.ts";

const FIRST_PAUSE_MS = 5000;
const LONGEST_PAUSE_MS = 40_000;
/** Limits the rate for the whole client, because the broker logs each side subscription. */
const MS_PER_REQUEST = 300;
const REQUESTS_PER_VIEW = 3;
/** A topic with many consumers must not hold up the others. */
const MAX_CONSUMERS_PER_TURN = 16;
const TIMEOUT_MS = 5000;

/** A consumer that has had no message since it subscribed. */
interface QuietConsumer {
  readonly partition: PartitionContext<unknown>;
  readonly connection: Connection;
  readonly onClosed: (markDelete: MessageId | undefined) => void;
  checkedAtMs: number;
  pauseMs: number;
  /** Its own view, as of the last time that it was asked. */
  cursor?: Cursor | undefined;
  wasUnavailable?: boolean;
}

/** Finds the consumers of a client that are attached to a closed topic. It checks one topic at a time. */
export class ClosedTopicCheck {
  readonly #clock: Clock;
  readonly #consumers: Set<QuietConsumer> = new Set();
  #timer: Timer | undefined;
  #isChecking = false;

  constructor(clock: Clock) {
    this.#clock = clock;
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
    this.#timer ??= inRootContext(() => this.#clock.setTimeout(() => void this.#takeTurn(), delayMs));
  }

  async #takeTurn(): Promise<void> {
    this.#timer = undefined;
    const nowMs = this.#clock.monotonicNow();
    // Relative to the pause, so that a new consumer goes ahead of those that have passed several checks.
    const overdue = ({ checkedAtMs, pauseMs }: QuietConsumer): number => (nowMs - checkedAtMs) / pauseMs;
    const consumers = [...this.#consumers].sort((a, b) => overdue(b) - overdue(a));
    const [first] = consumers;
    let asked = 0;
    if (first !== undefined && overdue(first) >= 1) {
      this.#isChecking = true;
      asked = await this.#checkTopic(
        first,
        consumers.filter((other) => sharesView(first, other)),
      );
      this.#isChecking = false;
    }
    this.#schedule((REQUESTS_PER_VIEW + asked) * MS_PER_REQUEST);
  }

  /** Returns how many of the topic's consumers it has asked for their own view. Never rejects. */
  async #checkTopic(first: QuietConsumer, consumers: readonly QuietConsumer[]): Promise<number> {
    const { options, context } = first.partition;
    const fields = { readCompacted: options.readCompacted, forceTopicCreation: false };
    let isUnavailable = false;
    const live = await viewOf(first)
      .cursorAt(MessageId.latest, fields)
      .catch((error: unknown) => {
        context.logger.debug("failed to check for a closed topic", { topic: options.topic, error });
        isUnavailable = hasCode(error, "SERVICE_NOT_READY") || hasCode(error, "TOPIC_NOT_FOUND");
      });
    const asking: Promise<void>[] = [];
    for (const consumer of consumers) {
      if (!this.#consumers.has(consumer)) continue;
      // By the second time, a broker that gives up a topic has disconnected the consumers that it knows of.
      const hasMoved = isUnavailable && consumer.wasUnavailable === true;
      if (hasMoved || (live !== undefined && isAhead(live, consumer.cursor))) {
        if (asking.length === MAX_CONSUMERS_PER_TURN) continue;
        asking.push(this.#compare(consumer, live ?? undefined));
      }
      const nowMs = this.#clock.monotonicNow();
      if (isUnavailable) consumer.pauseMs = FIRST_PAUSE_MS;
      else if (nowMs - consumer.checkedAtMs >= consumer.pauseMs / 2)
        consumer.pauseMs = Math.min(2 * consumer.pauseMs, LONGEST_PAUSE_MS);
      consumer.checkedAtMs = nowMs;
      consumer.wasUnavailable = isUnavailable;
    }
    await Promise.all(asking);
    return asking.length;
  }

  /** @param live was fetched first, so that a new message cannot put it ahead. Undefined if the topic has moved. */
  async #compare(consumer: QuietConsumer, live: Cursor | undefined): Promise<void> {
    const previous = consumer.cursor;
    try {
      consumer.cursor = await viewOf(consumer).cursorOf(consumer.partition.consumerId);
    } catch (error) {
      // A closed copy may fail to read its last entry.
      if (!PulsarError.isPulsarError(error) || error.serverError === undefined) return;
    }
    if (live === undefined || isAhead(live, consumer.cursor)) {
      if (this.#consumers.delete(consumer)) consumer.onClosed(consumer.cursor?.markDelete);
    } else if (previous !== undefined) {
      // Only a live topic grows. The consumer is a standby, or other consumers get the messages.
      this.#consumers.delete(consumer);
    }
  }
}

function viewOf({ partition, connection }: QuietConsumer): TopicView {
  return new TopicView(partition, connection, { signal: partition.signal, timeoutMs: TIMEOUT_MS });
}

function sharesView(a: QuietConsumer, b: QuietConsumer): boolean {
  const [one, other] = [a.partition.options, b.partition.options];
  return a.connection === b.connection && one.topic === other.topic && one.readCompacted === other.readCompacted;
}

/** Whether the live topic has an entry that a consumer's view lacks. */
function isAhead({ last }: Cursor, own: Cursor | undefined): boolean {
  return (
    last.entry >= 0 && [own?.last, own?.markDelete].every((id) => id === undefined || compareEntries(last, id) > 0)
  );
}
