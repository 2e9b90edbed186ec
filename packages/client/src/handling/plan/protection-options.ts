import { type BaseOptionReader, isRecord, MAX_TIMER_MS, type Resolved } from "@pulsewire/protocol/internal";

/** Thresholds of the circuit breaker. */
export interface CircuitBreakerOptions {
  /**
   * The number of different messages that must fail in a row to open the breaker. Default 5, or 2 where a failing
   * message holds up all later ones: with `ordering: "topic"`, and with `inline` retries without `ordering`.
   */
  readonly failureThreshold?: number | undefined;
  /** Milliseconds before the first probe (a trial call). The delay doubles until a probe succeeds. Default 500. */
  readonly minDelayMs?: number | undefined;
  /** Maximum milliseconds between probes. Default 10 000. */
  readonly maxDelayMs?: number | undefined;
  /**
   * How long failed messages may hold up untried ones, because of `ordering`, `keyGroups`, or the limit on waiting
   * messages in the `nack` and `inline` modes. The failed ones may be bad messages, so after this time their probes use
   * up attempts. Default 1 800 000 (30 minutes).
   */
  readonly maxBlockedMs?: number | undefined;
}

/** Protections of a worker or NestJS handler. All are off by default. */
export interface ProtectionOptions {
  /**
   * Stops handling when several different messages fail in a row, probes with backoff, and resumes after a success.
   * These failures use up no attempts. Errors that skip the retries do not count.
   *
   * A run of bad messages looks like an outage, so each round of probes also tries up to 32 new messages. The bad ones
   * use up their attempts once others succeed between their failures.
   *
   * The fault may be in one instance only, so on a Shared subscription an open breaker returns its messages to the
   * broker every 30 seconds. It keeps a partition's messages if that would repeat the finished part of a producer's
   * batch. In the `retryTopic` mode, it moves the rest of such a batch to the retry topic first.
   */
  readonly circuitBreaker?: boolean | CircuitBreakerOptions | undefined;
  /**
   * Dead-letters a message after it has ended this many processes. The first crash may go uncounted. The counts are
   * stored in the topic `pulsewire-crashes-<subscription>`, in the consumed topic's namespace.
   *
   * Before its last crash, the message runs alone, while the client's other handlers wait for up to five seconds. The
   * minimum is therefore 2. Prefer 3: with 2, all messages that were under way at any counted crash run one at a time.
   *
   * An instance writes up to two records to that topic for each message, and almost none if it is busy with quick jobs.
   * A client opens one producer, one reader and one consumer on it.
   */
  readonly maxCrashes?: number | false | undefined;
  /**
   * Republishes the slow jobs of a producer's batch one by one on the retry topic, so that idle instances can take
   * them. Requires a Shared subscription and the retry mode `retryTopic`, which becomes the default.
   */
  readonly shareWork?: boolean | undefined;
}

/** @param isSerial whether a failing message holds up all later ones */
export function readCircuitBreaker(
  read: BaseOptionReader,
  isSerial: boolean,
): Resolved<CircuitBreakerOptions> | undefined {
  const isValid = (value: unknown): value is boolean | object => typeof value === "boolean" || isRecord(value);
  const given = read.value("circuitBreaker", false, isValid, "a boolean or an object");
  if (given === false) return undefined;
  const nested = given === true ? undefined : read.nested("circuitBreaker");
  const integer = (name: string, fallback: number, min: number = 1): number =>
    nested?.integer(name, { default: fallback, min, max: MAX_TIMER_MS }) ?? fallback;
  const minDelayMs = integer("minDelayMs", 500);
  const options = {
    failureThreshold: integer("failureThreshold", isSerial ? 2 : 5),
    minDelayMs,
    maxDelayMs: integer("maxDelayMs", Math.max(10_000, minDelayMs), minDelayMs),
    maxBlockedMs: integer("maxBlockedMs", 1_800_000),
  };
  nested?.finish();
  return options;
}

export function readMaxCrashes(read: BaseOptionReader): number | undefined {
  const isValid = (value: unknown): value is number | false =>
    value === false || (Number.isSafeInteger(value) && (value as number) >= 2);
  return read.value("maxCrashes", false, isValid, "false or an integer of at least 2") || undefined;
}
