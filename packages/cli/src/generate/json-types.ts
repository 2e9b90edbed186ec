// Reads a JSON topic's schema beside its samples, and finds the fields and types that the messages really have.
import { branchesOf } from "@pulsewire/client/internal";
import { type AvroField, type AvroRecord, type AvroSchema, isRecord } from "@pulsewire/protocol/internal";
import { isOpaqueRecord, javaClassOf, mapValuesOf } from "../messages/java-json.ts";
import { type Client, type Form, formOfSamples, formsOf, showsTime } from "./json-scalars.ts";

type Fields = Readonly<Record<string, unknown>>;

export type JsonType =
  | { readonly kind: "scalar"; readonly forms: readonly Form[] }
  | { readonly kind: "unknown" }
  | { readonly kind: "record"; readonly record: AvroRecord; readonly samples: readonly Fields[] }
  | { readonly kind: "array" | "map" | "nullable"; readonly inner: JsonType };

/** A type, and what the samples say about it. */
export interface Found {
  readonly type: JsonType;
  /** False if no sample has a value, or if the values contradict the schema. */
  readonly isConfirmed: boolean;
  readonly isContradicted?: boolean | undefined;
  readonly note?: string | undefined;
}

export interface JsonField extends Found {
  /** The name in the JSON. */
  readonly name: string;
  readonly doc?: string | undefined;
  /** What a publisher may omit: a field that is then sent as null, one that is then not sent, or none. */
  readonly whenOmitted: "null" | "omitted" | "refused";
}

export interface JsonRecord {
  readonly fields: readonly JsonField[];
  /** Whether the samples have further keys, which may be data instead of field names. */
  readonly hasDataKeys: boolean;
}

/** What is known about the topic, beyond its schema. */
export interface Origin {
  readonly client: Client;
  /** The fields that only other versions of the schema have, as {@link simplified} names. */
  readonly retiredNames: ReadonlySet<string>;
}

/** Each round follows the samples at least one level deeper. */
const MAX_ROUNDS = 20;
/** A class with getters or subclasses has a few fields that its schema lacks. Many more are the keys of a map. */
const MAX_EXTRA_FIELDS = 20;
const FIELD_NAME = /^[@$_\p{L}][$\p{L}\d_-]{0,63}$/u;

/** Returns the type of the samples, and the fields of each record within it. */
export function findTypes(
  schema: AvroSchema,
  samples: readonly unknown[],
  origin: Origin,
): { readonly root: Found; readonly records: ReadonlyMap<AvroRecord, JsonRecord> } {
  const root = typeOf(schema, samples, origin);
  const samplesOf = new Map<AvroRecord, Set<Fields>>();
  const records = new Map<AvroRecord, JsonRecord>();
  const outdated = new Set<AvroRecord>();
  // A record can have several uses, and all of their samples count.
  const addSamples = (type: JsonType): void => {
    if ("inner" in type) addSamples(type.inner);
    if (type.kind !== "record") return;
    const known = samplesOf.get(type.record) ?? new Set();
    const count = known.size;
    for (const sample of type.samples) known.add(sample);
    if (known.size > count || !records.has(type.record)) outdated.add(type.record);
    samplesOf.set(type.record, known);
  };
  addSamples(root.type);
  const rounds = new Map<AvroRecord, number>();
  for (const record of outdated) {
    outdated.delete(record);
    rounds.set(record, (rounds.get(record) ?? 0) + 1);
    if ((rounds.get(record) ?? 0) > MAX_ROUNDS) continue;
    const found = recordOf(record, [...(samplesOf.get(record) ?? [])], origin);
    records.set(record, found);
    for (const field of found.fields) addSamples(field.type);
  }
  return { root, records };
}

/** Ignores the ways in which Jackson derives a name: `total_cents` for `totalCents`, and `active` for `isActive`. */
export function simplified(name: string): string {
  return name
    .replace(/^is(?=[A-Z_])/, "")
    .replace(/[-_.]/g, "")
    .toLowerCase();
}

function recordOf(record: AvroRecord, samples: readonly Fields[], origin: Origin): JsonRecord {
  const values = new Map<string, unknown[]>();
  for (const [key, value] of samples.flatMap(Object.entries)) {
    if (values.has(key)) values.get(key)?.push(value);
    else values.set(key, [value]);
  }
  const keys = pairByName(record.fields, values);
  const unseen = record.fields.filter((field) => !keys.has(field));
  const paired = new Set(keys.values());
  const others = [...values].filter(([key]) => !paired.has(key) && !origin.retiredNames.has(simplified(key)));
  const extras = others.length > unseen.length + MAX_EXTRA_FIELDS ? [] : others.filter(isFieldName);
  const renamed = new Set<AvroField>();

  function isFieldName([key, found]: (typeof others)[number]): boolean {
    // @JsonAnyGetter writes the entries of a map as if they were fields.
    const mayBeEntry = unseen.some(({ schema }) => branchesOf(schema).some(mapValuesOf));
    return FIELD_NAME.test(key) && (!mayBeEntry || (found.length === samples.length && samples.length > 1));
  }

  const extraFields = extras.map(([name, found]): JsonField => {
    const { type, candidates } = typeOfExtra(unseen, found, origin);
    const isAlwaysSet = found.length === samples.length && !found.includes(null);
    const isPrimitive = candidates.length > 0 && candidates.every(({ schema }) => !isNullable(schema));
    for (const field of candidates.length === 1 ? candidates : []) renamed.add(field);
    const names = candidates.map((field) => field.name).join(" or ");
    return {
      name,
      type: isAlwaysSet && isPrimitive ? type : nullable(type),
      isConfirmed: false,
      note: `The samples have this field, but the schema does not.${names && ` It may be the JSON name of ${names}.`}`,
      // The owner may need it, as it needs the name of a subclass.
      whenOmitted: isAlwaysSet ? "refused" : "null",
    };
  });

  const fields = record.fields.flatMap((field): JsonField[] => {
    const name = keys.get(field) ?? field.name;
    const found = values.get(name) ?? [];
    const isSet = keys.has(field);
    // Java always writes a primitive, so a publisher must not set it under a name that the samples lack.
    if (renamed.has(field) && !isNullable(field.schema)) return [];
    const { note, ...type } = typeOf(field.schema, isSet ? found : [], origin);
    const isAlwaysSet = samples.length === (isSet ? found.length : 0);
    const omitted = type.type.kind === "nullable" ? "null" : isAlwaysSet ? "refused" : "omitted";
    const nameNote =
      name !== field.name
        ? `The schema calls it ${field.name}.`
        : !isSet &&
          origin.client === "java" &&
          /^is[A-Z]/.test(name) &&
          'If the class has a getter for it, its JSON name has no "is".';
    const notes = [nameNote, note].filter(Boolean).join(" ");
    return [{ ...type, name, doc: field.doc, note: notes, whenOmitted: renamed.has(field) ? "omitted" : omitted }];
  });

  // Zod cannot have such a field.
  const all = [...fields, ...extraFields].filter(({ name }) => name !== "__proto__");
  // Java sorts the fields of a schema, but writes them in the order of their class.
  const order = new Map([...values.keys()].map((key, index) => [key, index]));
  const rank = ({ name }: JsonField): number => order.get(name) ?? order.size;
  return { fields: all.sort((a, b) => rank(a) - rank(b)), hasDataKeys: extras.length < others.length };
}

/** Returns the JSON name of each field that the samples have. */
function pairByName(fields: readonly AvroField[], values: ReadonlyMap<string, unknown>): Map<AvroField, string> {
  const names = new Set(fields.map(({ name }) => name));
  const free = new Map([...values.keys()].filter((key) => !names.has(key)).map((key) => [simplified(key), key]));
  const keys = new Map<AvroField, string>();
  for (const field of fields) {
    const similar = [field.name, ...field.aliases].map(simplified).find((name) => free.has(name)) ?? "";
    const key = values.has(field.name) ? field.name : free.get(similar);
    if (key !== undefined) keys.set(field, key);
    if (key !== field.name) free.delete(similar);
  }
  return keys;
}

/** A key that the schema lacks gets the type of the unseen fields that fit its values, if they agree on one. */
function typeOfExtra(
  unseen: readonly AvroField[],
  samples: readonly unknown[],
  origin: Origin,
): { readonly type: JsonType; readonly candidates: readonly AvroField[] } {
  const values = samples.filter((sample) => sample !== null);
  const fitting = unseen.flatMap((field) => {
    const { type: given, isContradicted } = typeOf(field.schema, values, origin);
    const type = given.kind === "nullable" ? given.inner : given;
    const isTime = type.kind === "scalar" && type.forms.some(({ helper }) => helper !== undefined);
    const fits = values.length > 0 && !isContradicted && type.kind !== "unknown" && (!isTime || showsTime(values));
    return fits && sharesNames(type) ? [{ field, type }] : [];
  });
  const [first] = fitting;
  const agree = first !== undefined && fitting.every(({ type }) => keyOf(type) === keyOf(first.type));
  return { type: agree ? first.type : typeOfSamples(values), candidates: fitting.map(({ field }) => field) };
}

/** Any object fits a record, but the keys of a map must not be taken for its fields. */
function sharesNames(type: JsonType): boolean {
  if ("inner" in type) return sharesNames(type.inner);
  if (type.kind !== "record") return true;
  const names = new Set(type.record.fields.map(({ name }) => simplified(name)));
  return type.samples.every((sample) => Object.keys(sample).some((key) => names.has(simplified(key))));
}

/** Equal for types that are printed alike. */
function keyOf(type: JsonType): string {
  if ("inner" in type) return `${type.kind} ${keyOf(type.inner)}`;
  if (type.kind === "scalar") return type.forms.map(({ code, symbols }) => `${code} ${symbols?.fullName}`).join();
  return type.kind === "record" ? type.record.fullName : "";
}

function typeOf(schema: AvroSchema, samples: readonly unknown[], origin: Origin): Found {
  const values = samples.filter((sample) => sample !== null);
  const [first, ...rest] = branchesOf(schema).filter(({ type }) => type !== "null");
  const found =
    first === undefined || rest.length > 0 ? typeOfUnion(schema, values, origin) : typeOfValues(first, values, origin);
  return isNullable(schema) || values.length < samples.length ? { ...found, type: nullable(found.type) } : found;
}

function typeOfValues(schema: AvroSchema, values: readonly unknown[], origin: Origin): Found {
  const isConfirmed = values.length > 0;
  const forms = formsOf(schema, origin.client);
  const form = forms.find((each) => values.every(each.fits));
  if (form !== undefined) return { type: { kind: "scalar", forms: [form] }, isConfirmed, note: form.note };
  if (forms.length > 0) return contradiction(schema, values);
  const container = (kind: "array" | "map", items: AvroSchema, all: readonly unknown[]): Found => {
    const found = typeOf(items, all, origin);
    return { ...found, type: { kind, inner: found.type } };
  };
  const entries = mapValuesOf(schema);
  if (entries !== undefined && values.every(isRecord)) return container("map", entries, values.flatMap(Object.values));
  if (schema.type === "array" && values.every(Array.isArray)) return container("array", schema.items, values.flat());
  if (schema.type !== "record") return contradiction(schema, values);
  if (isOpaqueRecord(schema)) {
    // Each of these always has the same kind of JSON, unlike Object or an interface.
    const isUniform = /^java\.(?:time|sql|net)\.|^java\.util\.(?:Currency|Locale|TimeZone)$/.test(schema.fullName);
    const type = typeOfSamples(isUniform ? values : []);
    return { type, isConfirmed, note: `The schema does not describe ${schema.fullName}.` };
  }
  if (!values.every(isRecord)) return contradiction(schema, values);
  return { type: { kind: "record", record: schema, samples: values }, isConfirmed };
}

/** JSON does not name the branch of a union, so only single values can be told apart. */
function typeOfUnion(schema: AvroSchema, values: readonly unknown[], origin: Origin): Found {
  const branches = branchesOf(schema).filter(({ type }) => type !== "null");
  const forms = branches.flatMap((branch) => formsOf(branch, origin.client).slice(0, 1));
  const isConfirmed = values.length > 0;
  if (forms.length === 0 || forms.length < branches.length) {
    const names = branchesOf(schema).map(nameOf).join(" or ");
    return { type: { kind: "unknown" }, isConfirmed, note: `The schema allows ${names}.` };
  }
  const fitsAll = values.every((value) => forms.some((form) => form.fits(value)));
  return fitsAll ? { type: { kind: "scalar", forms }, isConfirmed } : contradiction(schema, values);
}

function contradiction(schema: AvroSchema, values: readonly unknown[]): Found {
  const note = `The schema says ${nameOf(schema)}, but the samples have another format. Send it in their format.`;
  return { type: typeOfSamples(values), isConfirmed: false, isContradicted: true, note };
}

function typeOfSamples(values: readonly unknown[]): JsonType {
  const form = formOfSamples(values);
  return form === undefined ? { kind: "unknown" } : { kind: "scalar", forms: [form] };
}

function nameOf(schema: AvroSchema): string {
  if (schema.type === "union") return schema.types.map(nameOf).join(" or ");
  if (schema.type === "enum") return `${schema.name} (${schema.symbols.join(", ")})`;
  const { logicalType } = schema.props;
  return javaClassOf(schema) ?? (typeof logicalType === "string" ? logicalType : schema.type);
}

function nullable(type: JsonType): JsonType {
  return type.kind === "nullable" ? type : { kind: "nullable", inner: type };
}

function isNullable(schema: AvroSchema): boolean {
  return branchesOf(schema).some(({ type }) => type === "null");
}
