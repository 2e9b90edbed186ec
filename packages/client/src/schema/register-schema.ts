import type { SchemaInfo } from "@pulsewire/protocol";
import type { PulsarError } from "../errors.ts";
import type { TopicSchema } from "../lookup/lookup-service.ts";
import { hasCode } from "../util/has-code.ts";
import { autoConsume } from "./auto/auto-consume.ts";
import { recheck, warnIfUnreadable, warnOfMismatch } from "./recheck-schema.ts";
import { adapterOf, alignWith, isSameDefinition, matches } from "./schema-adapter.ts";
import { findVersion, type SchemaTarget, versionsFrom } from "./topic-versions.ts";

export interface InfoWithFallback extends SchemaInfo {
  /** The definition that earlier releases registered for the same payloads. */
  readonly fallback?: InfoWithFallback | undefined;
}

/**
 * Sends a request that declares a schema. If the broker rejects it, tries other forms that describe the same messages.
 * The broker checks each of them.
 */
export function registerSchema<I extends InfoWithFallback | undefined, R>(
  info: I,
  target: SchemaTarget,
  request: (info: NoInfer<I> | SchemaInfo) => Promise<R>,
  isProducer = true,
): Promise<R> {
  const response = request(info);
  if (info === undefined || (info.fallback ?? adapterOf(info)) === undefined) return response;
  return response.catch(async (refusal: unknown) => {
    if (!hasCode(refusal, "INCOMPATIBLE_SCHEMA")) throw refusal;
    const tried: SchemaInfo[] = [info];
    for await (const form of otherForms(info, target, refusal, isProducer)) {
      if (tried.some((other) => isSameDefinition(form, other))) continue;
      tried.push(form);
      try {
        return await requestAfterRejection(() => request(form));
      } catch (error) {
        if (!hasCode(error, "INCOMPATIBLE_SCHEMA")) throw error;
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
  if (completeWith === undefined) {
    const response = registerSchema(info, target, request, false);
    if (info !== undefined) warnIfUnreadable(info, target, response);
    return response;
  }
  return findVersion(target).then((latest) =>
    // Unlike no schema, AUTO_CONSUME still lets a consumer that declares one join the empty topic.
    registerSchema(latest === undefined ? autoConsume.info : completeWith(latest.info), target, request, false),
  );
}

/** Apache Pulsar frees a producer or consumer id only after it has sent an error. Until then it repeats that error, once. */
export function requestAfterRejection<R>(request: () => Promise<R>): Promise<R> {
  return request().catch((stale: unknown) => {
    if (/already failed to register|that failed is already present/.test(String(stale))) return request();
    throw stale;
  });
}

/** @throws IncompatibleSchemaError after the last form, if the client can explain the refusal better than the broker */
async function* otherForms(
  info: InfoWithFallback,
  target: SchemaTarget,
  refusal: PulsarError,
  isProducer: boolean,
): AsyncGenerator<SchemaInfo> {
  for (let form = info.fallback; form !== undefined; form = form.fallback) yield form;
  const latest = adapterOf(info) && (await findVersion(target));
  if (latest === undefined) return;
  if (isProducer) yield* matchingVersion(latest, target, (registered) => matches(info, registered));
  yield alignWith(info, latest.info);
  const result = await recheck(info, latest, target, refusal, isProducer);
  if (result.doubt !== undefined) warnOfMismatch(target, result.doubt);
  yield* result.forms;
  yield* matchingVersion(latest, target, (registered) => matches(info, registered, true));
  if (result.error !== undefined) throw result.error;
}

/** A topic accepts a producer with any of its versions, under every policy. */
async function* matchingVersion(
  latest: TopicSchema,
  target: SchemaTarget,
  isMatch: (registered: SchemaInfo) => boolean,
): AsyncGenerator<SchemaInfo> {
  for await (const registered of versionsFrom(latest, target)) if (isMatch(registered)) return yield registered;
}
