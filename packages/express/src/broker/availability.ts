import { ConnectError, type PulsarClient, PulsarError } from "@pulsewire/client";
import { refusesCredentials, retriedRefusalOf } from "@pulsewire/client/internal";
import { untilAborted } from "@pulsewire/protocol/internal";
import type { HttpProblem } from "../http/http-problem.ts";
import { problemOf, unavailable } from "../http/problem-of.ts";
import { ClusterCheck, slowIssuerOf } from "./cluster-check.ts";

const DEFAULT_CONNECT_TIMEOUT_MS = 900;

export interface AvailabilityOptions {
  /** The user's timeout for the first connection. Unlike the default, it includes the wait for an OAuth 2.0 token. */
  readonly givenConnectTimeoutMs: number | undefined;
  /** Overall timeout, which also applies once connected. */
  readonly attachTimeoutMs: number;
}

interface Closable {
  close(): Promise<void>;
}

/**
 * Tracks broker availability from the client's connections. After a connect timeout, requests fail fast for
 * `connectTimeoutMs` before the next attempt.
 */
export class Availability {
  readonly cluster: ClusterCheck;
  /** How long a lost connection or a refusal may last before requests stop waiting. */
  readonly graceMs: number;
  readonly #client: PulsarClient;
  readonly #options: AvailabilityOptions;
  readonly #stopListening: readonly (() => void)[];
  #connections = 0;
  #handshakes = 0;
  /** Requests fail fast until this `performance.now()` time. */
  #unreachableUntil = 0;
  /** Set once a token has outlasted `attachTimeoutMs`, so that later requests fail fast until a connection opens. */
  #isIssuerDown = false;

  constructor(client: PulsarClient, options: AvailabilityOptions) {
    this.#client = client;
    this.#options = options;
    this.graceMs = Math.min(this.connectTimeoutMs, DEFAULT_CONNECT_TIMEOUT_MS);
    this.cluster = new ClusterCheck(client, this.graceMs);
    // A client that is already in use has a connection.
    this.#connections = client.statistics().length > 0 ? 1 : 0;
    this.#stopListening = [
      client.on("connected", () => {
        this.#connections += 1;
        this.#handshakes += 1;
        this.#unreachableUntil = 0;
        this.#isIssuerDown = false;
        this.cluster.onAccepted();
      }),
      // A client supplied by the user may lose a connection that was never counted.
      client.on("disconnected", () => {
        this.#connections = Math.max(0, this.#connections - 1);
      }),
    ];
  }

  get connectTimeoutMs(): number {
    return this.#options.givenConnectTimeoutMs ?? DEFAULT_CONNECT_TIMEOUT_MS;
  }

  get connections(): number {
    return this.#connections;
  }

  /** True if the brokers are known to be unreachable. */
  get isUnreachable(): boolean {
    return this.#connections === 0 && performance.now() < this.#unreachableUntil;
  }

  /** Returns the 503 for a request whose open topic has no broker, and makes the readiness probe check the cluster. */
  noBroker(cause?: unknown): HttpProblem {
    this.cluster.onMissedBroker();
    return unavailable(cause);
  }

  /**
   * Creates a producer, reader or consumer. Rejects with a 503 HttpProblem if no broker is reachable, with the abort
   * reason of `gone`, or with the client's error.
   *
   * @param create should stop when its signal aborts. A late result is closed.
   * @param gone aborts when the caller stops waiting
   * @param topic lets a timeout name what the broker has answered for it
   */
  async attach<T extends Closable>(
    create: (signal: AbortSignal) => Promise<T>,
    gone?: AbortSignal,
    topic?: string,
  ): Promise<T> {
    const { connectTimeoutMs } = this;
    const { givenConnectTimeoutMs, attachTimeoutMs } = this.#options;
    const unreachable = (): HttpProblem =>
      unavailable(
        slowIssuerOf(this.#client) ?? new ConnectError(`no broker has answered within ${connectTimeoutMs} ms`),
      );
    if (this.isUnreachable) throw unreachable();
    const deadline = new AbortController();
    const onGone = (): void => deadline.abort(gone?.reason);
    const handshakes = this.#handshakes;
    let isOver = false;
    let isAnswered = false;
    // The cluster may answer over HTTP, or on a connection that is older than this object.
    const ask = async (): Promise<void> => {
      if (this.#connections > 0) return;
      await this.cluster.run();
      isAnswered = this.cluster.error === undefined;
    };
    const giveUpUnlessAnswered = async (): Promise<void> => {
      // The client drops a connection that reports a moving topic, but also one to a proxy without brokers.
      if (!isAnswered && this.#handshakes > handshakes) await ask();
      if (isOver || isAnswered || this.#connections > 0) return;
      this.#unreachableUntil = performance.now() + connectTimeoutMs;
      deadline.abort(unreachable());
    };
    let asking: NodeJS.Timeout | undefined;
    let connect: NodeJS.Timeout | undefined;
    // A broker cannot answer before the client has its token.
    const runOrRestart = (step: () => Promise<void>): void => {
      const waitsForToken = givenConnectTimeoutMs === undefined && !this.#isIssuerDown;
      if (waitsForToken && slowIssuerOf(this.#client) !== undefined) startConnectTimeout();
      else void step();
    };
    const startConnectTimeout = (): void => {
      clearTimeout(connect);
      asking = setTimeout(() => runOrRestart(ask), connectTimeoutMs / 2);
      connect = setTimeout(() => runOrRestart(giveUpUnlessAnswered), connectTimeoutMs);
    };
    startConnectTimeout();
    const attach = setTimeout(() => {
      const refusal = topic === undefined ? undefined : retriedRefusalOf(this.#client, topic);
      const slowIssuer = slowIssuerOf(this.#client);
      this.#isIssuerDown ||= slowIssuer !== undefined;
      const cause = refusal ?? slowIssuer;
      deadline.abort(
        unavailable(cause ?? new ConnectError(`no broker has opened the topic within ${attachTimeoutMs} ms`)),
      );
    }, attachTimeoutMs);
    gone?.addEventListener("abort", onGone);
    if (gone?.aborted) onGone();
    const creating = create(deadline.signal);
    try {
      // An aborted `create` may still wait for a silent broker while it cleans up.
      return await untilAborted(deadline.signal, () => creating);
    } catch (error) {
      creating.then((late) => late.close()).catch(() => {});
      if (refusesCredentials(error) && this.#connections === 0) this.cluster.error = error;
      if ((problemOf(error)?.status ?? 0) >= 500) this.cluster.onMissedBroker();
      // To the caller, an unresponsive broker is the same as an unreachable one.
      throw PulsarError.isPulsarError(error) && error.code === "TIMEOUT" ? unavailable(error) : error;
    } finally {
      isOver = true;
      clearTimeout(asking);
      clearTimeout(connect);
      clearTimeout(attach);
      gone?.removeEventListener("abort", onGone);
    }
  }

  close(): void {
    for (const stop of this.#stopListening) stop();
  }
}
