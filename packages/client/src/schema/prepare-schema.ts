import type { ClientContext } from "../core/client-context.ts";
import { retry } from "../session/retry.ts";
import type { Schema } from "./schema.ts";

export async function loadSchema<T>({ schema }: { readonly schema: Schema<T> }): Promise<void> {
  if (schema.load !== undefined) await schema.load();
}

/** Loads a producer's schema and, if it has `forTopic`, resolves it against the topic's current schema. */
export async function withProducerSchema<O extends { readonly topic: string; readonly schema: Schema<T> }, T>(
  options: O,
  context: ClientContext,
  signal: AbortSignal | undefined,
): Promise<O> {
  const { topic, schema } = options;
  await loadSchema(options);
  if (schema.forTopic === undefined) return options;
  const { operationTimeoutMs: timeoutMs } = context;
  const current = await retry(() => context.lookup.schema(topic), { ...context, timeoutMs, signal });
  return { ...options, schema: await schema.forTopic(current?.info) };
}
