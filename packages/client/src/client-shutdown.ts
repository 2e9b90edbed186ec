import { setMaxListeners } from "node:events";
import { anySignal, onAbort, rejectedLater, waitFor } from "@pulsewire/protocol/internal";
import type { ResolvedClientOptions } from "./connection/client-options.ts";
import type { ClientContext, Closable } from "./core/client-context.ts";
import type { KeepAlive } from "./core/keep-alive.ts";
import { AlreadyClosedError, TimeoutError } from "./errors.ts";
import type { ClusterSwitch } from "./failover/cluster-switch.ts";
import { operatorLogOf } from "./faults/background-faults.ts";
import type { CallOptions } from "./options/call-options.ts";
import type { CloseClientOptions } from "./options/close-options.ts";
import type { PeriodicCheck } from "./session/periodic-check.ts";
import type { Transactions } from "./transaction/transactions.ts";

interface ClientParts extends Pick<ResolvedClientOptions, "serviceUrlProvider"> {
  readonly context: ClientContext;
  /** Aborted when `close()` must stop draining. */
  readonly forceClose: AbortController;
  readonly closables: Set<Closable>;
  readonly creating: ReadonlySet<Promise<Closable>>;
  readonly transactions: Transactions;
  readonly clusters: ClusterSwitch;
  readonly keepAlive: KeepAlive;
  readonly statisticsReports: PeriodicCheck;
}

type State = { readonly kind: "open" } | { readonly kind: "closing" | "closed"; readonly done: Promise<void> };

/** Closes a client's parts in order: listeners, the service URL provider, resources, transactions and connections. */
export class ClientShutdown {
  readonly #client: ClientParts;
  readonly #closing: AbortController = new AbortController();
  readonly #listenersDone: AbortController = new AbortController();
  /** Aborted by `close()`, to cancel the creation of consumers, readers and table views. */
  readonly closing: AbortSignal = this.#closing.signal;
  /** Aborted once `close()` has waited for the listeners, which may create producers and transactions until then. */
  readonly listenersDone: AbortSignal = this.#listenersDone.signal;
  #state: State = { kind: "open" };

  constructor(client: ClientParts) {
    this.#client = client;
    // Each in-flight call adds a listener, so Node's leak warning would be a false alarm.
    setMaxListeners(0, this.#closing.signal, this.#listenersDone.signal);
  }

  get state(): State["kind"] {
    return this.#state.kind;
  }

  /** A later call resolves with the first, and can cut the draining short. */
  close(options: CloseClientOptions): Promise<void> {
    if (!options.drain) this.#client.forceClose.abort();
    const listeners = Array.from(this.#client.closables, async (closable) =>
      closable.servesHandlers ? undefined : closable.stopListener?.(options.timeoutMs),
    );
    if (this.#state.kind === "open") this.#state = { kind: "closing", done: this.#close(listeners) };
    const { done } = this.#state;
    this.#scheduleForceClose(options, done);
    return done;
  }

  async #closeProvider(): Promise<void> {
    const { context, serviceUrlProvider } = this.#client;
    try {
      await serviceUrlProvider?.close();
    } catch (error) {
      operatorLogOf(context.logger).callbackFailure("serviceUrlProvider.close", error);
    }
  }

  async #close(listeners: readonly Promise<void>[]): Promise<void> {
    this.#closing.abort(closedError());
    this.#client.keepAlive.hold(this);
    void this.#client.statisticsReports.stop();
    const { signal } = this.#client.forceClose;
    const forceClose = (): void => this.#dropAll();
    if (signal.aborted) forceClose();
    else onAbort(signal, forceClose);
    await Promise.all(listeners);
    this.#listenersDone.abort(closedError());
    const { clock, operationTimeoutMs: timeoutMs } = this.#client.context;
    const onTimeout = (): TimeoutError =>
      new TimeoutError(`timed out after ${timeoutMs} ms waiting for the service URL provider to close`);
    // A custom provider may hang. Close it even on a forced close, since nothing else stops its timers.
    await waitFor(this.#closeProvider(), { signal, clock, timeoutMs, onTimeout }).catch(() => {});
    await Promise.allSettled(this.#client.creating);
    // The new resources are in `closables` by now, because their creators awaited these promises first.
    const drain = !signal.aborted;
    await Promise.allSettled([...this.#client.closables].map((closable) => closable.close({ drain })));
    for (const closable of this.#client.closables) this.#client.keepAlive.release(closable);
    this.#client.closables.clear();
    await this.#client.transactions.close();
    // Closes the connections, and ends what failed consumers are still waiting for.
    this.#client.forceClose.abort();
    this.#client.keepAlive.release(this);
    if (this.#state.kind === "closing") this.#state = { kind: "closed", done: this.#state.done };
  }

  /** Rejects pending operations and closes the connections, which fails all in-flight requests. */
  #dropAll(): void {
    this.#listenersDone.abort(closedError());
    for (const closable of this.#client.closables) closable.close({ drain: false }).catch(() => {});
    this.#client.transactions.drop();
    this.#client.clusters.close();
  }

  #scheduleForceClose({ timeoutMs, signal }: CloseClientOptions, done: Promise<void>): void {
    if (this.#client.forceClose.signal.aborted) return;
    const { clock } = this.#client.context;
    const forceClose = (): void => this.#client.forceClose.abort();
    const timer = timeoutMs === undefined ? undefined : clock.setTimeout(forceClose, timeoutMs, true);
    if (signal?.aborted) forceClose();
    const stopListening = onAbort(signal, forceClose);
    void done.then(() => {
      clock.clearTimeout(timer);
      stopListening();
    });
  }
}

/** @throws AlreadyClosedError */
export function requireOpen(until: AbortSignal): void {
  if (until.aborted) throw closedError();
}

/** Returns the signal that cancels a call. @throws AlreadyClosedError */
export function signalOf({ signal }: CallOptions, until: AbortSignal): AbortSignal {
  requireOpen(until);
  return signal === undefined ? until : anySignal(until, signal);
}

/** Returns the result of a call that a close or an abort has already decided. Its caller may catch the error and loop. */
export function earlyRefusalOf({ signal }: CallOptions, until: AbortSignal): Promise<never> | undefined {
  if (until.aborted) return rejectedLater(closedError());
  return signal?.aborted === true ? rejectedLater(signal.reason) : undefined;
}

function closedError(): AlreadyClosedError {
  return new AlreadyClosedError("the client is closed");
}
