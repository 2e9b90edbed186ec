import type { AsyncResource } from "node:async_hooks";
import type { BatchOptions } from "@pulsewire/client";
import { MessageBatches, newScope, type Outcome, RateLimit } from "@pulsewire/client/internal";
import { systemClock } from "@pulsewire/protocol/internal";

/** By handler, because its topics share its rate limit. */
const rates: WeakMap<object, RateLimit> = new WeakMap();

interface Member<Event> {
  readonly event: Event;
  readonly scope: AsyncResource;
  readonly resolve: (outcome: Promise<Outcome>) => void;
}

/** Collects events for one batch handler. The scheduler cannot, because an event's other handlers must not wait. */
export class EventBatches<Event> {
  readonly #batches: MessageBatches<Member<Event>>;
  /** Starts each batch that waits for the rate limit. */
  readonly #waiting: Set<() => void> = new Set();

  constructor(
    handler: object,
    options: BatchOptions,
    perSecond: number | undefined,
    handle: (events: readonly [Event, ...Event[]]) => Promise<Outcome>,
  ) {
    // The scheduler spaces single events, but collecting them can move too many into one second.
    if (perSecond !== undefined && !rates.has(handler)) rates.set(handler, new RateLimit(systemClock, perSecond));
    const rate = perSecond === undefined ? undefined : rates.get(handler);
    this.#batches = new MessageBatches(options, systemClock, rate, (members) => {
      const start = (): void => {
        systemClock.clearTimeout(timer);
        this.#waiting.delete(start);
        // The batch runs in the async context (e.g. the trace) of its first event.
        const outcome = members[0].scope.runInAsyncScope(() => handle(members.map(({ event }) => event) as [Event]));
        for (const { resolve } of members) resolve(outcome);
      };
      const waitMs = rate?.reserve(members.length) ?? 0;
      const timer = waitMs > 0 ? systemClock.setTimeout(start, waitMs, true) : undefined;
      if (timer === undefined) start();
      else this.#waiting.add(start);
    });
  }

  /** Resolves with the outcome of the event's batch. */
  add(event: Event, isAlone: boolean): Promise<Outcome> {
    return new Promise((resolve) => this.#batches.add({ event, resolve, scope: newScope() }, isAlone));
  }

  flush(isUrgent: boolean): void {
    this.#batches.flush();
    if (isUrgent) for (const start of this.#waiting) start();
  }
}
