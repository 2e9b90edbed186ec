import type { SchemaInfo } from "@pulsewire/protocol";
import { isSameDefinition } from "@pulsewire/protocol/internal";
import { hasCode } from "../util/has-code.ts";
import { autoConsume } from "./auto/auto-consume.ts";
import { joinOtherSchema } from "./other-clients-schema.ts";
import { warnIfUnreadable } from "./recheck-schema.ts";
import { requestAfterRejection } from "./request-after-rejection.ts";
import { adapterOf, type InfoWithFallback, type PayloadCheck } from "./schema-adapter.ts";
import { firstForm, otherForms } from "./schema-forms.ts";
import { findVersion, readLatest, type SchemaTarget } from "./topic-versions.ts";

/**
 * Sends a request that declares a schema. If the broker rejects it, tries other forms that describe the same messages.
 * The broker checks each of them.
 *
 * @param request gets a check if the form is only right for the values that pass it
 */
export function registerSchema<I extends InfoWithFallback | undefined, R>(
  info: I,
  target: SchemaTarget,
  request: (info: NoInfer<I> | SchemaInfo, check?: PayloadCheck) => Promise<R>,
  isProducer = true,
): Promise<R> {
  if (info === undefined || (info.fallback ?? adapterOf(info)) === undefined) return request(info);
  return tryForms(info, target, request, isProducer);
}

async function tryForms<R>(
  info: InfoWithFallback,
  target: SchemaTarget,
  request: (info: SchemaInfo, check?: PayloadCheck) => Promise<R>,
  isProducer: boolean,
): Promise<R> {
  const { preferred, accepted } = target;
  const adapter = isProducer ? adapterOf(info) : undefined;
  const inspect = async () => {
    // A schema that cannot be read may be another client's.
    const latest = adapter?.releasedForm && (await readLatest(target));
    return { latest, joined: latest && (await joinOtherSchema(info, latest, target)) };
  };
  // Also after a reconnect, because another client may have registered its schema since.
  const { latest, joined } = (preferred === undefined && (await inspect())) || {};
  if (joined !== undefined) return request(joined.form, joined.check);
  // An older version can come from another client too.
  const declare = (form: SchemaInfo): Promise<R> =>
    request(form, form === info ? undefined : adapter?.join?.(form)?.check);
  const first = preferred ?? accepted ?? (latest === undefined ? info : await firstForm(info, latest, target));
  try {
    return await declare(first);
  } catch (refusal) {
    if (!hasCode(refusal, "INCOMPATIBLE_SCHEMA")) throw refusal;
    const { joined } = await inspect();
    if (joined !== undefined) {
      if (preferred !== undefined) throw refusal;
      return requestAfterRejection(() => request(joined.form, joined.check));
    }
    const tried = [first];
    for await (const form of otherForms(info, target, refusal, isProducer)) {
      if (tried.some((other) => isSameDefinition(form, other))) continue;
      tried.push(form);
      try {
        return await requestAfterRejection(() => declare(form));
      } catch (error) {
        if (!hasCode(error, "INCOMPATIBLE_SCHEMA")) throw error;
      }
    }
    throw refusal;
  }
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
