import type { SchemaInfo } from "@pulsewire/protocol";
import { PulsarError } from "../errors.ts";

export interface InfoWithFallback extends SchemaInfo {
  /** The definition that earlier releases registered for the same payloads. */
  readonly fallback?: SchemaInfo | undefined;
}

/**
 * Sends a request that registers a schema. If the broker rejects it, tries its fallback, so that an unchanged program
 * still attaches to a topic that accepts no new versions.
 */
export function registerSchema<I extends InfoWithFallback | undefined, R>(
  info: I,
  request: (info: I | SchemaInfo) => Promise<R>,
): Promise<R> {
  const response = request(info);
  const fallback = info?.fallback;
  if (fallback === undefined) return response;
  return response.catch(async (error: unknown) => {
    if (!isIncompatible(error)) throw error;
    try {
      return await requestAfterRejection(() => request(fallback));
    } catch (second) {
      throw isIncompatible(second) ? error : second;
    }
  });
}

/** Apache Pulsar frees a producer id only after it has sent an error. Until then it repeats that error, once. */
export function requestAfterRejection<R>(request: () => Promise<R>): Promise<R> {
  return request().catch((stale: unknown) => {
    if (String(stale).includes("already failed to register")) return request();
    throw stale;
  });
}

function isIncompatible(error: unknown): boolean {
  return PulsarError.isPulsarError(error) && error.code === "INCOMPATIBLE_SCHEMA";
}
