import { setMaxListeners } from "node:events";
import { StoppingError } from "@pulsewire/client/internal";
import { monotonicNow, resolvesWithin, systemClock } from "@pulsewire/protocol/internal";
import type { ClosingApplication } from "../lifecycle/server-internals.ts";
import { serverLogger } from "../logger.ts";
import type { ManagedConsumer } from "./managed-consumer.ts";
import { OwnRequests } from "./own-requests.ts";

/** Time to send acknowledgements and disconnect, even if handlers have used up `drainTimeoutMs`. */
const MIN_CLOSE_MS = 1000;

/** Ends a server's work. All its waits for handlers share one `drainTimeoutMs`. */
export class ServerShutdown {
  readonly ownRequests: OwnRequests;
  readonly #consumers: readonly ManagedConsumer[];
  readonly #timeoutMs: number;
  readonly #aborted: AbortController = new AbortController();
  #drained: Promise<void> | undefined;
  #leftMs: number;
  #closeMs: number = MIN_CLOSE_MS;

  constructor(consumers: readonly ManagedConsumer[], timeoutMs: number) {
    this.ownRequests = new OwnRequests(consumers, timeoutMs);
    this.#consumers = consumers;
    this.#timeoutMs = timeoutMs;
    this.#leftMs = timeoutMs;
    // Each pending commit adds a listener.
    setMaxListeners(0, this.#aborted.signal);
  }

  get hasBegun(): boolean {
    return this.#drained !== undefined;
  }

  /** Aborts when the handlers have run out of time. */
  get aborted(): AbortSignal {
    return this.#aborted.signal;
  }

  drain(): Promise<void> {
    this.#drained ??= this.#drain();
    return this.#drained;
  }

  /** Like {@link drain}, but also waits for the application's HTTP requests, which may call the handlers. */
  async drainWith({ providers, lameDuck, waitForHttp }: ClosingApplication): Promise<void> {
    this.ownRequests.providers = providers;
    await Promise.all([this.drain(), lameDuck]);
    // A long poll may be waiting for a shutdown hook, which must still run within Docker's 10 seconds.
    const httpMs = this.#timeoutMs / 2;
    if (!(await waitForHttp(httpMs))) {
      serverLogger.warn(`timed out after ${httpMs} ms waiting for HTTP requests; running the shutdown hooks`);
    }
    await this.#waitForHandlers(this.ownRequests.release());
  }

  /** Closes the consumers and the given parts. Resolves with false if the broker has not confirmed that in time. */
  async close(parts: readonly { close(): Promise<void> }[]): Promise<boolean> {
    await this.#waitForHandlers(this.ownRequests.close());
    const all = [...this.#all.map(({ processor }) => processor), ...parts];
    return resolvesWithin(
      Promise.all(all.map((part) => part.close())),
      Math.max(this.#closeMs, this.#leftMs),
      systemClock,
      true,
    );
  }

  get #all(): ManagedConsumer[] {
    return [...this.#consumers, ...this.ownRequests.standIns];
  }

  #drain(): Promise<void> {
    this.ownRequests.startAnswering();
    const drained = Promise.all(this.#consumers.map((consumer) => consumer.drain(this.#timeoutMs)));
    return this.#waitForHandlers(drained.then(() => this.ownRequests.release()));
  }

  async #waitForHandlers(ended: Promise<unknown>): Promise<void> {
    const deadlineMs = monotonicNow() + this.#leftMs;
    const hasEnded = await resolvesWithin(ended, this.#leftMs, systemClock, true);
    this.#leftMs = Math.max(0, deadlineMs - monotonicNow());
    if (hasEnded) return;
    serverLogger.warn(
      `timed out after ${this.#timeoutMs} ms waiting for handlers; their stored messages will be redelivered, but an atMostOnce request does not run again`,
    );
    const reason = new StoppingError("the application is shutting down");
    this.#aborted.abort(reason);
    void this.ownRequests.close();
    for (const { processor } of this.#all) processor.abort(reason);
    // The aborted requests tell their callers, before the reply producers close.
    const abortedAtMs = monotonicNow();
    await resolvesWithin(ended, this.#closeMs / 2, systemClock, true);
    this.#closeMs -= Math.min(this.#closeMs / 2, monotonicNow() - abortedAtMs);
  }
}
