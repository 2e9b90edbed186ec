/** The number of failed messages to remember: twice what a scheduler can hold. */
const MAX_MESSAGES = 20_000;

/** A message that fails again after this many recoveries, or successes of new messages, is a bad one. */
const MAX_RECOVERIES = 3;

interface History {
  /** The first three fields are the totals at the message's last failure. */
  readonly successes: number;
  readonly newSuccesses: number;
  readonly outages: number;
  readonly recoveries: number;
}

/** Tells the circuit breaker which failures suggest an outage, and which a bad message. */
export class FailedMessages {
  successes = 0;
  /** The number of successes of messages that had not failed before. */
  newSuccesses = 0;
  /** The number of outages that have ended. */
  outages = 0;
  readonly #records: Map<string, History> = new Map();
  readonly #startedOver: Set<string> = new Set();

  has(id: string): boolean {
    return this.#records.has(id);
  }

  /** Whether the message has failed again after another one succeeded. */
  hasFailedAfterSuccess(id: string): boolean {
    return (this.#records.get(id)?.recoveries ?? 0) > 0;
  }

  /**
   * Returns whether all of a message's failures may belong to the outage, because no success here has followed one. It
   * does so only once, or an instance that stays broken would keep a bad message from ever using up its attempts.
   */
  startOver(id: string): boolean {
    const { recoveries = 0, successes = this.successes } = this.#records.get(id) ?? {};
    if (recoveries > 0 || successes !== this.successes || this.#startedOver.has(id)) return false;
    if (this.#startedOver.size >= MAX_MESSAGES) this.#startedOver.clear();
    this.#startedOver.add(id);
    return true;
  }

  /** Records a failure, and returns whether it suggests an outage. */
  add(id: string, isLastAttempt: boolean): boolean {
    const { successes, newSuccesses, outages } = this;
    const last = this.#records.get(id) ?? { successes, newSuccesses, outages, recoveries: 0 };
    const followsSuccess = last.successes !== successes;
    // The success that ended an outage may have been luck. A success in normal work shows that the message is at fault.
    const weight = last.outages === outages ? MAX_RECOVERIES : Math.max(1, newSuccesses - last.newSuccesses);
    const recoveries = last.recoveries + (followsSuccess ? weight : 0);
    this.#records.set(id, { successes, newSuccesses, outages, recoveries });
    if (this.#records.size > MAX_MESSAGES) this.#records.delete(this.#records.keys().next().value ?? "");
    // After a recovery, each message may fail once, so that good ones get a turn in between.
    return recoveries < MAX_RECOVERIES && (!followsSuccess || isLastAttempt);
  }
}
