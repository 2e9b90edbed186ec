import type { Clock } from "@pulsewire/protocol/internal";
import { RingQueue } from "../../util/ring-queue.ts";

/** The calls that are due within this period may start together. Timers fire late, so a high rate needs such bursts. */
const BURST_MS = 10;

/** Spaces handler calls evenly, so that no second has more messages than the rate. Several schedulers can share one. */
export class RateLimit {
  readonly perSecond: number;
  readonly #clock: Clock;
  /** The start times of the last second's messages, and of those reserved for later. */
  readonly #starts: RingQueue<number> = new RingQueue();
  #nextAtMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, perSecond: number) {
    this.#clock = clock;
    this.perSecond = perSecond;
  }

  /** Returns the largest batch size that divides a second's messages about evenly. */
  batchSize(maxMessages: number): number {
    return Math.max(1, Math.floor(this.perSecond / Math.ceil(this.perSecond / maxMessages)));
  }

  /** Reserves a call, and returns the milliseconds until it may start. */
  reserve(messages: number): number {
    const starts = this.#starts;
    const nowMs = this.#clock.monotonicNow();
    const intervalMs = 1000 / this.perSecond;
    while ((starts.peek() ?? nowMs) <= nowMs - 1000) starts.shift();
    const excess = starts.at(starts.length + messages - Math.ceil(this.perSecond) - 1);
    const burstMs = (Math.ceil(BURST_MS / intervalMs) - 1) * intervalMs;
    const atMs = Math.max(nowMs, this.#nextAtMs - burstMs, excess === undefined ? nowMs : excess + 1000);
    this.#nextAtMs = Math.max(this.#nextAtMs, atMs) + messages * intervalMs;
    for (let count = 0; count < messages; count++) starts.push(atMs);
    return atMs - nowMs;
  }
}
