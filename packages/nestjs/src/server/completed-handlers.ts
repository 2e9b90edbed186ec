import { identityOf, type Job } from "@pulsewire/client/internal";
import type { EventRegistration } from "./plan-consumers.ts";

const MAX_MESSAGES = 10_000;

/**
 * Tracks which handlers have completed a message, so that a retry only reaches those that failed. Kept in memory for
 * the last 10 000 such messages.
 */
export class CompletedHandlers {
  readonly #byJob: WeakMap<Job, Set<EventRegistration>> = new WeakMap();
  readonly #byId: Map<string, Set<EventRegistration>> = new Map();
  readonly #keepsOrder: boolean;

  /** @param keepsOrder if true, a redelivery reaches every handler, because earlier updates may have been repeated */
  constructor(keepsOrder: boolean) {
    this.#keepsOrder = keepsOrder;
  }

  /** Returns the set to read and add to. */
  of(job: Job): Set<EventRegistration> {
    const known = this.#byJob.get(job) ?? (this.#byId.size > 0 ? this.#byId.get(identityOf(job.received)) : undefined);
    const completed = known ?? new Set();
    this.#byJob.set(job, completed);
    return completed;
  }

  onAttemptEnded(job: Job, isDone: boolean): void {
    if (this.#keepsOrder || (isDone && this.#byId.size === 0)) return;
    if (isDone) this.#byId.delete(identityOf(job.received));
    else this.#byId.set(identityOf(job.received), this.of(job));
    if (this.#byId.size > MAX_MESSAGES) this.#byId.delete(this.#byId.keys().next().value ?? "");
  }
}
