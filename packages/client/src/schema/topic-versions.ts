import { type SchemaInfo, schemaVersionFromBytes, schemaVersionToBytes } from "@pulsewire/protocol";
import { type Logger, untilAborted } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";
import type { LookupService, TopicSchema } from "../lookup/lookup-service.ts";

export interface SchemaTarget {
  readonly topic: string;
  readonly lookup: Pick<LookupService, "schema">;
  /** A form that an administrator has chosen. It is declared first, and may replace any schema. */
  readonly preferred?: SchemaInfo | undefined;
  /** The form that the topic accepted before a reconnect. */
  readonly accepted?: SchemaInfo | undefined;
  readonly logger?: Logger | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Each version costs a request. */
const MAX_SEARCHED_VERSIONS = 100;

/** Yields a topic's schemas, newest first. */
export async function* versionsFrom(latest: TopicSchema, target: SchemaTarget): AsyncGenerator<SchemaInfo> {
  yield latest.info;
  const newest = (latest.version && schemaVersionFromBytes(latest.version)) ?? 0n;
  for (let age = 1n; age <= newest && age < MAX_SEARCHED_VERSIONS; age++) {
    const found = await findVersion(target, schemaVersionToBytes(newest - age));
    if (found === undefined) return;
    yield found.info;
  }
}

/** Rejects if the lookup fails, so undefined means that the topic has no schema. */
export function readLatest({ topic, lookup, signal }: SchemaTarget): Promise<TopicSchema | undefined> {
  return signal === undefined ? lookup.schema(topic) : untilAborted(signal, () => lookup.schema(topic));
}

/** A retryable error is passed on, so that an outage during a reconnect does not end in a final refusal. */
export function findVersion(
  { topic, lookup, signal }: SchemaTarget,
  version?: Uint8Array,
): Promise<TopicSchema | undefined> {
  const find = (): Promise<TopicSchema | undefined> =>
    lookup.schema(topic, version).catch((error: unknown) => {
      if (PulsarError.isPulsarError(error) && error.retryable) throw error;
      return undefined;
    });
  return signal === undefined ? find() : untilAborted(signal, find);
}
