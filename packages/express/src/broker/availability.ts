import { type PulsarClient, PulsarError } from "@pulsewire/client";
import { untilAborted } from "@pulsewire/protocol/internal";
import { unavailable } from "../http/problem-of.ts";

export interface AvailabilityOptions {
  /** Timeout for the first connection. */
  readonly connectTimeoutMs: number;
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
  readonly #options: AvailabilityOptions;
  readonly #stopListening: readonly (() => void)[];
  #connections = 0;
  /** Requests fail fast until this `performance.now()` time. */
  #unreachableUntil = 0;

  constructor(client: PulsarClient, options: AvailabilityOptions) {
    this.#options = options;
    // A client that is already in use has a connection.
    this.#connections = client.statistics().length > 0 ? 1 : 0;
    this.#stopListening = [
      client.on("connected", () => {
        this.#connections += 1;
        this.#unreachableUntil = 0;
      }),
      // A client supplied by the user may lose a connection that was never counted.
      client.on("disconnected", () => {
        this.#connections = Math.max(0, this.#connections - 1);
      }),
    ];
  }

  get connectTimeoutMs(): number {
    return this.#options.connectTimeoutMs;
  }

  get connections(): number {
    return this.#connections;
  }

  /** True if the brokers are known to be unreachable. */
  get isUnreachable(): boolean {
    return this.#connections === 0 && performance.now() < this.#unreachableUntil;
  }

  /**
   * Creates a producer, reader or consumer. Rejects with a 503 HttpProblem if no broker is reachable, with the abort
   * reason of `gone`, or with the client's error.
   *
   * @param create should stop when its signal aborts. A late result is closed.
   * @param gone aborts when the caller stops waiting
   */
  async attach<T extends Closable>(create: (signal: AbortSignal) => Promise<T>, gone?: AbortSignal): Promise<T> {
    if (this.isUnreachable) throw unavailable();
    const { connectTimeoutMs, attachTimeoutMs } = this.#options;
    const deadline = new AbortController();
    const onGone = (): void => deadline.abort(gone?.reason);
    const connect = setTimeout(() => {
      if (this.#connections > 0) return;
      this.#unreachableUntil = performance.now() + connectTimeoutMs;
      deadline.abort(unavailable());
    }, connectTimeoutMs);
    const attach = setTimeout(() => deadline.abort(unavailable()), attachTimeoutMs);
    gone?.addEventListener("abort", onGone);
    if (gone?.aborted) onGone();
    const creating = create(deadline.signal);
    try {
      // An aborted `create` may still wait for a silent broker while it cleans up.
      return await untilAborted(deadline.signal, () => creating);
    } catch (error) {
      creating.then((late) => late.close()).catch(() => {});
      // To the caller, an unresponsive broker is the same as an unreachable one.
      throw PulsarError.isPulsarError(error) && error.code === "TIMEOUT" ? unavailable() : error;
    } finally {
      clearTimeout(connect);
      clearTimeout(attach);
      gone?.removeEventListener("abort", onGone);
    }
  }

  close(): void {
    for (const stop of this.#stopListening) stop();
  }
}
