import type { CallOptions } from "@pulsewire/client";
import { sleep } from "@pulsewire/client/internal";
import { systemClock } from "@pulsewire/protocol/internal";
import { PulsarAdminError, type PulsarAdminErrorCode } from "./errors.ts";
import type { WebService } from "./web-service.ts";

/** The default of `maxConnectionsPerHost`, which also bounds nested maps. */
const CONCURRENCY = 16;
/** The pauses after failed attempts. */
const BACKOFF_MS = [50, 100, 200, 400, 800, 1600];

/**
 * Pulsar answers with these while another client makes the same change, or while it is busy. A server error is final,
 * because it can leave a new subscription at the wrong position, which no inspection would show.
 */
const TRANSIENT: readonly PulsarAdminErrorCode[] = [
  "CONFLICT",
  "PRECONDITION_FAILED",
  "SERVICE_NOT_READY",
  "TOO_MANY_REQUESTS",
];
/** The answer to growing a topic that another client has just grown further. */
const UNPROCESSABLE = 422;
/** The one server error that is safe to repeat: the topic closed before the subscription was created. */
const CLOSED_BEFORE_CURSOR = /has already been closed.*openCursorFailed/s;

/** Returns undefined if the broker does not find the resource. */
export async function unlessMissing<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof PulsarAdminError && error.code === "NOT_FOUND") return undefined;
    throw error;
  }
}

/** Returns whether the broker refused a request because of the role. */
export function isDenied(error: unknown): error is PulsarAdminError {
  // The last is a server error for a name that `subscriptionAuthMode=Prefix` forbids.
  return (
    error instanceof PulsarAdminError &&
    (error.code === "AUTHORIZATION" || error.reason.includes("prefixed by the authentication role"))
  );
}

/** Returns undefined and logs a warning if the role may not make a request that only serves a check. */
export async function ifPermitted<T>(
  service: WebService,
  subject: string,
  request: Promise<T>,
): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (!isDenied(error)) throw error;
    service.warn(`skipped a check of ${subject}: ${error.message}`);
    return undefined;
  }
}

/** Maps a few items at a time. After a failure it starts no more, and rejects once those that run have ended. */
export async function mapLimited<T, R>(items: readonly T[], map: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const failures: unknown[] = [];
  const queue = items.entries();
  const work = async (): Promise<void> => {
    for (const [index, item] of queue) {
      if (failures.length > 0) return;
      results[index] = await map(item);
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, () => work().catch((error: unknown) => failures.push(error))));
  if (failures.length > 0) throw failures[0];
  return results;
}

/** Repeats idempotent work while another client interferes, for about three seconds. */
export async function retryTransient<T>(call: CallOptions, work: (attempt: number) => Promise<T>): Promise<T> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await work(attempt);
    } catch (error) {
      const pauseMs = BACKOFF_MS[attempt];
      if (pauseMs === undefined || !isTransient(error)) throw error;
      // The jitter separates instances that failed together.
      await sleep(pauseMs * (0.5 + Math.random()), systemClock, call.signal);
    }
  }
}

export function isTransient(error: unknown): boolean {
  if (!(error instanceof PulsarAdminError)) return false;
  return TRANSIENT.includes(error.code) || error.status === UNPROCESSABLE || CLOSED_BEFORE_CURSOR.test(error.reason);
}
