import { waitFor } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { TimeoutError } from "../errors.ts";
import { retry } from "../session/retry.ts";
import type { Schema } from "./schema.ts";
import { warnIfUndescribed } from "./undescribed-validator.ts";

type Limits = Pick<ClientContext, "clock" | "operationTimeoutMs">;

/** Waits for the result of a schema's method, which may be custom code that never returns. */
export function waitForSchema<R>(
  result: R | Promise<R>,
  { clock, operationTimeoutMs: timeoutMs }: Limits,
  signal: AbortSignal | undefined,
): Promise<R> {
  const onTimeout = (): TimeoutError =>
    new TimeoutError(`timed out after ${timeoutMs} ms waiting for the schema to load`);
  return waitFor(Promise.resolve(result), { clock, timeoutMs, signal, onTimeout });
}

export async function loadSchema<T>(
  { schema, topic }: { readonly schema: Schema<T>; readonly topic?: string | undefined },
  context: Limits & Pick<ClientContext, "logger">,
  signal: AbortSignal | undefined,
): Promise<void> {
  warnIfUndescribed(schema, topic, context.logger);
  if (schema.load !== undefined) await waitForSchema(schema.load(), context, signal);
}

/** Loads a producer's schema and, if it has `forTopic`, resolves it against the topic's current schema. */
export async function withProducerSchema<O extends { readonly topic: string; readonly schema: Schema<T> }, T>(
  options: O,
  context: ClientContext,
  signal: AbortSignal | undefined,
): Promise<O> {
  const { topic, schema } = options;
  await loadSchema(options, context, signal);
  if (schema.forTopic === undefined) return options;
  const { operationTimeoutMs: timeoutMs } = context;
  const current = await retry(() => context.lookup.schema(topic), { ...context, timeoutMs, signal });
  return { ...options, schema: await waitForSchema(schema.forTopic(current?.info), context, signal) };
}
