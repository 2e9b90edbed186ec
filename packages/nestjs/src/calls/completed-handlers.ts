import { type Attempt, identityOf } from "@pulsewire/client/internal";
import type { EventRegistration } from "../options/plan-consumers.ts";

const MAX_MESSAGES = 10_000;

/**
 * Tracks which handlers have completed a message, so that a retry only reaches those that failed. Kept in memory for
 * the last 10 000 such messages.
 */
export class CompletedHandlers {
  readonly #byDelivery: WeakMap<object, Set<EventRegistration>> = new WeakMap();
  readonly #byId: Map<string, Set<EventRegistration>> = new Map();
  readonly #keepsOrder: boolean;

  /** @param keepsOrder if true, a redelivery reaches every handler, because earlier updates may have been repeated */
  constructor(keepsOrder: boolean) {
    this.#keepsOrder = keepsOrder;
  }

  /** Returns the handlers that have completed the message. The caller adds to this set. */
  of({ deliveryKey, original }: Attempt): Set<EventRegistration> {
    const known =
      this.#byDelivery.get(deliveryKey) ?? (this.#byId.size > 0 ? this.#byId.get(identityOf(original)) : undefined);
    const completed = known ?? new Set();
    this.#byDelivery.set(deliveryKey, completed);
    return completed;
  }

  onAttemptEnded(attempt: Attempt, isDone: boolean): void {
    if (this.#keepsOrder || (isDone && this.#byId.size === 0)) return;
    if (isDone) this.#byId.delete(identityOf(attempt.original));
    else this.#byId.set(identityOf(attempt.original), this.of(attempt));
    if (this.#byId.size > MAX_MESSAGES) this.#byId.delete(this.#byId.keys().next().value ?? "");
  }
}
