// Brokers check consumers against a topic's latest schema. A producer that registered its validator's form after
// another client's schema could therefore stop that client's consumers.
import { packKeyValueSchema, type SchemaInfo, unpackKeyValueSchema } from "@pulsewire/protocol";
import { findIncompatibility, isSameDefinition, producerCheckOf, unlessThrown } from "@pulsewire/protocol/internal";
import { strategyOf } from "../connection/explain-conflict.ts";
import { hasCode } from "../util/has-code.ts";
import { avroInfo, parseWriterDefinition } from "./avro/avro-info.ts";
import { isSameSchema } from "./is-registered.ts";
import { textOf } from "./primitive/text-schemas.ts";
import { warnOfMisfit } from "./recheck-schema.ts";
import { requestAfterRejection } from "./request-after-rejection.ts";
import { adapterOf } from "./schema-adapter.ts";
import type { SchemaTarget } from "./topic-versions.ts";

/** Has no default, so a definition with it cannot read any other. It is never set, so the definition stays true. */
const PROBE_FIELD = { name: "pulsewire_strategy_probe", type: "null" };

/**
 * Wraps a producer's request. Where the broker would register a form of the validator, it declares the topic's latest
 * schema instead. A form that the broker would refuse is still sent, so that the refusal stands.
 *
 * @param versions the topic's schemas, newest first. Other clients have registered all of them.
 */
export function keepingOtherSchema<R>(
  info: SchemaInfo,
  versions: readonly [SchemaInfo, ...SchemaInfo[]],
  target: SchemaTarget,
  request: (form: SchemaInfo) => Promise<R>,
): (form: SchemaInfo) => Promise<R> {
  const [latest] = versions;
  const fit = (backward: boolean) => adapterOf(info)?.fitTo?.(latest, { isProducer: true, backward, forward: true });
  const both = fit(true);
  if (both === undefined) return request;
  const misfit = fit(false)?.refusal ?? both.refusal;
  const declare = async (form: SchemaInfo): Promise<R> => {
    const response = await requestAfterRejection(() => request(form));
    if (misfit !== undefined) warnOfMisfit(target, misfit.problem);
    return response;
  };
  return async (form) => {
    if (versions.some((version) => isSameSchema(version, form))) return request(form);
    if (misfit === undefined) return request(latest);
    // FORWARD may accept this form. The other client can then read it, and consumers with this validator need it.
    if (!canRead(form, latest)) return declare(form);
    const probe = withProbeField(form, latest);
    if (canRead(latest, form) || canRead(probe, latest)) return declare(latest);
    // BACKWARD would register this form, and FULL refuses it. Only a refusal names the strategy, and every strategy but
    // ALWAYS_COMPATIBLE refuses the probe. That one checks no consumer.
    try {
      return await declare(probe);
    } catch (refusal) {
      if (!hasCode(refusal, "INCOMPATIBLE_SCHEMA")) throw refusal;
      // It names none where only administrators register schemas. They declare the latest schema too.
      const check = producerCheckOf(strategyOf(refusal.serverMessage ?? "") ?? "BACKWARD");
      const isAccepted = !check.forward && (check.versions !== "all" || versions.every((each) => canRead(form, each)));
      return declare(isAccepted ? latest : form);
    }
  };
}

/** Repeats the broker's comparison, for a JSON schema or a pair that has one. */
function canRead(reader: SchemaInfo, writer: SchemaInfo): boolean {
  if (reader.type !== writer.type) return false;
  if (reader.type === "KEY_VALUE") {
    const [read, written] = [unpackKeyValueSchema(reader), unpackKeyValueSchema(writer)];
    return canRead(read.key, written.key) && canRead(read.value, written.value);
  }
  const compare = () => findIncompatibility(parseWriterDefinition(writer), parseWriterDefinition(reader)) === undefined;
  return isSameDefinition(reader, writer) || unlessThrown(compare) === true;
}

function withProbeField(form: SchemaInfo, latest: SchemaInfo): SchemaInfo {
  if (isSameDefinition(form, latest)) return form;
  if (form.type === "KEY_VALUE") {
    const [own, other] = [unpackKeyValueSchema(form), unpackKeyValueSchema(latest)];
    const halves = { key: withProbeField(own.key, other.key), value: withProbeField(own.value, other.value) };
    return packKeyValueSchema({ ...own, ...halves });
  }
  const definition = JSON.parse(textOf(form.schemaData));
  for (const branch of [definition].flat()) branch.fields?.push(PROBE_FIELD);
  return avroInfo("JSON", definition);
}
