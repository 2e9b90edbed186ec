import { controlOf } from "@pulsewire/client/internal";
import { PulsarBatchContext } from "../context/pulsar-batch-context.ts";
import type { PulsarContext } from "../context/pulsar-context.ts";
import { isError } from "./outcome.ts";
import type { ServerReports } from "./server-reports.ts";

const BY_FILTER =
  "an exception filter returned a result (return nothing to retry, or throw PulsarSkipException to skip)";
const BY_HANDLER = "its handler or an interceptor returned the error (throw it to retry)";

/** The error that each call has passed to Nest's exception filters, by the call's context. */
export const filteredErrors: WeakMap<object, { readonly exception: unknown }> = new WeakMap();

/**
 * Warns if an event's call only succeeded because an error became its result. Code from transports that never retry often
 * does that by accident.
 */
export function reportSwallowedError(
  context: PulsarContext | PulsarBatchContext,
  result: unknown,
  reports: ServerReports,
): void {
  const filtered = filteredErrors.get(context);
  if (filtered === undefined && !isError(result)) return;
  const [explanation, error] = filtered === undefined ? [BY_HANDLER, result] : [BY_FILTER, filtered.exception];
  if (controlOf(error)?.kind === "skip") return;
  for (const event of context instanceof PulsarBatchContext ? context.getContexts() : [context]) {
    if (!event.isSettled()) reports.onSwallowedError(event.getMessage(), explanation, error);
  }
}
