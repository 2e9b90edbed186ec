import type { Clock } from "@pulsewire/protocol/internal";
import type { Connection, RequestOptions } from "../../connection/connection.ts";
import { TimeoutError } from "../../errors.ts";
import type { Session } from "../../session/session.ts";

/** The consumer that a request is about. */
export interface RequestTarget {
  readonly session: Session;
  readonly consumerId: number;
  readonly topic: string;
  readonly consumerName: string;
  readonly clock: Clock;
  readonly operationTimeoutMs: number;
  /** Aborted when the consumer closes or fails. */
  readonly signal: AbortSignal;
}

/** Sends a request once the consumer is attached, and repeats it after a reconnect until the operation timeout. */
export async function requestWhenAttached<R>(
  { session, topic, consumerName, clock, operationTimeoutMs, signal }: RequestTarget,
  request: (connection: Connection, options: RequestOptions) => Promise<R>,
): Promise<R> {
  const deadline = clock.monotonicNow() + operationTimeoutMs;
  const context = { topic, consumerName };
  for (;;) {
    const connection = await session.whenReady({ timeoutMs: deadline - clock.monotonicNow() });
    const timeoutMs = deadline - clock.monotonicNow();
    if (timeoutMs <= 0) throw new TimeoutError(`timed out after ${operationTimeoutMs} ms waiting to connect`, context);
    try {
      return await request(connection, { ...context, timeoutMs, signal });
    } catch (error) {
      if (signal.aborted || session.connection === connection || clock.monotonicNow() >= deadline) throw error;
    }
  }
}
