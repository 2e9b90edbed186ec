// Infers whether an abandoned Observable is an idle feed, for handlers with neither `concurrency` nor
// `cancelWhenAbandoned`. Add no rule: those two options say what a handler needs.
import { type Slots, STATUS_INTERVAL_MS } from "@pulsewire/client/internal";

/** An Observable whose caller seems to have gone. */
export interface AbandonedCall {
  /** Whether the caller has used `streamFrom()`. */
  readonly isStream: boolean;
  /** Time since its last value, if any. */
  readonly quietMs: number | undefined;
}

/**
 * Keeps idle feeds from blocking a handler that has the default `concurrency`. A quiet abandoned Observable continues
 * without its slot. Two rules protect a slow database after `requestFrom()` or `send()`. At most `concurrency` such
 * Observables run without a slot, and they all keep their slots once the handler has taken over a second for a single
 * reply.
 */
export class InferredFeeds {
  #hasSlowReplies = false;

  /** Call if a single reply took over a second. The handler's quiet Observables are then probably still working. */
  onSlowReply(): void {
    this.#hasSlowReplies = true;
  }

  /** Whether the call may continue without its slot. */
  mayRelease({ isStream, quietMs }: AbandonedCall, slots: Slots): boolean {
    if (isStream) return true;
    // A busy stream ends at its next value, so it need not exceed `concurrency`.
    const isBusy = quietMs !== undefined && quietMs < STATUS_INTERVAL_MS;
    return !isBusy && !this.#hasSlowReplies && slots.released < slots.limit;
  }
}
