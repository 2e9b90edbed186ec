import type { Services } from "./services.ts";
import type { Workload } from "./workload.ts";

const CHECK_MS = 10;

/**
 * Answers the received requests before a close, if the broker keeps no copy of them. No other instance could get those
 * requests. Runs before the usual `Drain`.
 */
export class UnstoredDrain {
  readonly #workload: Workload;
  readonly #services: Services;
  readonly #failures: unknown[] = [];
  #ended: Promise<void> | undefined;

  constructor(workload: Workload, services: Services) {
    this.#workload = workload;
    this.#services = services;
  }

  /** Leaves the subscription, and resolves once every request has its reply or an error. Idempotent. */
  run(): Promise<void> {
    this.#ended ??= this.#run();
    return this.#ended;
  }

  /**
   * Fails the requests that are not running, so that their callers need not time out. An aborted call sends its own
   * error.
   */
  failWaiting(): void {
    const { source, held } = this.#workload;
    const messages = held.jobs
      .filter(({ state, isSettled }) => state !== "running" && !isSettled)
      .map(({ message }) => message);
    for (let next = source?.incoming.queue.tryTake(); next; next = source?.incoming.queue.tryTake())
      messages.push(next);
    if (messages.length > 0) this.#failures.push(this.#services.dispatch.onDropped?.(messages));
  }

  async #run(): Promise<void> {
    await this.#workload.source?.incoming.stopDelivery();
    while (this.#isWorking)
      await new Promise<void>((resolve) => this.#services.clock.setTimeout(resolve, CHECK_MS, true));
    this.failWaiting();
    await Promise.all(this.#failures);
  }

  get #isWorking(): boolean {
    const { calls, drain, isPaused, source, held, queued, hasPausedTopic } = this.#workload;
    const canStart = drain === undefined && !isPaused && source?.incoming.queue.closedWith === undefined;
    return calls.length > 0 || (canStart && !hasPausedTopic && held.count + queued > 0);
  }
}
