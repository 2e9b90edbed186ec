import {
  AlreadyClosedError,
  NotConnectedError,
  PulsarError,
  type PulsarErrorContext,
  TimeoutError,
  UnknownServerError,
} from "../errors.ts";
import type { Socket, SocketEnd } from "../socket/socket.ts";
import type { Timer } from "../util/clock.ts";
import { Deferred, rejected } from "../util/deferred.ts";
import { Backoff } from "./backoff.ts";
import { KeepAlive } from "./keep-alive.ts";
import type { SessionEnvironment } from "./session-environment.ts";
import { errorOfEnd, isFinal, type SessionKind } from "./session-errors.ts";
import { createSocketRequest } from "./socket-request.ts";

/** Public states of a producer, consumer or reader. */
export type SessionState = "connecting" | "ready" | "reconnecting" | "closing" | "closed" | "failed";

/** A change of that state. */
export interface StateChange {
  readonly state: SessionState;
  /** Why, for `reconnecting` and `failed`. */
  readonly error?: PulsarError | undefined;
}

/** What a producer, consumer or reader does for its session. None of these may call users' code synchronously. */
export interface SessionLink {
  readonly kind: SessionKind;
  readonly errorContext: PulsarErrorContext;
  /** Path and parameters of the next attempt. */
  path(): string | Promise<string>;
  /** A text that the service answers and that changes nothing, for hosts that cannot ping. */
  heartbeat(): string;
  /** The session is ready as of this call. */
  onReady(): void;
  /** @throws anything for a text that the service would not send: the session is opened anew */
  onText(text: string): void;
  /** The session was ready and is not any more; it reconnects by itself. */
  onDisconnected(error: PulsarError): void;
  /** Told of every change, right after it. */
  onStateChange(change: StateChange): void;
}

/** One try to open a socket, and the socket that came of it. */
interface Attempt {
  timer: Timer | undefined;
  socket: Socket | undefined;
}

type State =
  | { readonly kind: "connecting"; readonly attempt: Attempt }
  | { readonly kind: "reconnecting"; readonly attempt: Attempt }
  | { readonly kind: "ready"; readonly attempt: Attempt; readonly keepAlive: KeepAlive; readonly since: number }
  | { readonly kind: "closing"; readonly attempt: Attempt; readonly done: Deferred<void> }
  | { readonly kind: "closed" }
  | { readonly kind: "failed"; readonly error: PulsarError };

/** How long a goodbye may take before the connection is dropped. */
const CLOSE_TIMEOUT_MS = 5000;

/**
 * Keeps one producer, consumer or reader connected: opens a socket, notices its loss, backs off, tries again, until it is
 * closed or fails for good. Events of a socket that is no longer the current one are ignored.
 */
export class Session {
  readonly #link: SessionLink;
  readonly #environment: SessionEnvironment;
  readonly #backoff: Backoff;
  readonly #opening: Deferred<void> = new Deferred();
  #openingTimer: Timer | undefined;
  #state: State = { kind: "connecting", attempt: { timer: undefined, socket: undefined } };
  #lastError: PulsarError | undefined;
  #hasBeenReady = false;
  #hasServed = false;
  #lastDelayMs = 0;

  constructor(link: SessionLink, environment: SessionEnvironment) {
    this.#link = link;
    this.#environment = environment;
    this.#backoff = new Backoff(environment.options.backoff, environment.random);
  }

  get state(): SessionState {
    return this.#state.kind;
  }

  /** What calls are refused with once the session is over. */
  get endError(): PulsarError {
    if (this.#state.kind === "failed") return this.#state.error;
    return new AlreadyClosedError(`the ${this.#link.kind} is closed`, this.#link.errorContext);
  }

  /**
   * Connects for the first time, to be called once. Errors that may pass are retried until the operation timeout and then
   * reported as they were last; final ones reject at once. A rejected session is failed, an aborted one closed.
   */
  open(signal?: AbortSignal): Promise<void> {
    if (signal?.aborted) {
      void this.close();
      return rejected(signal.reason);
    }
    const { clock, options } = this.#environment;
    const { promise } = this.#opening;
    this.#openingTimer = clock.setTimeout(() => this.#onLate(), options.operationTimeoutMs, true);
    const onAbort = (): void => {
      this.#opening.reject(signal?.reason);
      void this.close();
    };
    signal?.addEventListener("abort", onAbort);
    this.#attempt("connecting", 0);
    const settled = (): void => {
      clock.clearTimeout(this.#openingTimer);
      signal?.removeEventListener("abort", onAbort);
    };
    promise.then(settled, settled);
    return promise;
  }

  /** Sends a text if the session is ready; says whether it is. */
  send(text: string): boolean {
    if (this.#state.kind !== "ready") return false;
    this.#state.attempt.socket?.send(text);
    return true;
  }

  /** Event: the service has done what the session is for. A loss after that begins with the shortest delay. */
  served(): void {
    this.#hasServed = true;
  }

  /** Gives the present socket up and opens another one. */
  reconnect(error: PulsarError): void {
    if (this.#state.kind === "ready") this.#lose(this.#state.attempt, error);
  }

  /** Ends the session with an error. Ignored once it is closing, closed or failed. */
  fail(error: PulsarError): void {
    const state = this.#state;
    if (state.kind === "closing" || state.kind === "closed" || state.kind === "failed") return;
    this.#enter({ kind: "failed", error }, error);
    state.attempt.socket?.terminate();
    this.#opening.reject(error);
  }

  /** Ends the session: what was sent before still goes out. Never rejects. */
  close(): Promise<void> {
    const state = this.#state;
    switch (state.kind) {
      case "closing":
        return state.done.promise;
      case "closed":
      case "failed":
        return Promise.resolve();
      case "connecting":
      case "reconnecting":
        this.#enter({ kind: "closed" });
        state.attempt.socket?.terminate();
        this.#opening.reject(this.endError);
        return Promise.resolve();
      case "ready": {
        const done = new Deferred<void>();
        const { attempt } = state;
        this.#enter({ kind: "closing", attempt, done });
        attempt.timer = this.#environment.clock.setTimeout(() => attempt.socket?.terminate(), CLOSE_TIMEOUT_MS);
        attempt.socket?.close();
        return done.promise;
      }
    }
  }

  #attempt(kind: "connecting" | "reconnecting", delayMs: number): void {
    const attempt: Attempt = { timer: undefined, socket: undefined };
    this.#lastDelayMs = delayMs;
    this.#hasServed = false;
    this.#enter({ kind, attempt }, this.#lastError);
    // No socket may be open now, and a process that waits for its service to come back must not end.
    if (delayMs > 0) attempt.timer = this.#environment.clock.setTimeout(() => this.#dial(attempt), delayMs, true);
    else this.#dial(attempt);
  }

  #dial(attempt: Attempt): void {
    const { clock, options, platform } = this.#environment;
    const onTimeout = (): void => {
      this.#lose(attempt, new TimeoutError("no session within the time allowed", this.#link.errorContext));
    };
    attempt.timer = clock.setTimeout(onTimeout, options.connectionTimeoutMs, true);
    const open = async (): Promise<void> => {
      const request = await createSocketRequest(await this.#link.path(), options);
      if (!this.#isCurrent(attempt)) return;
      attempt.socket = platform.open(request, {
        onOpen: () => this.#onOpen(attempt),
        onText: (text) => this.#onText(attempt, text),
        onPong: () => this.#heard(attempt),
        onEnd: (end) => this.#onEnd(attempt, end),
      });
    };
    open().catch((error: unknown) => {
      const isTyped = PulsarError.isPulsarError(error);
      this.#lose(attempt, isTyped ? error : this.#unknown("no session could be opened", error));
    });
  }

  #onOpen(attempt: Attempt): void {
    if (!this.#isCurrent(attempt)) return;
    const { clock, options } = this.#environment;
    const ask = (): void => {
      const { socket } = attempt;
      if (socket?.ping === undefined) socket?.send(this.#link.heartbeat());
      else socket.ping();
    };
    const onSilent = (): void => {
      this.#lose(attempt, new NotConnectedError("the service has fallen silent", this.#link.errorContext));
    };
    const keepAlive = new KeepAlive(clock, options.keepAliveIntervalMs, ask, onSilent);
    this.#hasBeenReady = true;
    this.#enter({ kind: "ready", attempt, keepAlive, since: clock.monotonicNow() });
    this.#link.onReady();
    this.#opening.resolve();
  }

  #onText(attempt: Attempt, text: string): void {
    if (!this.#isCurrent(attempt) || this.#state.kind === "closing") return;
    this.#heard(attempt);
    try {
      this.#link.onText(text);
    } catch (error) {
      // Never the error itself: one about a value would be final.
      this.#lose(attempt, this.#unknown("the service broke the protocol", error));
    }
  }

  #heard(attempt: Attempt): void {
    if (this.#state.kind === "ready" && this.#state.attempt === attempt) this.#state.keepAlive.heard();
  }

  #onEnd(attempt: Attempt, end: SocketEnd): void {
    if (!this.#isCurrent(attempt)) return;
    const state = this.#state;
    if (state.kind === "closing") {
      this.#enter({ kind: "closed" });
      state.done.resolve();
      return;
    }
    this.#lose(attempt, errorOfEnd(end, this.#link.kind, state.kind === "ready", this.#link.errorContext));
  }

  /** The attempt, or the session that came of it, is over: fails for good or begins the next one. */
  #lose(attempt: Attempt, error: PulsarError): void {
    const state = this.#state;
    if (!this.#isCurrent(attempt) || state.kind === "closing") return;
    const { clock, options } = this.#environment;
    // An error such as a revoked permission may need an operator.
    const level = this.#hasBeenReady && !error.retryable ? "warn" : "info";
    options.logger[level]("disconnected", { ...this.#link.errorContext, code: error.code, error: error.message });
    this.#lastError = error;
    if (state.kind === "ready") {
      // A service that only accepts and closes, again and again, must not see the shortest delay each time.
      if (this.#hasServed || clock.monotonicNow() - state.since >= this.#lastDelayMs) this.#backoff.reset();
      this.#link.onDisconnected(error);
    }
    const { maxReconnects } = options.backoff;
    const isLast = maxReconnects > 0 && this.#hasBeenReady && this.#backoff.count >= maxReconnects;
    if (isLast || isFinal(error, !this.#hasBeenReady)) {
      this.fail(error);
      return;
    }
    const isUnreachable = error.code === "CONNECT" || error.code === "NOT_CONNECTED";
    this.#attempt(this.#hasBeenReady ? "reconnecting" : "connecting", this.#backoff.next(isUnreachable));
    attempt.socket?.terminate();
  }

  #onLate(): void {
    const { errorContext } = this.#link;
    this.fail(this.#lastError ?? new TimeoutError("no session within the time allowed", errorContext));
  }

  #isCurrent(attempt: Attempt): boolean {
    return "attempt" in this.#state && this.#state.attempt === attempt;
  }

  #unknown(what: string, cause: unknown): PulsarError {
    return new UnknownServerError(`${what}: ${String(cause)}`, { ...this.#link.errorContext, cause });
  }

  /** The one place where the state changes: undoes the timers of the former one. */
  #enter(next: State, error?: PulsarError): void {
    const former = this.#state;
    if ("attempt" in former) this.#environment.clock.clearTimeout(former.attempt.timer);
    if (former.kind === "ready") former.keepAlive.stop();
    this.#state = next;
    if (next.kind !== former.kind) this.#link.onStateChange({ state: next.kind, error });
  }
}
