import { StepBudget } from "@pulsewire/protocol/internal";
import { AVRO_NAME, type JsonSchema, resolveReference } from "../json/avro-of-json-schema.ts";
import { ACCEPTS_NULL, IS_INTERSECTION } from "../json/stand-ins.ts";
import { ANY, type Container, distinctScalars, ITEMS, type Limits, SCALARS, type Shape } from "./shape.ts";

/** One branch of a union. A value matches all of its schemas. */
type Branch = readonly JsonSchema[];

/** Allows 5000 containers at most, because each costs time again in every comparison. */
const CONTAINER_STEPS = 200;

/** Like an Avro definition, the shape omits the fields whose names Avro forbids. @throws RangeError if it is too large */
export function shapeOfJsonSchema(root: JsonSchema): Shape {
  const reader = new JsonSchemaReader(root);
  return reader.shapeOf(reader.branchesOfAll([root]));
}

class JsonSchemaReader {
  readonly #root: JsonSchema;
  readonly #budget = new StepBudget();
  readonly #ids = new Map<JsonSchema, number>();
  readonly #containers = new Map<string, Container>();
  readonly #unfinished: Container[] = [];
  readonly #recursive = new Set<Container>();

  constructor(root: JsonSchema) {
    this.#root = root;
  }

  /** Multiplies out an intersection of unions. */
  branchesOfAll(schemas: readonly unknown[]): Branch[] {
    return this.#multiply(schemas.map((schema) => this.#branchesOf(schema)));
  }

  shapeOf(branches: readonly Branch[]): Shape {
    const kinds = branches.flatMap((branch) => typesOf(branch).map((type) => ({ type, branch })));
    if (kinds.some(({ type }) => type === "any")) return ANY;
    const containers = kinds.flatMap(({ type, branch }) =>
      type === "object" || type === "array" ? this.#containerOf(type, branch) : [],
    );
    const isRecursive = containers.some((container) => this.#recursive.has(container));
    return {
      scalars: distinctScalars(SCALARS.filter((scalar) => kinds.some(({ type }) => type === scalar))),
      containers: [...new Set(containers)],
      converted: hasKeyword(branches, ACCEPTS_NULL) ? ["null"] : [],
      mayBeUntyped: isRecursive || ["allOf", "not", IS_INTERSECTION].some((keyword) => hasKeyword(branches, keyword)),
      limits: limitsOf(kinds),
    };
  }

  #branchesOf(given: unknown): Branch[] {
    if (given === false) return [];
    if (typeof given !== "object" || given === null) return [[]];
    const schema = given as JsonSchema;
    const { $ref, anyOf, oneOf, allOf } = schema;
    const unions = [anyOf, oneOf].filter((choices) => Array.isArray(choices));
    return this.#multiply([
      [[schema]],
      this.branchesOfAll([resolveReference(this.#root, $ref), ...listOf(allOf)]),
      ...unions.map((choices) => choices.flatMap((choice) => this.#branchesOf(choice))),
    ]);
  }

  #multiply(unions: readonly Branch[][]): Branch[] {
    let product: Branch[] = [[]];
    for (const union of unions) {
      this.#budget.spend(product.length * union.length);
      product = product.flatMap((left) => union.map((right) => [...left, ...right]));
    }
    return product;
  }

  #containerOf(type: "object" | "array", branch: Branch): Container {
    const parts = [...new Set(branch)].filter((part) => part["type"] !== undefined || part["properties"] !== undefined);
    for (const part of parts) this.#ids.set(part, this.#ids.get(part) ?? this.#ids.size);
    const key = `${type} ${parts.map((part) => this.#ids.get(part)).join()}`;
    const known = this.#containers.get(key);
    if (known !== undefined) {
      const start = this.#unfinished.indexOf(known);
      if (start !== -1) for (const part of this.#unfinished.slice(start)) this.#recursive.add(part);
      return known;
    }
    this.#budget.spend(CONTAINER_STEPS);
    const objects = type === "object" ? parts.map(propertiesOf).filter((properties) => properties !== undefined) : [];
    const container: Container = { type: type === "object" && objects.length === 0 ? "map" : type, fields: new Map() };
    this.#containers.set(key, container);
    this.#unfinished.push(container);
    if (container.type === "object")
      this.#addFields(container, objects, new Set(parts.flatMap((part) => listOf(part["required"]))));
    else {
      const items = parts.map((part) => (type === "array" ? itemsOf(part) : part["additionalProperties"]));
      container.fields.set(ITEMS, { shape: this.shapeOf(this.branchesOfAll(items)), presence: "required" });
    }
    this.#unfinished.pop();
    return container;
  }

  #addFields({ fields }: Container, objects: readonly JsonSchema[], required: ReadonlySet<unknown>): void {
    for (const name of new Set(objects.flatMap(Object.keys))) {
      if (!AVRO_NAME.test(name)) continue;
      const branches = this.branchesOfAll(objects.map((properties) => properties[name]));
      const withoutDefault = required.has(name) ? "required" : "optional";
      fields.set(name, {
        shape: this.shapeOf(branches),
        presence: hasKeyword(branches, "default") ? "default" : withoutDefault,
      });
    }
  }
}

function limitsOf(kinds: readonly { readonly type: unknown; readonly branch: Branch }[]): Limits {
  const branchesOf = (...types: unknown[]): Branch[] =>
    kinds.filter(({ type }) => types.includes(type)).map(({ branch }) => branch);
  const numbers = branchesOf("integer", "number").flatMap((branch) => {
    const bound = (...keywords: string[]): unknown =>
      branch.flatMap((part) => keywords.map((keyword) => part[keyword])).find((value) => typeof value === "number");
    const [min, max] = [bound("minimum", "exclusiveMinimum"), bound("maximum", "exclusiveMaximum")];
    return (literalsOf(branch) ?? [min ?? -Infinity, max ?? Infinity]).filter((value) => typeof value === "number");
  });
  const strings = branchesOf("string").map(literalsOf);
  return {
    min: numbers.reduce((min, each) => Math.min(min, each), Infinity),
    max: numbers.reduce((max, each) => Math.max(max, each), -Infinity),
    areWhole: branchesOf("number").every((branch) => literalsOf(branch)?.every(Number.isInteger)),
    strings: strings.includes(undefined) ? undefined : strings.flat().filter((value) => typeof value === "string"),
    isClosed: branchesOf("object").every((branch) => branch.some((part) => part["additionalProperties"] === false)),
  };
}

function literalsOf(branch: Branch): readonly unknown[] | undefined {
  const part = branch.find((each) => each["enum"] !== undefined || each["const"] !== undefined);
  return part && listOf(part["enum"] ?? [part["const"]]);
}

function hasKeyword(branches: readonly Branch[], keyword: string): boolean {
  return branches.some((branch) => branch.some((part) => part[keyword] !== undefined));
}

/** Returns the types that every schema of a branch allows. */
function typesOf(branch: Branch): unknown[] {
  const lists = branch.map(declaredTypes).filter((types) => types !== undefined);
  if (lists.length === 0) return ["any"];
  return [...new Set(lists.flat())].filter((type) =>
    lists.every((types) => types.includes(type) || (type === "integer" && types.includes("number"))),
  );
}

function declaredTypes(schema: JsonSchema): readonly unknown[] | undefined {
  const { type, not, multipleOf, const: constant, enum: values } = schema;
  if (not !== undefined && Object.keys(Object(not)).length === 0) return [];
  if (type === "number" && Number.isInteger(multipleOf)) return ["integer"];
  if (type !== undefined) return [type].flat();
  if (constant === undefined && values === undefined) return undefined;
  return listOf(values ?? [constant]).map((value) => (value === null ? "null" : typeof value));
}

/** A record whose keys are an enum has the same JSON as an object. */
function propertiesOf({ properties, propertyNames, additionalProperties }: JsonSchema): JsonSchema | undefined {
  const keys = listOf(Object(propertyNames).enum).map(String);
  if (properties === undefined && keys.length > 0 && keys.every((key) => AVRO_NAME.test(key))) {
    return Object.fromEntries(keys.map((key) => [key, additionalProperties]));
  }
  const isMap = Object.keys(Object(properties)).length === 0 && Object.keys(Object(additionalProperties)).length > 0;
  return isMap ? undefined : (properties as JsonSchema | undefined);
}

function itemsOf({ items, prefixItems }: JsonSchema): unknown {
  return Array.isArray(prefixItems) ? { anyOf: [...prefixItems, items ?? false] } : items;
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
