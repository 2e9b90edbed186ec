/** The number of failed messages to remember: twice what a scheduler can hold. */
const MAX_MESSAGES = 20_000;

/** A message is considered bad once its `recoveries` reach this number. Its failures then suggest no outage. */
const MAX_RECOVERIES = 3;

interface History {
  /** This field and the next two hold the totals of {@link FailedMessages} at the message's last failure. */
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
   * Returns whether a message may start again at attempt 1. It may if no success here has followed one of its failures,
   * so that all of them may belong to the outage. Returns true only once for each message, or an instance that stays
   * broken would keep a bad message from ever using up its attempts.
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
    // `recoveries` scores the evidence that the message is bad. Failing again after a success in normal work is proof.
    // A success that ended an outage may have been luck, so it adds only 1, or the number of new messages that have
    // succeeded since the last failure.
    const weight = last.outages === outages ? MAX_RECOVERIES : Math.max(1, newSuccesses - last.newSuccesses);
    const recoveries = last.recoveries + (followsSuccess ? weight : 0);
    this.#records.set(id, { successes, newSuccesses, outages, recoveries });
    if (this.#records.size > MAX_MESSAGES) this.#records.delete(this.#records.keys().next().value ?? "");
    // The first repeated failure after a success is ignored, except on the last attempt. That gives good messages a
    // turn before bad ones reopen the breaker.
    return recoveries < MAX_RECOVERIES && (!followsSuccess || isLastAttempt);
  }
}
