// Reads a JSON topic's records beside their samples, and finds the fields that the messages really have.
import { branchesOf } from "@pulsewire/client/internal";
import type { AvroField, AvroRecord, AvroSchema } from "@pulsewire/protocol/internal";
import { mapValuesOf } from "../messages/java-json.ts";
import { type Client, showsTime } from "./json-scalars.ts";
import { type Fields, type Found, isNullable, type JsonType, nullable, typeOf, typeOfSamples } from "./json-types.ts";

export interface JsonField extends Found {
  /** The name in the JSON. */
  readonly name: string;
  readonly doc?: string | undefined;
  readonly isOptional: boolean;
}

export interface JsonRecord {
  readonly fields: readonly JsonField[];
  /** Whether the samples have keys that the schema lacks. Other messages may then have more. */
  readonly isOpen: boolean;
}

/** The client that registered a topic's schema, and the schema's history. */
export interface Origin {
  readonly client: Client;
  /** The fields that only other versions of the schema have, as {@link simplified} names. */
  readonly retiredNames: ReadonlySet<string>;
}

/** A key of the samples that matches no field of the schema. */
interface Extra {
  readonly field: JsonField;
  /** The schema's fields that could have this JSON name. */
  readonly candidates: readonly AvroField[];
  readonly isInEverySample: boolean;
}

/** Limits how often a record is read again because more of its samples were found, as in a deep tree. */
const MAX_ROUNDS = 20;
/** A class with getters or subclasses has a few fields that its schema lacks. Many more are the keys of a map. */
const MAX_EXTRA_FIELDS = 20;
const FIELD_NAME = /^[@$_\p{L}][$\p{L}\d_-]{0,63}$/u;

/** Returns the fields of each record within a type. A record can have several uses, and all of their samples count. */
export function findRecords(root: JsonType, origin: Origin): ReadonlyMap<AvroRecord, JsonRecord> {
  const samplesOf = new Map<AvroRecord, Set<Fields>>();
  const records = new Map<AvroRecord, JsonRecord>();
  const outdated = new Set<AvroRecord>();
  const addSamples = (type: JsonType): void => {
    if ("inner" in type) addSamples(type.inner);
    if (type.kind !== "record") return;
    const known = samplesOf.get(type.record) ?? new Set();
    const count = known.size;
    for (const sample of type.samples) known.add(sample);
    if (known.size > count || !records.has(type.record)) outdated.add(type.record);
    samplesOf.set(type.record, known);
  };
  addSamples(root);
  const rounds = new Map<AvroRecord, number>();
  for (const record of outdated) {
    outdated.delete(record);
    rounds.set(record, (rounds.get(record) ?? 0) + 1);
    if ((rounds.get(record) ?? 0) > MAX_ROUNDS) continue;
    const found = recordOf(record, [...(samplesOf.get(record) ?? [])], origin);
    records.set(record, found);
    for (const field of found.fields) addSamples(field.type);
  }
  return records;
}

/** Ignores the ways in which Jackson derives a name: `total_cents` for `totalCents`, and `active` for `isActive`. */
export function simplified(name: string): string {
  return name
    .replace(/^is(?=[A-Z_])/, "")
    .replace(/[-_.]/g, "")
    .toLowerCase();
}

function recordOf(record: AvroRecord, samples: readonly Fields[], { client, retiredNames }: Origin): JsonRecord {
  const values = new Map<string, unknown[]>();
  for (const [key, value] of samples.flatMap(Object.entries)) {
    if (values.has(key)) values.get(key)?.push(value);
    else values.set(key, [value]);
  }
  const keys = pairByName(record.fields, values);
  const unseen = record.fields.filter((field) => !keys.has(field));
  const named = record.fields.flatMap((field) => {
    const names = keys.get(field) ?? [field.name];
    return names.map((name) => {
      const found = keys.has(field) ? (values.get(name) ?? []) : [];
      const { type, note, ...evidence } = typeOf(field.schema, found, client);
      // A connector derives its JSON and its schema from one source, so a field needs no sample with a value.
      const isDerived = client === "connector" && found.length === samples.length && !evidence.isContradicted;
      const isConfirmed = evidence.isConfirmed || isDerived;
      const notes = [nameNoteOf(field, name, keys.get(field), client), note].filter(Boolean).join(" ");
      // Java omits null. An omitted field also keeps the initial value that the owner's class gives it.
      const isOptional = type.kind === "nullable" || found.length < samples.length || hasUnusableDefault(field, client);
      return [
        field,
        { name, doc: field.doc, type, isOptional, isConfirmed: isConfirmed && names.length === 1, note: notes },
      ] as const;
    });
  });

  const paired = new Set([...keys.values()].flat());
  const others = [...values].filter(([key]) => !paired.has(key) && !retiredNames.has(simplified(key)));
  const tooMany = others.length > unseen.length + MAX_EXTRA_FIELDS;
  const extras = withoutData(
    tooMany ? [] : others.map(([key, found]) => extraOf(key, found, samples.length, unseen, client)),
    unseen,
    keys.size > 0,
  );
  // Java always writes a primitive, so a publisher must not set it under a name that the samples lack.
  const renamed = new Set(extras.flatMap(({ candidates }) => (candidates.length === 1 ? candidates : [])));
  const fields = [
    ...named.flatMap(([field, found]) => (renamed.has(field) && !isNullable(field.schema) ? [] : [found])),
    ...extras.map(({ field }) => field),
  ];

  // Java sorts the fields of a schema, but writes them in the order of their class.
  const order = new Map([...values.keys()].map((key, index) => [key, index]));
  const rank = ({ name }: JsonField): number => order.get(name) ?? order.size;
  // Zod cannot have a field named __proto__.
  return {
    fields: fields.filter(({ name }) => name !== "__proto__").sort((a, b) => rank(a) - rank(b)),
    isOpen: others.length > 0,
  };
}

/** Avro's default for bytes is not Base64, so it must not fill in an added column of an older row. */
function hasUnusableDefault(field: AvroField, client: Client): boolean {
  return client === "connector" && field.schema.type === "bytes" && field.default !== undefined;
}

/** Returns the JSON names of each field that the samples have. It has two if producers disagree. */
function pairByName(fields: readonly AvroField[], values: ReadonlyMap<string, unknown>): Map<AvroField, string[]> {
  const names = new Set(fields.map(({ name }) => name));
  const free = new Map([...values.keys()].filter((key) => !names.has(key)).map((key) => [simplified(key), key]));
  const keys = new Map<AvroField, string[]>();
  // A field without its own name in the samples is matched with a similar one first.
  for (const field of fields.toSorted((a, b) => Number(values.has(a.name)) - Number(values.has(b.name)))) {
    const similar = [field.name, ...field.aliases].map(simplified).find((name) => free.has(name)) ?? "";
    const found = [free.get(similar), values.has(field.name) ? field.name : undefined].filter(
      (key) => key !== undefined,
    );
    if (found.length > 0) keys.set(field, found);
    free.delete(similar);
  }
  return keys;
}

function nameNoteOf(field: AvroField, name: string, keys: readonly string[] | undefined, client: Client): string {
  if (name !== field.name) return `The schema calls it ${field.name}.`;
  if (keys === undefined)
    return client === "java" && /^is[A-Z]/.test(name)
      ? 'If the class has a getter for it, its JSON name has no "is".'
      : "";
  return keys.length > 1 ? `Some samples have ${keys[0]}. If the owner sent those, it ignores this field.` : "";
}

/** A key that the schema lacks gets the type of the unseen fields that fit its values, if they agree on one. */
function extraOf(
  name: string,
  found: readonly unknown[],
  sampleCount: number,
  unseen: readonly AvroField[],
  client: Client,
): Extra {
  const values = found.filter((value) => value !== null);
  const fitting = unseen.flatMap((field) => {
    const { type: given, isContradicted } = typeOf(field.schema, values, client);
    const type = given.kind === "nullable" ? given.inner : given;
    const isTime = type.kind === "scalar" && type.forms.some((form) => form.isInstant);
    const fits = values.length > 0 && !isContradicted && type.kind !== "unknown" && (!isTime || showsTime(values));
    return fits && sharesNames(type) ? [{ field, type }] : [];
  });
  const [first] = fitting;
  const agree = first !== undefined && fitting.every((each) => keyOf(each.type) === keyOf(first.type));
  const type = agree ? first.type : typeOfSamples(values);
  const candidates = fitting.map(({ field }) => field);
  const isAlwaysSet = values.length === sampleCount;
  const isPrimitive = first !== undefined && candidates.every(({ schema }) => !isNullable(schema));
  const names = candidates.map((field) => field.name).join(" or ");
  const field = {
    name,
    type: isAlwaysSet && isPrimitive ? type : nullable(type),
    // The owner may need it, as it needs the name of a subclass.
    isOptional: !isAlwaysSet,
    isConfirmed: false,
    note: `The samples have this field, but the schema does not.${names && ` It may be the JSON name of ${names}.`}`,
  };
  return { field, candidates, isInEverySample: found.length === sampleCount };
}

/**
 * Drops the keys that may be data. `@JsonAnyGetter` and `@JsonValue` write the entries of a map as if they were fields.
 * A key stays, as an unconfirmed field, if every sample has it or it could be a renamed field of the schema. An object
 * with dropped keys keeps every key that it does not list.
 */
function withoutData(extras: readonly Extra[], unseen: readonly AvroField[], hasOwnFields: boolean): Extra[] {
  const isOnlyMap = !hasOwnFields && unseen.some(({ schema }) => isMap(schema));
  const occasional = extras.filter(({ isInEverySample }) => !isInEverySample);
  return extras.filter(({ field, candidates, isInEverySample }) => {
    const mayBeRenamed = candidates.some(({ schema }) => !isMap(schema));
    const isField = isInEverySample ? mayBeRenamed || !isOnlyMap : mayBeRenamed && occasional.length <= unseen.length;
    return isField && FIELD_NAME.test(field.name);
  });
}

function isMap(schema: AvroSchema): boolean {
  return branchesOf(schema).some(mapValuesOf);
}

/** Any object fits a record, but the keys of a map must not be taken for its fields. */
function sharesNames(type: JsonType): boolean {
  if ("inner" in type) return sharesNames(type.inner);
  if (type.kind !== "record") return true;
  const names = new Set(type.record.fields.map(({ name }) => simplified(name)));
  return type.samples.every((sample) => Object.keys(sample).some((key) => names.has(simplified(key))));
}

/** Returns a string that is equal for types that are printed alike. */
function keyOf(type: JsonType): string {
  if ("inner" in type) return `${type.kind} ${keyOf(type.inner)}`;
  if (type.kind === "scalar") return type.forms.map(({ code, symbols }) => `${code} ${symbols?.fullName}`).join();
  return type.kind === "record" ? type.record.fullName : "";
}
