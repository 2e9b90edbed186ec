import { setTimeout as sleep } from "node:timers/promises";
import { type PulsarClient, PulsarError, Schema } from "@pulsewire/client";
import { Backoff, DEFAULT_BACKOFF, isNonPersistent, resolvesWithin, systemClock } from "@pulsewire/protocol/internal";
import type { Availability } from "../broker/availability.ts";
import type { RouteLog } from "../http/route-log.ts";
import type { PullSubscription } from "./pull-options.ts";

interface Parts {
  readonly client: PulsarClient;
  readonly availability: Availability;
  readonly log: RouteLog;
}

/** The broker only retains messages for subscriptions that exist, and the first pull may be days away. */
export class SubscriptionCreation {
  readonly #allowed: PullSubscription;
  readonly #parts: Parts;
  readonly #closing: AbortController = new AbortController();
  #attempt: Promise<void> | undefined;

  /** Creates the subscription in the background, and retries until it exists. */
  constructor(allowed: PullSubscription, parts: Parts) {
    this.#allowed = allowed;
    this.#parts = parts;
    if (!isNonPersistent(allowed.topic)) void this.#run();
  }

  /** Never rejects. */
  async close(): Promise<void> {
    const { connections, graceMs } = this.#parts.availability;
    // A short-lived process may already have published to the topic.
    if (this.#attempt !== undefined && connections > 0) {
      await resolvesWithin(this.#attempt, graceMs, systemClock, true).catch(() => {});
    }
    this.#closing.abort();
  }

  async #run(): Promise<void> {
    const { signal } = this.#closing;
    const backoff = new Backoff(DEFAULT_BACKOFF, Math.random);
    let reported: string | undefined;
    while (!signal.aborted) {
      try {
        this.#attempt = this.#subscribe(signal);
        return await this.#attempt;
      } catch (error) {
        const code = PulsarError.isPulsarError(error) ? error.code : "";
        // A busy subscription exists, and the application may close a client that it has supplied.
        if (signal.aborted || code === "CONSUMER_BUSY" || code === "ALREADY_CLOSED") return;
        if (code !== reported) this.#report(error);
        reported = code;
      }
      await sleep(backoff.next(), undefined, { signal, ref: false }).catch(() => {});
    }
  }

  /** Bypasses `Availability`, because a failure here must not make requests fail fast. */
  async #subscribe(signal: AbortSignal): Promise<void> {
    // Any other schema, or none, could make the broker refuse a consumer that subscribes at the same time.
    const options = {
      ...this.#allowed,
      schema: Schema.autoConsume,
      subscriptionType: "Shared",
      startPaused: true,
    } as const;
    await (await this.#parts.client.subscribe(options, { signal })).close();
  }

  #report(error: unknown): void {
    const { subscription, topic } = this.#allowed;
    const { log } = this.#parts;
    const what = `a pull route could not create subscription "${subscription}" on ${topic}, and keeps trying`;
    if (log.refusal(what, error)) return;
    log.failure("missing subscription", "PULSEWIRE_REQUEST_FAILED", what, error, { level: "warn" });
  }
}
