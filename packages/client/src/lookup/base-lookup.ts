import { TopicName } from "@pulsewire/protocol";
import {
  anySignal,
  Backoff,
  type Clock,
  classicNameOf,
  formatServiceHost,
  type Random,
  withDeadline,
} from "@pulsewire/protocol/internal";
import type { BrokerAddress, HostPort } from "../connection/broker-address.ts";
import type { ResolvedClientOptions } from "../connection/client-options.ts";
import {
  PulsarError,
  type PulsarErrorCode,
  TimeoutError,
  TooManyRequestsError,
  TopicNotFoundError,
} from "../errors.ts";
import type { CallOptions } from "../options/call-options.ts";
import type { Limiter } from "../util/limiter.ts";
import { sleep } from "../util/sleep.ts";
import type { TopicSchema } from "./lookup-service.ts";
import { OutageWarning } from "./outage-warning.ts";
import type { ServiceHosts } from "./service-hosts.ts";

/** The client's options, plus the service URL to query. */
export interface LookupSettings extends ResolvedClientOptions {
  readonly hosts: ServiceHosts;
  /** Limits concurrent lookups. The rest are queued. */
  readonly inFlight: Limiter;
  /** Whether the service URL uses TLS, which selects the brokers' TLS addresses. */
  readonly usesTls: boolean;
  readonly clock: Clock;
  readonly random: Random;
}

export interface LookupCall {
  /** The topic or namespace to look up. */
  readonly topic: string;
  readonly signal: AbortSignal | undefined;
  readonly deadline: number;
  /** The service host for the current attempt. */
  host: HostPort;
}

// The host is unreachable or broken (LOOKUP includes HTTP 500): try each of the others once, without a delay.
const HOST_FAILED: ReadonlySet<PulsarErrorCode> = new Set([
  "CONNECT",
  "NOT_CONNECTED",
  "TIMEOUT",
  "TLS",
  "BROKER_METADATA",
  "LOOKUP",
  "UNKNOWN_SERVER_ERROR",
] as const);
// The host is overloaded or still starting: retry later, on another host if there is one.
const HOST_BUSY: ReadonlySet<PulsarErrorCode> = new Set(["TOO_MANY_REQUESTS", "SERVICE_NOT_READY"] as const);

const MAX_CACHED_SCHEMAS = 1000;

function schemaKeyPrefixOf(topic: string): string {
  return `${TopicName.parse(classicNameOf(topic)).partitionedTopic.toString()} `;
}

/** Gives binary and HTTP lookups a concurrency limit, a timeout, host failover and a schema cache. */
export abstract class BaseLookup {
  protected readonly options: LookupSettings;
  /** Schema versions, oldest first. Shared by a topic's partitions. */
  readonly #schemas = new Map<string, Promise<TopicSchema | undefined>>();
  readonly #closed: AbortController = new AbortController();
  readonly #outageWarning: OutageWarning;

  constructor(options: LookupSettings) {
    this.options = options;
    this.#outageWarning = new OutageWarning(options.clock, options.logger);
  }

  /** Ends the lookups that are backing off. The others end with their connections. */
  close(error: PulsarError): void {
    this.#closed.abort(error);
  }

  async lookup(topic: string, options: CallOptions = {}): Promise<BrokerAddress> {
    const address = await this.run(topic, options.signal, (call) => this.findBroker(call));
    // The caller may attach to a recreated topic or to another cluster behind this URL, with other version numbers.
    const prefix = schemaKeyPrefixOf(topic);
    for (const key of this.#schemas.keys()) if (key.startsWith(prefix)) this.#schemas.delete(key);
    return address;
  }

  protected abstract findBroker(call: LookupCall): Promise<BrokerAddress>;

  schema(topic: string, version?: Uint8Array): Promise<TopicSchema | undefined> {
    if (version === undefined) return this.#findSchema(topic, version);
    const key = schemaKeyPrefixOf(topic) + Buffer.from(version).toString("hex");
    const known = this.#schemas.get(key);
    if (known !== undefined) return known;
    const pending = this.#findSchema(topic, version);
    const forget = (): void => {
      if (this.#schemas.get(key) === pending) this.#schemas.delete(key);
    };
    const [oldest] = this.#schemas.keys();
    if (oldest !== undefined && this.#schemas.size >= MAX_CACHED_SCHEMAS) this.#schemas.delete(oldest);
    this.#schemas.set(key, pending);
    // Misses and failures are not cached.
    pending.then((schema) => {
      if (schema === undefined) forget();
    }, forget);
    return pending;
  }

  async #findSchema(topic: string, version: Uint8Array | undefined): Promise<TopicSchema | undefined> {
    try {
      return await this.requestSchema(topic, version);
    } catch (error) {
      // Brokers also return this for an existing topic that has no schema.
      if (error instanceof TopicNotFoundError) return undefined;
      throw error;
    }
  }

  protected abstract requestSchema(topic: string, version: Uint8Array | undefined): Promise<TopicSchema | undefined>;

  /**
   * Runs a lookup once a slot is free. Rejects with TooManyRequestsError if the queue is full, TimeoutError, the
   * signal's reason or the lookup's own error.
   */
  protected async run<T>(
    topic: string,
    signal: AbortSignal | undefined,
    request: (call: LookupCall) => Promise<T>,
  ): Promise<T> {
    const { inFlight, lookupTimeoutMs, clock, hosts } = this.options;
    const call: LookupCall = { topic, signal, deadline: clock.monotonicNow() + lookupTimeoutMs, host: hosts.current };
    await this.#acquireSlot(call);
    try {
      return await this.#retry(call, request);
    } finally {
      inFlight.release(1);
    }
  }

  async #acquireSlot(call: LookupCall): Promise<void> {
    const { inFlight, maxLookupRequests, concurrentLookupRequests, lookupTimeoutMs, clock } = this.options;
    if (inFlight.tryAcquire(1)) return;
    if (inFlight.waiting >= Math.max(1, maxLookupRequests - concurrentLookupRequests)) {
      const message = `too many lookups: ${inFlight.used} in flight and ${inFlight.waiting} queued`;
      throw new TooManyRequestsError(message, { topic: call.topic });
    }
    const deadline = { clock, timeoutMs: lookupTimeoutMs, signal: call.signal, onTimeout: () => this.timeout(call) };
    await withDeadline(deadline, (signal) => inFlight.acquire(1, signal));
  }

  async #retry<T>(call: LookupCall, request: (call: LookupCall) => Promise<T>): Promise<T> {
    const { hosts, clock, random, backoff, logger } = this.options;
    const delays = new Backoff(backoff, random);
    let untried = hosts.count - 1;
    for (;;) {
      call.host = hosts.current;
      try {
        const result = await request(call);
        this.#outageWarning.stop();
        return result;
      } catch (error) {
        if (!PulsarError.isPulsarError(error)) throw error;
        this.#outageWarning.onFailure(call.host, error);
        const isBusy = HOST_BUSY.has(error.code);
        if (!isBusy && !HOST_FAILED.has(error.code)) throw error;
        hosts.onFailed(call.host);
        // The other hosts would fail at once too, which would bring the next call back to this one.
        if (call.signal?.aborted) throw error;
        if (isBusy) {
          const delayMs = delays.next();
          // Only overload is retried here. ServiceNotReady may be specific to the topic, so the caller retries it.
          if (error.code !== "TOO_MANY_REQUESTS" || clock.monotonicNow() + delayMs >= call.deadline) throw error;
          logger.debug("too many lookups, backing off", { topic: call.topic, delayMs });
          const { signal: closed } = this.#closed;
          await sleep(delayMs, clock, call.signal === undefined ? closed : anySignal(call.signal, closed));
        } else {
          if (untried === 0 || clock.monotonicNow() >= call.deadline) throw error;
          untried -= 1;
        }
      }
    }
  }

  /** Returns the time until the deadline, at least 1 ms. */
  protected remainingMs(call: LookupCall): number {
    return Math.max(1, call.deadline - this.options.clock.monotonicNow());
  }

  protected timeout({ topic, host }: LookupCall): PulsarError {
    return new TimeoutError(
      `timed out after ${this.options.lookupTimeoutMs} ms waiting for the lookup at ${formatServiceHost(host)}`,
      { topic },
    );
  }
}
