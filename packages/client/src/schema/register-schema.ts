import { type SchemaInfo, schemaVersionFromBytes, schemaVersionToBytes } from "@pulsewire/protocol";
import { untilAborted } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";
import type { LookupService, TopicSchema } from "../lookup/lookup-service.ts";
import { hasCode } from "../util/has-code.ts";
import { autoConsume } from "./auto/auto-consume.ts";
import { adapterOf, alignWith, isSameDefinition, matches } from "./schema-adapter.ts";

export interface InfoWithFallback extends SchemaInfo {
  /** The definition that earlier releases registered for the same payloads. */
  readonly fallback?: SchemaInfo | undefined;
}

export interface SchemaTarget {
  readonly topic: string;
  readonly lookup: Pick<LookupService, "schema">;
  readonly signal?: AbortSignal | undefined;
}

/** Each version costs a request. */
const MAX_SEARCHED_VERSIONS = 100;

/**
 * Sends a request that declares a schema. If the broker rejects it, tries other forms that describe the same messages.
 * The broker checks each of them.
 */
export function registerSchema<I extends InfoWithFallback | undefined, R>(
  info: I,
  target: SchemaTarget,
  request: (info: NoInfer<I> | SchemaInfo) => Promise<R>,
): Promise<R> {
  const response = request(info);
  if (info === undefined || (info.fallback ?? adapterOf(info)) === undefined) return response;
  return response.catch(async (first: unknown) => {
    if (!hasCode(first, "INCOMPATIBLE_SCHEMA")) throw first;
    let refusal: unknown = first;
    for await (const form of otherForms(info, target)) {
      try {
        return await requestAfterRejection(() => request(form));
      } catch (error) {
        if (!hasCode(error, "INCOMPATIBLE_SCHEMA")) throw error;
        // The first refusal may compare unrelated records, and the fallback's may blame a default that exists.
        if (form !== info.fallback) refusal = error;
      }
    }
    throw refusal;
  });
}

/** Like {@link registerSchema}, but an untyped key or value accepts the topic's, and is never registered. */
export function registerConsumerSchema<R>(
  info: SchemaInfo | undefined,
  target: SchemaTarget,
  request: (info: SchemaInfo | undefined) => Promise<R>,
): Promise<R> {
  const completeWith = adapterOf(info)?.completeWith;
  if (completeWith === undefined) return registerSchema(info, target, request);
  return findVersion(target).then((latest) =>
    // Unlike no schema, AUTO_CONSUME still lets a consumer that declares one join the empty topic.
    registerSchema(latest === undefined ? autoConsume.info : completeWith(latest.info), target, request),
  );
}

/** Apache Pulsar frees a producer or consumer id only after it has sent an error. Until then it repeats that error, once. */
export function requestAfterRejection<R>(request: () => Promise<R>): Promise<R> {
  return request().catch((stale: unknown) => {
    if (/already failed to register|that failed is already present/.test(String(stale))) return request();
    throw stale;
  });
}

async function* otherForms(info: InfoWithFallback, target: SchemaTarget): AsyncGenerator<SchemaInfo> {
  const { fallback } = info;
  if (fallback !== undefined) yield fallback;
  const latest = adapterOf(info) && (await findVersion(target));
  if (latest === undefined) return;
  // A topic accepts a producer with any of its versions, under every policy.
  for await (const registered of versionsFrom(latest, target)) {
    if (!matches(info, registered) && (fallback === undefined || !matches(fallback, registered))) continue;
    if (!isSameDefinition(info, registered)) yield registered;
    break;
  }
  const aligned = alignWith(info, latest.info);
  if (!isSameDefinition(info, aligned)) yield aligned;
}

/** Yields a topic's schemas, newest first. */
async function* versionsFrom(latest: TopicSchema, target: SchemaTarget): AsyncGenerator<SchemaInfo> {
  yield latest.info;
  const newest = (latest.version && schemaVersionFromBytes(latest.version)) ?? 0n;
  for (let age = 1n; age <= newest && age < MAX_SEARCHED_VERSIONS; age++) {
    const found = await findVersion(target, schemaVersionToBytes(newest - age));
    if (found === undefined) return;
    yield found.info;
  }
}

/** A retryable error is passed on, so that an outage during a reconnect does not end in a final refusal. */
function findVersion({ topic, lookup, signal }: SchemaTarget, version?: Uint8Array): Promise<TopicSchema | undefined> {
  const find = (): Promise<TopicSchema | undefined> =>
    lookup.schema(topic, version).catch((error: unknown) => {
      if (PulsarError.isPulsarError(error) && error.retryable) throw error;
      return undefined;
    });
  return signal === undefined ? find() : untilAborted(signal, find);
}
