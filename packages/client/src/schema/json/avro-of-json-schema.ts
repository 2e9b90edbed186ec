import type { AvroDefinition } from "../avro/avro-definition.ts";
import { UniqueNames } from "./unique-names.ts";
import { partCounter } from "./validator-size.ts";

export type JsonSchema = Readonly<Record<string, unknown>>;

interface Field {
  readonly name: string;
  type: AvroDefinition;
  default?: unknown;
}

export interface Translated {
  /** Only optional fields have a default, which is null. */
  readonly definition: AvroDefinition;
  /** The other fields of the definition for which the JSON Schema has a default. */
  readonly defaults: { readonly record: string; readonly field: Field; readonly value: unknown }[];
}

/** A validator has a field that JSON cannot store. */
export class UnstorableFieldError extends TypeError {}

export const AVRO_NAME: RegExp = /^[A-Za-z_][A-Za-z0-9_]*$/;
const DEFINITION = /^#\/(?:\$defs|definitions)\/(.+)$/;

/**
 * Converts a JSON Schema to an Avro definition. Drops constraints on lengths, ranges, patterns and enum values, and
 * the fields whose names Avro does not allow. Consumers of JSON ignore or keep extra fields.
 *
 * @throws UnstorableFieldError, or RangeError if the definition would be too large
 */
export function avroOfJsonSchema(schema: JsonSchema): Translated {
  return new Translation(schema).root();
}

/** Returns the root or the definition that a `$ref` points to. Not every library escapes its key. */
export function resolveReference(root: JsonSchema, reference: unknown): JsonSchema | undefined {
  if (reference === "#") return root;
  const key = typeof reference === "string" ? DEFINITION.exec(reference)?.[1] : undefined;
  if (key === undefined) return undefined;
  const definitions: Readonly<Record<string, JsonSchema>> = Object(root["$defs"] ?? root["definitions"]);
  const fromPointer = (text: string): string => text.replaceAll("~1", "/").replaceAll("~0", "~");
  return definitions[key] ?? definitions[fromPointer(key)] ?? definitions[fromPointer(decodeURIComponent(key))];
}

class Translation {
  readonly #root: JsonSchema;
  readonly #countPart = partCounter();
  /** Record names by JSON reference. */
  readonly #named: Map<string, string> = new Map();
  /** References that are being translated. */
  readonly #open: Set<string> = new Set(["#"]);
  readonly #names = new UniqueNames();
  readonly #defaults: Translated["defaults"] = [];

  constructor(root: JsonSchema) {
    this.#root = root;
  }

  root(): Translated {
    const name = typeof this.#root["title"] === "string" ? this.#root["title"] : "Value";
    const definition = this.#translate(this.#root, AVRO_NAME.test(name) ? name : "Value", "#");
    // A definition that is a string would be taken for JSON text.
    return { definition: typeof definition === "string" ? { type: definition } : definition, defaults: this.#defaults };
  }

  #translate(schema: unknown, name: string, at: string): AvroDefinition {
    this.#countPart("const" in Object(schema));
    if (typeof schema !== "object" || schema === null) return this.#any(name);
    const { $ref: reference, anyOf, oneOf, allOf, type, const: constant, enum: values } = schema as JsonSchema;
    if (typeof reference === "string") return this.#refer(reference, name);
    const choices = anyOf ?? oneOf;
    if (Array.isArray(choices)) {
      return union(choices.map((choice, index) => this.#translate(choice, `${name}_${index}`, `${at}/anyOf/${index}`)));
    }
    if (Array.isArray(type)) {
      return union(type.map((single) => this.#translate({ ...schema, type: single }, name, at)));
    }
    if (type === undefined && constant !== undefined) return literal(constant) ?? this.#any(name);
    if (type === undefined && Array.isArray(values))
      return union(values.map((value) => literal(value) ?? this.#any(name)));
    if (type === undefined && Array.isArray(allOf)) return this.#translate(intersection(allOf), name, at);
    return this.#typed(schema as JsonSchema, name, at);
  }

  #typed(schema: JsonSchema, name: string, at: string): AvroDefinition {
    switch (schema["type"]) {
      case "null":
      case "boolean":
      case "string":
        return schema["type"];
      case "integer":
        return "long";
      case "number":
        return "double";
      case "array": {
        const { items, prefixItems } = schema;
        const isTuple = Array.isArray(prefixItems) && prefixItems.length > 0 && !items;
        return {
          type: "array",
          items: this.#translate(isTuple ? { anyOf: prefixItems } : items, `${name}_item`, `${at}/items`),
        };
      }
      case "object":
        return this.#object(schema, name, at);
      default:
        if (typeof schema["unsupported"] === "string") throw unsupported(at, schema["unsupported"]);
        return this.#any(name);
    }
  }

  /** Avro has no type for any value. As in Java, a record without fields stands for any object. */
  #any(wantedName: string): AvroDefinition {
    const name = this.#names.take(`${wantedName}_object`);
    const scalars = ["null", "boolean", "double", "string"];
    const array = (...more: AvroDefinition[]): AvroDefinition => ({
      type: "array",
      items: [...scalars, name, ...more],
    });
    return [...scalars, { type: "record", name, fields: [] }, array(array(array()))];
  }

  #object(schema: JsonSchema, wantedName: string, at: string): AvroDefinition {
    const { properties, additionalProperties, required } = schema;
    if (typeof properties !== "object" || properties === null) {
      return { type: "map", values: this.#translate(additionalProperties, `${wantedName}_value`, `${at}/*`) };
    }
    const name = this.#names.take(wantedName);
    this.#named.set(at, name);
    const isRequired = new Set(Array.isArray(required) ? required : []);
    const fields = Object.entries(properties)
      .filter(([key]) => AVRO_NAME.test(key))
      .map(([key, property]) => {
        const type = this.#translate(property, `${name}_${key}`, `${at}/properties/${key}`);
        if (isRequired.has(key)) {
          const field = { name: key, type };
          const value = this.#defaultOf(property);
          if (value !== undefined) this.#defaults.push({ record: name, field, value });
          return field;
        }
        // Null must be the first branch to be the field's default.
        const kinds = (Array.isArray(type) ? (type as readonly AvroDefinition[]) : [type]).filter(
          (kind) => kind !== "null",
        );
        return { name: key, type: ["null", ...kinds], default: null };
      });
    return { type: "record", name, fields };
  }

  /** Defines a referenced type on first use and refers to it by name afterwards, which allows recursion. */
  #refer(reference: string, name: string): AvroDefinition {
    const known = this.#named.get(reference);
    if (known !== undefined) return known;
    // Only a record can contain itself.
    if (this.#open.has(reference)) return this.#any(name);
    const key = DEFINITION.exec(reference)?.[1] ?? "";
    const definition = resolveReference(this.#root, reference);
    if (definition === undefined) throw new TypeError(`it refers to ${reference}, which it does not define`);
    this.#open.add(reference);
    const type = this.#translate(definition, AVRO_NAME.test(key) ? key : "Value", reference);
    this.#open.delete(reference);
    return type;
  }

  /** `.default().nullable()` puts the default on a choice, and a type with an id has it in its definition. */
  #defaultOf({ default: own, anyOf, $ref }: JsonSchema): unknown {
    if (own !== undefined) return own;
    if (Array.isArray(anyOf))
      return anyOf.map((choice) => this.#defaultOf(choice)).find((value) => value !== undefined);
    return $ref === "#" ? undefined : resolveReference(this.#root, $ref)?.["default"];
  }
}

function union(kinds: readonly AvroDefinition[]): AvroDefinition {
  const flat = kinds.flatMap((kind) => (Array.isArray(kind) ? (kind as readonly AvroDefinition[]) : [kind]));
  // Several string types or literals can map to the same Avro type.
  const unique = [...new Map(flat.map((kind) => [JSON.stringify(kind), kind])).values()];
  // Nested unions can share a record, which is then both defined and referred to.
  const defined = new Set(unique.map((kind) => Object(kind).name));
  const once = unique.filter((kind) => !defined.has(kind));
  const distinct = merged(merged(once, "array", "items"), "map", "values");
  const [only] = distinct;
  return distinct.length === 1 && only !== undefined ? only : distinct;
}

/** A union can have only one array and one map. It goes last, after the records that it may refer to. */
function merged(kinds: readonly AvroDefinition[], type: string, part: string): readonly AvroDefinition[] {
  const same = kinds.filter((kind) => Object(kind).type === type);
  if (same.length < 2) return kinds;
  const others = kinds.filter((kind) => !same.includes(kind));
  return [...others, { type, [part]: union(same.map((kind) => Object(kind)[part])) }];
}

/** Merges objects. Any other intersection is untyped. */
function intersection(parts: readonly JsonSchema[]): JsonSchema {
  if (!parts.every((part) => part["properties"] !== undefined)) return {};
  const properties = Object.assign({}, ...parts.map((part) => part["properties"]));
  return { type: "object", properties, required: parts.flatMap((part) => part["required"] ?? []) };
}

function literal(value: unknown): AvroDefinition | undefined {
  if (value === null) return "null";
  if (typeof value === "string") return "string";
  if (typeof value === "boolean") return "boolean";
  if (typeof value === "number") return Number.isSafeInteger(value) ? "long" : "double";
  return undefined;
}

function unsupported(at: string, what: string): UnstorableFieldError {
  const fields = Array.from(at.matchAll(/\/properties\/(\w+)/g), ([, field]) => field);
  return new UnstorableFieldError(`${fields.length === 0 ? "the value" : `field "${fields.join(".")}"`} is ${what}`);
}
