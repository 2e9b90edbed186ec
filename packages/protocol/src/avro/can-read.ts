import { StepBudget } from "../limits/step-budget.ts";
import { applyAliases } from "./apply-aliases.ts";
import { isValidDefault } from "./avro-defaults.ts";
import {
  type AvroPrimitiveType,
  type AvroRecord,
  type AvroSchema,
  type AvroUnion,
  avroTypeName,
} from "./avro-schema.ts";

/** The result of resolving a writer schema against a reader schema. */
interface Resolution {
  problem: string | undefined;
  readonly parts: Resolution[];
  /** For a record, the field name of each part. */
  readonly names?: string[];
  missingField?: string;
  /** A record of the writer's union that the reader lacks. It explains any problem below. */
  readonly extraKind?: AvroRecord;
}

const PROMOTIONS: { readonly [type in AvroPrimitiveType]?: readonly string[] } = {
  int: ["long", "float", "double"],
  long: ["float", "double"],
  float: ["double"],
  string: ["bytes"],
  bytes: ["string"],
};

/**
 * Describes the first field that keeps the reader schema from reading the writer schema's data, according to Java Avro
 * 1.11. Enum symbols missing from the reader are allowed, because they may never occur in the data. Record names matter
 * only for selecting a union branch.
 *
 * @throws AvroSchemaError if the reader's aliases map two writer fields to one name
 */
export function findIncompatibility(writer: AvroSchema, reader: AvroSchema): string | undefined {
  return findProblem(new AvroResolver().resolve(applyAliases(writer, reader), reader), "", new Set());
}

export class AvroResolver {
  readonly #budget = new StepBudget();
  readonly #records = new Map<AvroRecord, Map<AvroRecord, Resolution>>();

  resolve(writer: AvroSchema, reader: AvroSchema): Resolution {
    this.#budget.spend();
    if (writer.type === "union") return this.#writerUnion(writer, reader);
    if (reader.type === "union" && !isUnion(writer)) return this.#readerUnion(writer, reader);
    if (writer.type === "array" && reader.type === "array") return parts(this.resolve(writer.items, reader.items));
    if (writer.type === "map" && reader.type === "map") return parts(this.resolve(writer.values, reader.values));
    if (writer.type === "record" && reader.type === "record") return this.#record(writer, reader);
    if (writer.type === "enum" && reader.type === "enum") return outcome(writer.name === reader.name, writer, reader);
    if (writer.type === "fixed" && reader.type === "fixed") {
      return outcome(writer.name === reader.name && writer.size === reader.size, writer, reader);
    }
    return outcome(writer.type === reader.type || promotes(writer, reader), writer, reader);
  }

  #record(writer: AvroRecord, reader: AvroRecord): Resolution {
    const ofWriter = this.#records.get(writer) ?? new Map<AvroRecord, Resolution>();
    this.#records.set(writer, ofWriter);
    const known = ofWriter.get(reader);
    if (known !== undefined) return known;
    this.#budget.spend(1 + writer.fields.length + reader.fields.length);
    const result: Resolution = { problem: undefined, parts: [], names: [] };
    // Cache the result before resolving the fields, which may refer back to this record.
    ofWriter.set(reader, result);
    const readerFields = new Map(reader.fields.map((field) => [field.name, field]));
    for (const field of writer.fields) {
      const target = readerFields.get(field.name);
      if (target === undefined) continue;
      result.parts.push(this.resolve(field.schema, target.schema));
      result.names?.push(field.name);
    }
    const written = new Set(writer.fields.map(({ name }) => name));
    const missing = reader.fields.find(
      (field) => !written.has(field.name) && !isValidDefault(field.schema, field.default, this.#budget),
    );
    if (missing !== undefined) {
      const lacks = missing.default === undefined ? "a default" : "a default of its type (the first type, for a union)";
      result.problem = `was added or removed without ${lacks}`;
      result.missingField = missing.name;
    }
    return result;
  }

  #writerUnion(writer: AvroUnion, reader: AvroSchema): Resolution {
    if (reader.type === "union" && isSameShape(writer, reader, new Map(), this.#budget)) return parts();
    const kinds = recordNames(writer).size;
    const known = kinds > 1 ? recordNames(reader) : new Set();
    const hasMoreKinds = known.size > 0 && kinds > known.size;
    return parts(
      ...writer.types.map((branch) => {
        const resolution = this.resolve(branch, reader);
        const isExtra = hasMoreKinds && branch.type === "record" && !known.has(branch.fullName);
        return isExtra ? { ...parts(resolution), extraKind: branch } : resolution;
      }),
    );
  }

  #readerUnion(writer: Exclude<AvroSchema, AvroUnion>, reader: AvroUnion): Resolution {
    const match = this.matchingBranch(writer, reader.types);
    return match === undefined ? outcome(false, writer, reader) : parts(this.resolve(writer, match));
  }

  /**
   * Prefers a branch with the same type and name, then a compatible record (ideally with the same short name), then a
   * promotion.
   */
  matchingBranch(writer: Exclude<AvroSchema, AvroUnion>, branches: readonly AvroSchema[]): AvroSchema | undefined {
    // Looked up first, so that adding a branch to a large union does not compare every pair of records.
    this.#budget.spend(branches.length / 100);
    const same = branches.find(
      (branch) =>
        branch.type === writer.type &&
        (!("fullName" in writer) || !("fullName" in branch) || writer.fullName === branch.fullName),
    );
    if (same !== undefined) return same;
    let fitting: AvroSchema | undefined;
    for (const branch of branches) {
      if (writer.type !== "record" || branch.type !== "record") continue;
      const { problem, parts: fields } = this.#record(writer, branch);
      this.#budget.spend(1 + fields.length);
      if (problem !== undefined || fields.some((field) => field.problem !== undefined)) continue;
      if (fitting === undefined || writer.name === branch.name) fitting = branch;
    }
    return fitting ?? branches.find((branch) => promotes(writer, branch));
  }
}

function recordNames(schema: AvroSchema): Set<string> {
  return new Set((isUnion(schema) ? schema.types : [schema]).filter(({ type }) => type === "record").map(avroTypeName));
}

function isUnion(schema: AvroSchema): schema is AvroUnion {
  return schema.type === "union";
}

export function promotes({ type }: AvroSchema, reader: AvroSchema): boolean {
  return PROMOTIONS[type as AvroPrimitiveType]?.includes(reader.type) ?? false;
}

/** Structurally identical unions with matching short names need no further resolution. */
function isSameShape(
  a: AvroSchema,
  b: AvroSchema,
  seen: Map<AvroSchema, Set<AvroSchema>>,
  budget: StepBudget,
): boolean {
  budget.spend(a.type === "enum" ? 1 + a.symbols.length / 100 : 1);
  if (a.type === "array" && b.type === "array") return isSameShape(a.items, b.items, seen, budget);
  if (a.type === "map" && b.type === "map") return isSameShape(a.values, b.values, seen, budget);
  if (a.type === "union" && b.type === "union") {
    return areSame(a.types, b.types, (one, other) => isSameShape(one, other, seen, budget));
  }
  if (a.type === "fixed" && b.type === "fixed") return a.name === b.name && a.size === b.size;
  if (a.type === "enum" && b.type === "enum") {
    return a.name === b.name && areSame(a.symbols, b.symbols, (one, other) => one === other);
  }
  if (a.type !== "record" || b.type !== "record") return a.type === b.type;
  const against = seen.get(a) ?? new Set();
  seen.set(a, against);
  if (against.has(b)) return true;
  against.add(b);
  return (
    a.name === b.name &&
    areSame(
      a.fields,
      b.fields,
      (one, other) => one.name === other.name && isSameShape(one.schema, other.schema, seen, budget),
    )
  );
}

function areSame<T>(a: readonly T[], b: readonly T[], isSame: (one: T, other: T) => boolean): boolean {
  if (a.length !== b.length) return false;
  return a.every((item, i) => isSame(item, b[i] as T));
}

function parts(...of: Resolution[]): Resolution {
  return { problem: undefined, parts: of };
}

function outcome(isReadable: boolean, writer: AvroSchema, reader: AvroSchema): Resolution {
  if (isReadable) return parts();
  return { problem: `changed its type: ${describe(writer)} cannot be read as ${describe(reader)}`, parts: [] };
}

function describe(schema: AvroSchema): string {
  if (schema.type === "union") return "any type of the union";
  return schema.type === "fixed" ? `${schema.fullName} of ${schema.size} bytes` : avroTypeName(schema);
}

function describePath(path: string): string {
  return path === "" ? "the value" : `field "${path.slice(1)}"`;
}

/** Lists fields, because the name of a record that was derived from a validator means nothing to its user. */
function describeExtraKind({ fields }: AvroRecord, path: string): string {
  const names = fields.slice(0, 8).map(({ name }) => name);
  if (fields.length > names.length) names.push("...");
  return `${describePath(path)} has a kind that was added or removed: { ${names.join(", ")} }`;
}

function findProblem(resolution: Resolution, path: string, visited: Set<Resolution>): string | undefined {
  if (visited.has(resolution)) return undefined;
  visited.add(resolution);
  if (resolution.problem !== undefined) {
    const field = resolution.missingField === undefined ? path : `${path}.${resolution.missingField}`;
    return `${describePath(field)} ${resolution.problem}`;
  }
  for (const [index, part] of resolution.parts.entries()) {
    const name = resolution.names?.[index];
    const problem = findProblem(part, name === undefined ? path : `${path}.${name}`, visited);
    if (problem === undefined) continue;
    return resolution.extraKind === undefined ? problem : describeExtraKind(resolution.extraKind, path);
  }
  return undefined;
}
