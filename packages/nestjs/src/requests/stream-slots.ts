import type { RunningCall, Slots } from "@pulsewire/client/internal";
import { monotonicNow } from "@pulsewire/protocol/internal";
import type { ServerReports } from "../outcomes/server-reports.ts";
import { type AbandonedCall, InferredFeeds } from "./inferred-feeds.ts";

const REPORT_INTERVAL_MS = 60_000;

/** The `concurrency` slot of one request. */
export interface StreamSlot {
  /** Call regularly while a stream holds it. */
  readonly onHeld: () => void;
  /** Call if the request still runs after its caller has gone. It keeps the slot if the user has set `concurrency`. */
  readonly onAbandoned: (abandoned: AbandonedCall) => void;
  /** Whether a stream that has never had a heartbeat must give its slot to a waiting request. If so, reports that. */
  readonly evictSilent: () => boolean;
  /** Whether an abandoned Observable must make room for others. If so, reports that. */
  readonly evict: () => boolean;
  /** @param isOneReply whether the handler has ended by itself, without streaming */
  readonly onEnded: (isOneReply: boolean) => void;
}

/** Tracks the slots of a handler's open Observables, and reports if they keep other requests waiting. */
export class StreamSlots {
  readonly #reports: ServerReports;
  readonly #holders: Set<RunningCall> = new Set();
  readonly #feeds: InferredFeeds | undefined;
  #nextReportAtMs = Number.NEGATIVE_INFINITY;

  constructor(reports: ServerReports, hasDefaultConcurrency: boolean) {
    this.#reports = reports;
    this.#feeds = hasDefaultConcurrency ? new InferredFeeds() : undefined;
  }

  slotOf(call: RunningCall, slots: Slots): StreamSlot {
    let isReleased = false;
    let isSlow = false;
    return {
      onHeld: () => {
        isSlow = true;
        if (!isReleased && this.#holders.add(call).size >= slots.limit) this.#onFull(slots);
      },
      onAbandoned: (abandoned) => {
        if (isReleased || !this.#feeds?.mayRelease(abandoned, slots)) return;
        slots.release(call);
        isReleased = true;
        this.#holders.delete(call);
      },
      evictSilent: () => {
        const isAwaited = !isReleased && slots.areAwaited;
        if (isAwaited) this.#reports.onSilentStreamStopped();
        return isAwaited;
      },
      evict: () => {
        const isCrowded = isReleased ? slots.released >= slots.limit : slots.areAwaited;
        if (isCrowded) this.#reports.onAbandonedWorkStopped();
        return isCrowded;
      },
      onEnded: (isOneReply) => {
        if (isSlow && isOneReply) this.#feeds?.onSlowReply();
        this.#holders.delete(call);
      },
    };
  }

  #onFull(slots: Slots): void {
    if (monotonicNow() < this.#nextReportAtMs || !slots.areAwaited) return;
    this.#nextReportAtMs = monotonicNow() + REPORT_INTERVAL_MS;
    this.#reports.onStreamsBlock(slots.limit);
  }
}
