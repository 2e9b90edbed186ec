// Chooses what to declare for a schema that is derived from a validator.
import type { SchemaInfo } from "@pulsewire/protocol";
import { isSameDefinition } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../errors.ts";
import type { TopicSchema } from "../lookup/lookup-service.ts";
import { recheck } from "./recheck-schema.ts";
import { adapterOf, alignWith, type InfoWithFallback, type Likeness, matches } from "./schema-adapter.ts";
import { warnOfMismatch } from "./schema-warnings.ts";
import { findVersion, type SchemaTarget, versionsFrom } from "./topic-versions.ts";

/**
 * Returns what a producer declares first. Brokers check everything against the latest version, so a producer must not
 * register an older version again in another form.
 */
export async function firstForm(info: SchemaInfo, latest: TopicSchema, target: SchemaTarget): Promise<SchemaInfo> {
  for await (const registered of versionsFrom(latest, target)) {
    if (isSameDefinition(info, registered)) return info;
    if (matches(info, registered, "foreign")) return registered;
    // The latest version may gain the shape that an earlier release omitted.
    if (matches(info, registered, "shape") || matches(info, registered, "avro"))
      return registered === latest.info ? info : registered;
  }
  return info;
}

/**
 * Yields the forms to try after a refusal.
 *
 * @throws IncompatibleSchemaError after the last form, if the client can explain the refusal better than the broker
 */
export async function* otherForms(
  info: InfoWithFallback,
  target: SchemaTarget,
  refusal: PulsarError,
  isProducer: boolean,
): AsyncGenerator<SchemaInfo> {
  for (let form: InfoWithFallback | undefined = info; form !== undefined; form = form.fallback) yield form;
  const latest = adapterOf(info) && (await findVersion(target));
  if (latest === undefined) return;
  if (isProducer) yield* matchingVersion(info, latest, target, "shape");
  yield alignWith(info, latest.info);
  const result = await recheck(info, latest, target, refusal, isProducer);
  if (result.doubt !== undefined) warnOfMismatch(target, result.doubt, matches(info, latest.info, "other client"));
  for (const form of result.forms) {
    yield form;
    // Another producer may have registered a version meanwhile, which the check has not seen.
    const current = await findVersion(target);
    if (current !== undefined && !isSameDefinition(current.info, latest.info))
      return yield* otherForms(info, target, refusal, isProducer);
  }
  yield* matchingVersion(info, latest, target, "any avro");
  if (result.error !== undefined) throw result.error;
}

/** A topic accepts a producer with any of its versions, under every policy. */
async function* matchingVersion(
  info: SchemaInfo,
  latest: TopicSchema,
  target: SchemaTarget,
  likeness: Likeness,
): AsyncGenerator<SchemaInfo> {
  for await (const registered of versionsFrom(latest, target))
    if (matches(info, registered, likeness)) return yield registered;
}
