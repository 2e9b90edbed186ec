import { type Clock, Deferred, type Logger, reasonOf, warnOnce } from "@pulsewire/protocol/internal";
import type { ClosingServer } from "../client-internals.ts";
import type { Closable } from "../core/client-context.ts";
import { hasCode } from "../util/has-code.ts";

/** A request that is unanswered at two checks in a row may be waiting for a worker. */
const CHECK_MS = 200;
/** Workers take no messages in this last part of the timeout, so that a stuck request cannot cut their work short. */
const DRAIN_PART = 0.2;
/** Nor do they take one unless the time left is this many times what a call needs. */
const CALL_MARGIN = 1.25;

/** The parts of a worker that its client's shutdown uses. */
export interface ClosableWorker extends Closable {
  /** Whether the broker keeps the subscription's messages while the worker is away. */
  readonly isDurable: boolean;
  /** How long a handler call is expected to take. */
  readonly callMs: number;
  stopListener(timeoutMs?: number): Promise<void>;
  /**
   * Whether the worker has closed, and the shutdown is the only reason. False if the application has paused or closed
   * it, or if its own handler began the shutdown.
   */
  readonly mayHaveStandIn: boolean;
  /** Creates a worker that continues this one's work. Rejects like `subscribe`. */
  createStandIn(signal: AbortSignal): Promise<ClosableWorker>;
}

/** Also tracks the stand-in, so that the client's `close()` waits for it. */
type CreateStandIn = (worker: ClosableWorker, signal: AbortSignal) => Promise<ClosableWorker>;

/**
 * Closes a client's workers while its HTTP servers finish their requests. Each worker leaves at once, so that other
 * instances get its messages. A request may be waiting for one of those messages, and there may be no other instance.
 * So while a request takes long, a stand-in subscribes.
 */
export class WorkersShutdown {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #create: CreateStandIn;
  readonly #servers: Set<ClosingServer> = new Set();
  readonly #closing: Map<ClosableWorker, Promise<void>> = new Map();
  readonly #stopped: Set<ClosableWorker> = new Set();
  #serversEnded: Deferred<void> = new Deferred();
  #drainAtMs = Number.POSITIVE_INFINITY;
  #deadlineMs = Number.POSITIVE_INFINITY;

  constructor({ clock, logger }: { readonly clock: Clock; readonly logger: Logger }, create: CreateStandIn) {
    this.#clock = clock;
    this.#logger = logger;
    this.#create = create;
  }

  /** Resolves once the workers' handlers have ended. Each server calls it, and the shortest timeout applies. */
  close(workers: readonly ClosableWorker[], timeoutMs: number, server?: ClosingServer): Promise<unknown> {
    const nowMs = this.#clock.monotonicNow();
    this.#deadlineMs = Math.min(this.#deadlineMs, nowMs + timeoutMs);
    this.#drainAtMs = Math.min(this.#drainAtMs, nowMs + (1 - DRAIN_PART) * timeoutMs);
    if (server !== undefined) this.#add(server);
    for (const worker of this.#stopped) void this.#stop(worker);
    for (const worker of workers) if (!this.#closing.has(worker)) this.#closing.set(worker, this.#close(worker));
    return Promise.all(this.#closing.values());
  }

  #add(server: ClosingServer): void {
    if (this.#serversEnded.isSettled) this.#serversEnded = new Deferred();
    this.#servers.add(server);
    const remove = (): void => {
      this.#servers.delete(server);
      if (this.#servers.size === 0) this.#serversEnded.resolve();
    };
    server.ended.then(remove, remove);
  }

  async #close(worker: ClosableWorker): Promise<void> {
    // No other instance can take over a subscription that ends with its consumer. So a worker with a non-durable
    // subscription or a non-persistent topic stays until the last request is answered.
    if (!worker.isDurable) return this.#serve(worker, () => true);
    const stopped = this.#stop(worker);
    const hasSlowRequest = this.#watchRequests();
    while (this.#mayServe(worker)) {
      if (hasSlowRequest() && worker.mayHaveStandIn) {
        const standIn = await this.#createStandIn(worker);
        if (standIn === undefined) break;
        await this.#serve(standIn, hasSlowRequest);
      }
      await this.#nextCheck();
    }
    await stopped;
  }

  /**
   * Returns a function that says whether a request has stayed unanswered since its previous call. A response that has
   * begun but not ended, such as a stream, counts only in Express, and only once the server has stopped listening,
   * after `lameDuckMs`.
   */
  #watchRequests(): () => boolean {
    let previous = new Set<object>();
    return () => {
      const unanswered = [...this.#servers].flatMap((server) => [...server.unanswered()]);
      const isSlow = unanswered.some((request) => previous.has(request));
      previous = new Set(unanswered);
      return isSlow;
    };
  }

  async #createStandIn(worker: ClosableWorker): Promise<ClosableWorker | undefined> {
    const unneeded = new AbortController();
    void this.#serversEnded.promise.then(() => unneeded.abort());
    try {
      return await this.#create(worker, unneeded.signal);
    } catch (error) {
      // A busy subscription has another instance.
      if (unneeded.signal.aborted || hasCode(error, "ALREADY_CLOSED") || hasCode(error, "CONSUMER_BUSY"))
        return undefined;
      const text = `worker "${worker.subscription}" on ${worker.topic} cannot serve the last HTTP requests`;
      warnOnce(this.#logger, "PULSEWIRE_WORKER_ERROR", `${text}: ${reasonOf(error)}`);
      return undefined;
    }
  }

  #serve(worker: ClosableWorker, isNeeded: () => boolean): Promise<void> {
    const serve = async (): Promise<void> => {
      for (let isOn = true; isOn && this.#mayServe(worker); isOn = isNeeded()) await this.#nextCheck();
      await this.#stop(worker);
    };
    const work = serve();
    for (const server of this.#servers) server.onWork?.(work);
    return work;
  }

  #mayServe({ callMs }: ClosableWorker): boolean {
    const nowMs = this.#clock.monotonicNow();
    return this.#servers.size > 0 && nowMs < this.#drainAtMs && nowMs + CALL_MARGIN * callMs < this.#deadlineMs;
  }

  async #nextCheck(): Promise<void> {
    const due = new Deferred<void>();
    const timer = this.#clock.setTimeout(() => due.resolve(), CHECK_MS);
    await Promise.race([due.promise, this.#serversEnded.promise]);
    this.#clock.clearTimeout(timer);
  }

  #stop(worker: ClosableWorker): Promise<void> {
    this.#stopped.add(worker);
    return worker.stopListener(Math.max(1, Math.ceil(this.#deadlineMs - this.#clock.monotonicNow())));
  }
}
