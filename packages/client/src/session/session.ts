import {
  Backoff,
  Deferred,
  isIssuerOutage,
  onAbort,
  parseMemberName,
  type Timer,
  untilAborted,
  waitFor,
} from "@pulsewire/protocol/internal";
import type { BrokerUrls, Connection, LinkHandler } from "../connection/connection.ts";
import { isUnreachable } from "../connection/outage.ts";
import type { ClientContext, SessionStateName } from "../core/client-context.ts";
import { AlreadyClosedError, NotConnectedError, PulsarError, TimeoutError, UnknownServerError } from "../errors.ts";
import { operatorLogOf } from "../faults/background-faults.ts";
import { isFinal } from "./retry-policy.ts";
import type { Attachment, Redirect, SessionKind } from "./session-types.ts";

/** For this many attempts, the broker may only be holding the session's own previous registration, or deleting its topic. */
const BUSY_ATTEMPTS = 6;

export interface SessionOptions
  extends Pick<
    ClientContext,
    "connector" | "clock" | "random" | "logger" | "backoff" | "reconnectLimiter" | "operationTimeoutMs" | "refusals"
  > {
  readonly kind: SessionKind;
  readonly topic: string;
  readonly attachment: Attachment;
}

/** One attempt: wait for the backoff, get a connection, then attach. */
interface Attempt {
  readonly abort: AbortController;
  readonly redirect: Redirect | undefined;
  timer: Timer | undefined;
  isBackingOff: boolean;
  /** Set if `retryNow()` has cut its backoff short. */
  isEarly?: true;
  /** Set once connected. */
  connection: Connection | undefined;
  isSettled: boolean;
}

type State =
  | { readonly kind: "connecting"; readonly attempt: Attempt | undefined; readonly opening: Opening }
  | { readonly kind: "ready"; readonly connection: Connection; readonly since: number }
  | { readonly kind: "reconnecting"; readonly attempt: Attempt }
  | { readonly kind: "closing"; readonly done: Promise<void> }
  | { readonly kind: "closed" }
  | { readonly kind: "failed"; readonly error: PulsarError };

/** State used only during open(). */
interface Opening {
  readonly result: Deferred<void>;
  /** Monotonic time at which open() times out. */
  deadline: number;
  timer: Timer | undefined;
  lastError: PulsarError | undefined;
}

/**
 * Keeps a producer or consumer attached to its topic's broker, reconnecting with backoff until it closes or fails
 * permanently. The session decides when to attach, and its {@link Attachment} sends the commands.
 *
 * Events from stale connections are ignored. Abandoned attempts are detached so that the broker keeps no orphaned
 * producer or consumer.
 */
export class Session {
  readonly #options: SessionOptions;
  readonly #backoff: Backoff;
  /** Pending `whenReady()` calls. */
  readonly #waiters = new Set<Deferred<Connection>>();
  readonly #detaching: Set<Promise<void>> = new Set();
  #state: State;
  /** The connection on which the broker may still have the attachment that {@link reconnect} gave up. */
  #abandoned: Connection | undefined;
  #epoch = 0;
  #disconnects = 0;
  #hasBeenReady = false;
  #reportedCode: string | undefined;
  #lastDelayMs = 0;
  /** Whether the current attempt or attachment followed a redirect. */
  #wasRedirected = false;
  #hadTraffic = false;
  /** Monotonic time of {@link markBroken} for the current attachment. */
  #brokenAtMs: number | undefined;
  /** Set once the topic has migrated to another cluster. */
  #cluster: BrokerUrls | undefined;
  /** Settles when the latest attempt ends. Attempts are serialised because they would share an id on one connection. */
  #running: Promise<void> = Promise.resolve();

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#backoff = new Backoff(options.backoff, options.random);
    const result = new Deferred<void>().ignoreRejection();
    const opening: Opening = { result, deadline: Number.POSITIVE_INFINITY, timer: undefined, lastError: undefined };
    this.#state = { kind: "connecting", attempt: undefined, opening };
  }

  get state(): SessionStateName {
    return this.#state.kind;
  }

  /** Undefined unless the session is ready. */
  get connection(): Connection | undefined {
    return this.#state.kind === "ready" ? this.#state.connection : undefined;
  }

  /** How often an attachment has ended. The next one may use the same connection. */
  get disconnects(): number {
    return this.#disconnects;
  }

  /** Undefined unless the session has failed. */
  get error(): PulsarError | undefined {
    return this.#state.kind === "failed" ? this.#state.error : undefined;
  }

  /**
   * Attaches for the first time. Call once. Retries transient errors until the operation timeout, then rejects with the
   * last one. Other errors reject immediately. An error leaves the session failed, and an abort leaves it closed.
   */
  open(signal?: AbortSignal): Promise<void> {
    const state = this.#state;
    if (state.kind !== "connecting" || state.attempt !== undefined) {
      return Promise.reject(this.#closedError());
    }
    const { opening } = state;
    const { clock, operationTimeoutMs } = this.#options;
    opening.deadline = clock.monotonicNow() + operationTimeoutMs;
    opening.timer = clock.setTimeout(() => this.#onDeadline(), operationTimeoutMs);
    this.#startAttempt(0, undefined);
    if (signal === undefined) return opening.result.promise;
    const cancel = (): void => {
      opening.result.reject(signal.reason);
      void this.close();
    };
    if (signal.aborted) cancel();
    return opening.result.promise.finally(onAbort(signal, cancel));
  }

  /** Resolves with the connection once ready. Rejects on timeout, or if the session closes or fails first. */
  whenReady(options: { signal?: AbortSignal | undefined; timeoutMs?: number | undefined } = {}): Promise<Connection> {
    const state = this.#state;
    if (state.kind === "ready") return Promise.resolve(state.connection);
    if (state.kind !== "connecting" && state.kind !== "reconnecting") return Promise.reject(this.#closedError());
    const { clock, topic } = this.#options;
    const onTimeout = (): PulsarError =>
      new TimeoutError(`timed out after ${options.timeoutMs} ms waiting for a connection`, { topic });
    const waiter = new Deferred<Connection>().ignoreRejection();
    this.#waiters.add(waiter);
    return waitFor(waiter.promise, { ...options, clock, onTimeout }).finally(() => this.#waiters.delete(waiter));
  }

  /** Call on a receipt or message. It proves that the attachment works, so the next disconnect resets the backoff. */
  resetBackoff(): void {
    if (this.#brokenAtMs === undefined) this.#hadTraffic = true;
  }

  /** Call when the attachment stops working before it disconnects. Later time and traffic do not reset the backoff. */
  markBroken(): void {
    this.#brokenAtMs ??= this.#options.clock.monotonicNow();
  }

  /** Reconnects if the lost connection was the current one. */
  connectionLost(connection: Connection, error: PulsarError): void {
    this.#onDisconnect(connection, error, undefined, false);
  }

  /**
   * Handles CLOSE_PRODUCER, CLOSE_CONSUMER or a migration. A redirect is followed immediately, and an assigned broker
   * is tried only once. Consecutive redirects with no traffic between them back off, because brokers may redirect in a
   * loop.
   */
  closedByBroker(connection: Connection, redirect: Redirect | undefined): void {
    const error = new NotConnectedError("closed by the broker", { topic: this.#options.topic });
    this.#onDisconnect(connection, error, redirect, false);
  }

  /**
   * Drops the current attachment and attaches again, e.g. after a SEND_ERROR.
   *
   * @param options.isExpected skips the backoff, for operations such as seek
   * @param options.isStillAttached whether the broker keeps the attachment until it is replaced or closed
   */
  reconnect(
    reason: PulsarError,
    options: { readonly isExpected?: boolean; readonly isStillAttached?: boolean } = {},
  ): void {
    const { connection } = this;
    if (connection === undefined) return;
    if (options.isStillAttached) this.#abandoned = connection;
    this.#onDisconnect(connection, reason, undefined, options.isExpected === true);
  }

  /** Ends the current backoff, unless that would use up a limited number of attempts sooner. */
  retryNow(): void {
    const attempt = "attempt" in this.#state ? this.#state.attempt : undefined;
    if (attempt?.isBackingOff !== true || (this.#options.backoff.maxReconnects ?? 0) > 0) return;
    this.#options.clock.clearTimeout(attempt.timer);
    attempt.isEarly = true;
    this.#schedule(attempt);
  }

  /** Ends the session with an error, e.g. for a terminated topic. Ignored once it is closing, closed or failed. */
  fail(error: PulsarError): void {
    const state = this.#state;
    if (state.kind === "closing" || state.kind === "closed" || state.kind === "failed") return;
    this.#enter({ kind: "failed", error });
    if (state.kind === "ready") this.#detach(state.connection);
    if (state.kind === "connecting") state.opening.result.reject(error);
    else this.#notify(() => this.#options.attachment.onFailed(error));
  }

  /**
   * Closes the session and cancels any running attempt. Resolves once everything is detached at the broker. Never
   * rejects, because an unreachable broker drops the producer or consumer anyway.
   *
   * @param beforeDetach runs first if attached, while frames still arrive. Resolves with false if the broker has
   *   already removed the attachment.
   */
  close(beforeDetach?: () => Promise<boolean>): Promise<void> {
    const state = this.#state;
    switch (state.kind) {
      case "closing":
        return state.done;
      case "closed":
      case "failed":
        return this.#settled();
      case "connecting":
      case "reconnecting":
      case "ready": {
        const finished = new Deferred<void>();
        this.#enter({ kind: "closing", done: finished.promise });
        if (state.kind === "connecting") state.opening.result.reject(this.#closedError());
        if (state.kind === "ready") this.#detach(state.connection, beforeDetach);
        void this.#settled().then(() => {
          this.#enter({ kind: "closed" });
          finished.resolve();
        });
        return finished.promise;
      }
    }
  }

  #onDisconnect(connection: Connection, error: PulsarError, redirect: Redirect | undefined, isExpected: boolean): void {
    const state = this.#state;
    switch (state.kind) {
      case "ready": {
        if (state.connection !== connection) return;
        this.#disconnects += 1;
        this.#options.attachment.release(connection);
        const attachedForMs = (this.#brokenAtMs ?? this.#options.clock.monotonicNow()) - state.since;
        this.#options.logger.info("disconnected", { topic: this.#options.topic, error: error.message });
        // Keep backing off from a broker that repeatedly accepts and then closes.
        if (this.#hadTraffic || attachedForMs >= this.#lastDelayMs) this.#backoff.reset();
        this.#startAttempt(isExpected || this.#followsImmediately(redirect) ? 0 : this.#backoff.next(), redirect);
        this.#notify(() => this.#options.attachment.onDisconnected?.(error));
        return;
      }
      case "connecting":
      case "reconnecting":
        // The event arrived before the attach result was processed.
        if (state.attempt?.connection === connection) this.#retry(error, redirect);
        return;
      case "closing":
      case "closed":
      case "failed":
        return;
    }
  }

  #startAttempt(delayMs: number, redirect: Redirect | undefined): void {
    const attempt: Attempt = {
      abort: new AbortController(),
      redirect,
      timer: undefined,
      isBackingOff: delayMs > 0,
      connection: undefined,
      isSettled: false,
    };
    const state = this.#state;
    this.#lastDelayMs = delayMs;
    this.#wasRedirected = redirect !== undefined;
    this.#hadTraffic = false;
    this.#brokenAtMs = undefined;
    if (redirect?.kind === "migrated") this.#cluster = redirect.urls;
    this.#enter(
      state.kind === "connecting"
        ? { kind: "connecting", attempt, opening: state.opening }
        : { kind: "reconnecting", attempt },
    );
    // There may be no open socket, so this timer must keep the process alive.
    if (delayMs > 0) attempt.timer = this.#options.clock.setTimeout(() => this.#schedule(attempt), delayMs, true);
    else this.#schedule(attempt);
  }

  #schedule(attempt: Attempt): void {
    attempt.isBackingOff = false;
    const waitMs = this.#state.kind === "reconnecting" ? this.#options.reconnectLimiter.reserve() : 0;
    if (waitMs > 0) attempt.timer = this.#options.clock.setTimeout(() => this.#run(attempt), waitMs, true);
    else this.#run(attempt);
  }

  #run(attempt: Attempt): void {
    attempt.timer = undefined;
    const previous = this.#running;
    this.#running = previous
      .then(() => this.#findAndAttach(attempt))
      .then(
        (connection) => this.#onAttached(attempt, connection),
        (error: unknown) => this.#onAttemptFailed(attempt, error),
      );
  }

  async #findAndAttach(attempt: Attempt): Promise<Connection> {
    const { signal } = attempt.abort;
    signal.throwIfAborted();
    const { connector, attachment, topic, clock, operationTimeoutMs } = this.#options;
    const { redirect } = attempt;
    const hint = redirect?.kind === "assigned" ? redirect.urls : undefined;
    const cluster = this.#cluster;
    const connection = await untilAborted(signal, () => connector.connect(topic, { signal, hint, cluster }));
    signal.throwIfAborted();
    attempt.connection = connection;
    // From here on, this attempt is responsible for the connection.
    if (this.#abandoned === connection) this.#abandoned = undefined;
    this.#detachAbandoned();
    const state = this.#state;
    const remainingMs =
      state.kind === "connecting" ? state.opening.deadline - clock.monotonicNow() : Number.POSITIVE_INFINITY;
    await attachment.attach(connection, {
      epoch: this.#epoch++,
      isFirst: !this.#hasBeenReady,
      signal,
      timeoutMs: Math.max(1, Math.min(operationTimeoutMs, remainingMs)),
      onQueued: () => this.#onQueued(attempt),
      link: this.#createLink(attempt, connection),
    });
    return connection;
  }

  #createLink(attempt: Attempt, connection: Connection): LinkHandler {
    const { attachment } = this.#options;
    let migration: Redirect | undefined;
    const onClosed = (redirect: Redirect | undefined): void => {
      if (attachment.onClosedByBroker === undefined) this.closedByBroker(connection, redirect);
      else attachment.onClosedByBroker(connection, redirect);
    };
    return {
      onTopicMigrated: (urls) => {
        migration = { kind: "migrated", urls };
        // The broker may never answer a pending PRODUCER or SUBSCRIBE. Once it has answered, it sends a close instead.
        if (!attempt.isSettled) onClosed(migration);
      },
      onClosedByBroker: (hint) => onClosed(hint === undefined ? migration : { kind: "assigned", urls: hint }),
      onConnectionClosed: (error) => this.connectionLost(connection, error),
    };
  }

  #onQueued(attempt: Attempt): void {
    const state = this.#state;
    if (state.kind !== "connecting" || state.attempt !== attempt) return;
    this.#options.clock.clearTimeout(state.opening.timer);
    state.opening.deadline = Number.POSITIVE_INFINITY;
  }

  #onAttached(attempt: Attempt, connection: Connection): void {
    attempt.isSettled = true;
    if (!this.#isCurrent(attempt)) {
      this.#detach(connection);
      return;
    }
    if (!connection.isOpen) {
      const { topic } = this.#options;
      this.#retry(new NotConnectedError("the connection closed while attaching", { topic }), undefined);
      return;
    }
    const state = this.#state;
    this.#hasBeenReady = true;
    this.#reportedCode = undefined;
    this.#enter({ kind: "ready", connection, since: this.#options.clock.monotonicNow() });
    this.#notify(() => this.#options.attachment.onReady(connection));
    if (state.kind === "connecting") state.opening.result.resolve();
    for (const waiter of this.#waiters) waiter.resolve(connection);
  }

  #onAttemptFailed(attempt: Attempt, error: unknown): void {
    attempt.isSettled = true;
    if (attempt.connection !== undefined) this.#detach(attempt.connection);
    if (!this.#isCurrent(attempt)) return;
    const { topic } = this.#options;
    if (isFinal(error, !this.#hasBeenReady)) {
      this.fail(
        PulsarError.isPulsarError(error)
          ? error
          : new UnknownServerError(`failed to attach: ${String(error)}`, { topic, cause: error }),
      );
      return;
    }
    this.#retry(error as PulsarError, undefined);
    this.#notify(() => this.#options.attachment.onAttemptFailed?.(error as PulsarError));
  }

  /** Starts the next attempt. An unfinished one is aborted, and detached when it settles. */
  #retry(error: PulsarError, redirect: Redirect | undefined): void {
    const state = this.#state;
    const { initialMs, maxMs, unreachableMaxMs, maxReconnects = 0 } = this.#options.backoff;
    if (state.kind === "reconnecting" && maxReconnects > 0 && this.#backoff.count >= maxReconnects) {
      this.fail(error);
      return;
    }
    const maxDelayMs = this.#isReachable(error) ? maxMs : unreachableMaxMs;
    let delayMs = this.#followsImmediately(redirect) ? 0 : this.#backoff.next(maxDelayMs);
    if (state.kind === "connecting") {
      const { opening } = state;
      const remainingMs = opening.deadline - this.#options.clock.monotonicNow();
      if (remainingMs < initialMs) {
        // The deadline cuts the last attempt short, so its timeout would hide the cause.
        this.fail((error.code === "TIMEOUT" && opening.lastError) || error);
        return;
      }
      opening.lastError = error;
      // Like the Java client, shorten the delay so that some attempts fall close to the deadline.
      delayMs = Math.min(delayMs, Math.ceil(remainingMs / 2));
    }
    const { topic, kind, logger } = this.#options;
    const isClaimed = this.#options.refusals?.record(this, topic, error) === true;
    // An error such as a revoked permission may need an operator.
    const mayBeErased = this.#mayBeErased(error);
    const usual = error.retryable || mayBeErased ? "info" : "warn";
    // Early attempts are too frequent for the log.
    const level = "attempt" in state && state.attempt?.isEarly ? "debug" : usual;
    logger[level]("failed to attach, retrying", { topic, kind, delayMs, code: error.code, error: error.message });
    if (state.kind === "reconnecting" && !isClaimed && !mayBeErased) this.#reportRefusal(error);
    this.#startAttempt(delayMs, redirect);
  }

  /** Apache Pulsar deletes a topic's schema first, and refuses any other until the topic is gone too. */
  #mayBeErased({ code }: PulsarError): boolean {
    const isEarly = this.#backoff.count < BUSY_ATTEMPTS;
    return code === "INCOMPATIBLE_SCHEMA" && isEarly && parseMemberName(this.#options.topic) !== undefined;
  }

  /** No call rejects while a session reconnects, so a refusal is printed, once until the session is ready again. */
  #reportRefusal(error: PulsarError): void {
    const { topic, kind, logger } = this.#options;
    const isBusy = error.code === "PRODUCER_BUSY" || error.code === "CONSUMER_BUSY";
    if (error.code === this.#reportedCode || (isBusy && this.#backoff.count < BUSY_ATTEMPTS)) return;
    if (isIssuerOutage(error)) {
      this.#reportedCode = error.code;
      operatorLogOf(logger).failure("issuer outage", "PULSEWIRE_ISSUER_UNAVAILABLE", "cannot reconnect", error.message);
      return;
    }
    const what = `the ${kind} on ${topic} is refused and keeps trying to reconnect`;
    if (operatorLogOf(logger).refusal(what, error)) this.#reportedCode = error.code;
  }

  #followsImmediately(redirect: Redirect | undefined): boolean {
    return redirect !== undefined && (!this.#wasRedirected || this.#hadTraffic);
  }

  /** Whether the current attempt reached a broker. */
  #isReachable(error: PulsarError): boolean {
    const state = this.#state;
    return ("attempt" in state && state.attempt?.connection !== undefined) || !isUnreachable(error);
  }

  #onDeadline(): void {
    const state = this.#state;
    if (state.kind !== "connecting") return;
    const { topic, kind, operationTimeoutMs } = this.#options;
    const message = `timed out after ${operationTimeoutMs} ms waiting for the ${kind} to attach`;
    this.fail(state.opening.lastError ?? new TimeoutError(message, { topic }));
  }

  #isCurrent(attempt: Attempt): boolean {
    const state = this.#state;
    return (state.kind === "connecting" || state.kind === "reconnecting") && state.attempt === attempt;
  }

  /** Performs every state transition, and cleans up the old state. */
  #enter(next: State): void {
    const previous = this.#state;
    const { clock } = this.#options;
    this.#state = next;
    if (!("attempt" in next)) this.#options.refusals?.clear(this);
    if (previous.kind === "connecting" || previous.kind === "reconnecting") {
      const { attempt } = previous;
      clock.clearTimeout(attempt?.timer);
      if (attempt !== undefined && !attempt.isSettled) attempt.abort.abort(this.#closedError());
    }
    if (previous.kind === "connecting" && next.kind !== "connecting") clock.clearTimeout(previous.opening.timer);
    if (next.kind === "closing" || next.kind === "failed") {
      const error = this.#closedError();
      for (const waiter of this.#waiters) waiter.reject(error);
      this.#waiters.clear();
      this.#detachAbandoned();
    }
  }

  #detachAbandoned(): void {
    if (this.#abandoned !== undefined) this.#detach(this.#abandoned);
    this.#abandoned = undefined;
  }

  /** Detaches from a connection; close() waits for it. */
  #detach(connection: Connection, beforeDetach?: () => Promise<boolean>): void {
    const { attachment, logger, topic } = this.#options;
    const detach = async (): Promise<void> => {
      const isAttached = beforeDetach === undefined || (await beforeDetach());
      attachment.release(connection);
      if (isAttached && connection.isOpen) await attachment.detach(connection);
    };
    const detaching = detach()
      .catch((error: unknown) => logger.debug("failed to detach from the broker", { topic, error }))
      .finally(() => this.#detaching.delete(detaching));
    this.#detaching.add(detaching);
  }

  /** Resolves when no attempt or detach is in progress. */
  async #settled(): Promise<void> {
    await this.#running;
    while (this.#detaching.size > 0) await Promise.all(this.#detaching);
  }

  #closedError(): PulsarError {
    const { topic, kind } = this.#options;
    return this.#state.kind === "failed"
      ? this.#state.error
      : new AlreadyClosedError(`the ${kind} is ${this.#state.kind}`, { topic });
  }

  #notify(callback: () => void): void {
    try {
      callback();
    } catch (error) {
      this.#options.logger.error("a session callback threw", { topic: this.#options.topic, error });
    }
  }
}
