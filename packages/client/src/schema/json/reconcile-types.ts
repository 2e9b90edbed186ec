import {
  type AvroField,
  type AvroRecord,
  type AvroSchema,
  avroTypeName,
  findIncompatibility,
} from "@pulsewire/protocol/internal";
import type { Directions } from "../schema-adapter.ts";
import { PairMap } from "../shape/pair-map.ts";
import { branchesOf, isUntyped } from "../shape/shape-of-avro.ts";

/**
 * Returns a definition that keeps the registered types wherever the broker would refuse its own. Call it only after
 * comparing their shapes, because it also hides real conflicts.
 *
 * @param aligned has the record names of `registered`
 */
export function reconcileTypes(
  aligned: AvroSchema,
  registered: AvroSchema,
  { backward, forward }: Directions,
): AvroSchema {
  const records = new PairMap<AvroRecord, AvroRecord, AvroRecord>();

  const reconcile = (own: AvroSchema, other: AvroSchema): AvroSchema => {
    const isRefused = (backward && findIncompatibility(other, own)) || (forward && findIncompatibility(own, other));
    if (!isRefused) return own;
    if (isUntyped(own) || isUntyped(other)) return other;
    const unused = new Set(branchesOf(own));
    const types = branchesOf(other).map((branch) => {
      const counterpart = counterpartOf(branch, other, own);
      return counterpart !== undefined && unused.delete(counterpart) ? reconcileBranch(counterpart, branch) : branch;
    });
    return { type: "union", types: forward ? types : [...types, ...unused] };
  };

  const reconcileBranch = (own: AvroSchema, other: AvroSchema): AvroSchema => {
    if (own.type === "array" && other.type === "array") return { ...own, items: reconcile(own.items, other.items) };
    if (own.type === "map" && other.type === "map") return { ...own, values: reconcile(own.values, other.values) };
    if (own.type !== "record" || other.type !== "record") return other;
    const known = records.get(own, other);
    if (known !== undefined) return known;
    const record = records.set(own, other, { ...own });
    const removed = new Map(other.fields.map((field) => [field.name, field]));
    const fields = own.fields.map((field): AvroField => {
      const counterpart = removed.get(field.name);
      removed.delete(field.name);
      if (counterpart !== undefined) return { ...field, schema: reconcile(field.schema, counterpart.schema) };
      return backward ? { ...field, default: field.default ?? null } : field;
    });
    record.fields = [...fields, ...[...removed.values()].filter((field) => forward && field.default === undefined)];
    return record;
  };

  return reconcile(aligned, registered);
}

/** Names matter only if there are several records. */
function counterpartOf(branch: AvroSchema, other: AvroSchema, own: AvroSchema): AvroSchema | undefined {
  const sameType = (union: AvroSchema): AvroSchema[] => branchesOf(union).filter(({ type }) => type === branch.type);
  const candidates = sameType(own);
  if (candidates.length === 1 && sameType(other).length === 1) return candidates[0];
  return candidates.find((candidate) => avroTypeName(candidate) === avroTypeName(branch));
}
