import type { Message } from "@pulsewire/client";
import type { HandlerStatistics } from "@pulsewire/client/internal";
import type { PulsarBatchContext } from "../context/pulsar-batch-context.ts";
import type { PulsarContext } from "../context/pulsar-context.ts";

type Context = PulsarContext | PulsarBatchContext;

/** Records the start of a call. The returned function records its end and any failure. */
export function measureCall(statistics: HandlerStatistics | undefined, context: Context): (error?: Error) => void {
  const startedAtMs = performance.now();
  const diagnostics = statistics?.start(context, messagesOf);
  return (error) => statistics?.end(diagnostics, performance.now() - startedAtMs, error && { error });
}

function messagesOf(context: Context): Message<unknown>[] {
  return ("getContexts" in context ? context.getContexts() : [context]).map((each) => each.getMessage());
}
