import { type AvroRecord, type AvroSchema, findIncompatibility } from "@pulsewire/protocol/internal";
import type { AvroDefinition } from "../avro/avro-definition.ts";
import { branchesOf } from "../shape/shape-of-avro.ts";
import { recordsOf } from "./json-defaults.ts";
import { type SameShape, sameShapeIn } from "./same-shape.ts";
import { UniqueNames } from "./unique-names.ts";

/** Deep enough to tell apart events that differ only inside an envelope. */
const COMPARED_DEPTH = 3;

/** Returns a derived definition in which each record has the name of its counterpart in a registered one. */
export function alignRecords(own: AvroSchema, registered: AvroSchema): AvroDefinition {
  const definition = new Alignment(own, registered).define(own, registered);
  // A definition that is a string would be taken for JSON text.
  return typeof definition === "string" ? { type: definition } : definition;
}

class Alignment {
  readonly #isSame: SameShape;
  readonly #names: UniqueNames;
  /** The records that are defined so far, by their counterpart, or by themselves if they have none. */
  readonly #defined = new Map<AvroRecord, { readonly record: AvroRecord; readonly name: string }[]>();

  constructor(own: AvroSchema, registered: AvroSchema) {
    this.#isSame = sameShapeIn(own, registered);
    this.#names = new UniqueNames(recordsOf(registered).map(({ name }) => name));
  }

  define(own: AvroSchema, registered: AvroSchema | undefined): AvroDefinition {
    const others = registered === undefined ? [] : branchesOf(registered);
    const records = branchesOf(own).filter(isRecordType);
    const counterparts = this.#pair(records, others.filter(isRecordType));
    const spare = new Set(others.filter(isRecordType));
    for (const other of counterparts.values()) spare.delete(other);
    // Kinds of equal shape describe the same messages, however many there are, so the topic's number is kept.
    const defineKind = (record: AvroRecord): AvroDefinition[] => {
      const counterpart = counterparts.get(record);
      if (counterpart === undefined && [...counterparts.keys()].some((twin) => this.#isSame(record, twin))) return [];
      const twins = [...spare].filter((other) => this.#isSame(record, other) && spare.delete(other));
      return [counterpart, ...twins].map((other) => this.#record(record, other));
    };
    const items = others.find((other) => other.type === "array")?.items;
    const values = others.find((other) => other.type === "map")?.values;
    const branches = branchesOf(own).flatMap((branch): AvroDefinition[] => {
      if (branch.type === "record") return defineKind(branch);
      if (branch.type === "array") return [{ type: "array", items: this.define(branch.items, items) }];
      return [branch.type === "map" ? { type: "map", values: this.define(branch.values, values) } : branch.type];
    });
    return branches.length === 1 ? (branches[0] as AvroDefinition) : branches;
  }

  #record(record: AvroRecord, counterpart: AvroRecord | undefined): AvroDefinition {
    const defined = this.#defined.get(counterpart ?? record) ?? [];
    const known = defined.find((other) => this.#isSame(record, other.record));
    if (known !== undefined) return known.name;
    // A name with a namespace was not derived, and its short form may not be unique.
    const isFree = counterpart !== undefined && defined.length === 0 && counterpart.name === counterpart.fullName;
    const name = isFree ? counterpart.name : this.#names.take(record.name);
    this.#defined.set(counterpart ?? record, [...defined, { record, name }]);
    const fields = record.fields.map((field) => ({
      name: field.name,
      type: this.define(field.schema, counterpart?.fields.find((other) => other.name === field.name)?.schema),
      default: field.default,
    }));
    return { type: "record", name, fields };
  }

  /** Pairs unchanged records first, then the most similar ones. A definition has no literals to identify them by. */
  #pair(records: readonly AvroRecord[], others: readonly AvroRecord[]): Map<AvroRecord, AvroRecord> {
    const pairs = new Map<AvroRecord, AvroRecord>();
    const free = new Set(others);
    const pair = (record: AvroRecord, other: AvroRecord): void => {
      if (!pairs.has(record) && free.delete(other)) pairs.set(record, other);
    };
    for (const record of records) for (const other of free) if (this.#isSame(record, other)) pair(record, other);
    const candidates = records
      .filter((record) => !pairs.has(record))
      .flatMap((record) => Array.from(free, (other) => ({ record, other, score: similarity(record, other) })));
    for (const { record, other } of candidates.sort((a, b) => b.score - a.score)) pair(record, other);
    return pairs;
  }
}

/** Returns the share of fields that two records have in common, plus 1 if each can read the other. */
function similarity(one: AvroRecord, other: AvroRecord): number {
  const paths = [...fieldPaths(one), ...fieldPaths(other)];
  const distinct = new Set(paths).size;
  const isCompatible = (findIncompatibility(one, other) ?? findIncompatibility(other, one)) === undefined;
  return (paths.length - distinct) / Math.max(1, distinct) + Number(isCompatible);
}

/** Lists each nested record once, since shared records would multiply the paths. */
function fieldPaths(root: AvroRecord): Set<string> {
  const paths = new Set<string>();
  const found = new Map<AvroSchema, readonly string[]>([[root, []]]);
  for (const [type, path] of found) {
    const fields = type.type === "record" && path.length < COMPARED_DEPTH ? type.fields : [];
    for (const { name, schema } of fields) {
      paths.add([...path, name].join("."));
      for (const branch of branchesOf(schema)) if (!found.has(branch)) found.set(branch, [...path, name]);
    }
  }
  return paths;
}

function isRecordType(type: AvroSchema): type is AvroRecord {
  return type.type === "record";
}
