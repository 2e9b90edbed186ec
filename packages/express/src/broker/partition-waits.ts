import { setTimeout as sleep } from "node:timers/promises";
import { ConnectError, type PulsarClient } from "@pulsewire/client";
import { isOperatorFault, retriedRefusalOf, type WhileDisconnected } from "@pulsewire/client/internal";
import { onAbort } from "@pulsewire/protocol/internal";
import type { HttpProblem } from "../http/http-problem.ts";
import type { PendingRequests } from "../http/pending-requests.ts";
import { tooMany, unavailable } from "../http/problem-of.ts";
import type { Availability } from "./availability.ts";

const CHECK_INTERVAL_MS = 100;

export interface PartitionWaitOptions {
  readonly attachTimeoutMs: number;
  /** The user's `connectTimeoutMs`, which also limits how long a partition may be away. */
  readonly givenConnectTimeoutMs: number | undefined;
  /** For each partition, or 0 for no limit. */
  readonly maxPendingMessages: number;
}

interface Waiter {
  readonly topic: string;
  /** The `performance.now()` time at which the partition lost its broker. */
  readonly lostAt: number;
  readonly endsAt: number;
  readonly withdraw: (error: unknown) => void;
}

/**
 * Decides how long a publish waits for a partition that has no broker. A message that gives up was never sent. It gives
 * up early if the partition has already been missing for the whole time, if no broker answers, or if the broker refuses
 * the reconnect.
 */
export class PartitionWaits {
  readonly #client: PulsarClient;
  readonly #availability: Availability;
  readonly #pending: PendingRequests;
  readonly #options: PartitionWaitOptions;
  readonly #waiters: Set<Waiter> = new Set();
  #isWatching = false;

  constructor(
    client: PulsarClient,
    availability: Availability,
    pending: PendingRequests,
    options: PartitionWaitOptions,
  ) {
    this.#client = client;
    this.#availability = availability;
    this.#pending = pending;
    this.#options = options;
  }

  /**
   * @param deadline the call's own timeout, if the user set one
   * @param connectsOnDemand whether the producer only looks for a broker while a message waits
   */
  whileDisconnected(
    deadline: { readonly signal: AbortSignal; readonly timeoutMs: number } | undefined,
    connectsOnDemand: boolean,
  ): WhileDisconnected {
    const { attachTimeoutMs, givenConnectTimeoutMs, maxPendingMessages } = this.#options;
    const limitMs = Math.max(attachTimeoutMs, deadline?.timeoutMs ?? 0);
    return ({ topic, disconnectedMs, waitingMessages }, withdraw) => {
      const now = performance.now();
      const lostAt = now - disconnectedMs;
      const endsAt = givenConnectTimeoutMs === undefined ? now + limitMs : lostAt + givenConnectTimeoutMs;
      const waiter = { topic, lostAt, endsAt, withdraw };
      // A move would have ended by now, so callers should not queue up.
      const problem = this.#problemOf(waiter, disconnectedMs > (givenConnectTimeoutMs ?? limitMs));
      // If nothing is reconnecting, the latest check may date from an outage that has long ended.
      const needsNewCheck = connectsOnDemand && waitingMessages === 0;
      if (problem !== undefined && !needsNewCheck) {
        void this.#availability.cluster.run();
        throw problem;
      }
      // The other partitions' requests need room too.
      if (this.#pending.isHalfFull || (maxPendingMessages > 0 && waitingMessages >= maxPendingMessages)) {
        throw tooMany(429, "Too many messages are pending.");
      }
      this.#waiters.add(waiter);
      if (!this.#isWatching) void this.#watch();
      const stopListening = onAbort(deadline?.signal, () => withdraw(this.#problemOf(waiter, true)));
      return () => {
        this.#waiters.delete(waiter);
        stopListening();
      };
    };
  }

  async #watch(): Promise<void> {
    this.#isWatching = true;
    while (this.#waiters.size > 0) {
      await this.#availability.cluster.run();
      for (const waiter of this.#waiters) {
        const problem = this.#problemOf(waiter, performance.now() >= waiter.endsAt);
        if (problem !== undefined) waiter.withdraw(problem);
      }
      await sleep(CHECK_INTERVAL_MS, undefined, { ref: false });
    }
    this.#isWatching = false;
  }

  /** Returns the reason to stop waiting, if there is one. */
  #problemOf({ topic, lostAt }: Waiter, isOverdue: boolean): HttpProblem | undefined {
    const { cluster, graceMs } = this.#availability;
    if (cluster.error !== undefined && !cluster.isWaitingForIssuer) return this.#availability.noBroker(cluster.error);
    const awayMs = performance.now() - lostAt;
    const refusal = retriedRefusalOf(this.#client, topic);
    // A broker may refuse briefly, such as while it still holds the previous registration.
    if (awayMs > graceMs && isOperatorFault(refusal)) return unavailable(refusal);
    if (!isOverdue) return undefined;
    return unavailable(new ConnectError(`${topic} has had no broker for ${Math.round(awayMs)} ms`, { cause: refusal }));
  }
}
