// Compares what a validator writes with the Avro definition of another client, before any value exists.
import { type AvroRecord, type AvroSchema, StepBudget } from "@pulsewire/protocol/internal";
import { placeOf } from "./describe-conflict.ts";
import { PairMap } from "./pair-map.ts";
import { type Container, ITEMS, type Limits, type Scalar, type Shape } from "./shape.ts";
import { branchesOf } from "./shape-of-avro.ts";

type Path = readonly string[];

export type AvroFit =
  { readonly kind: "always" | "sometimes" } | { readonly kind: "never" | "further field"; readonly problem: string };

const ALWAYS: AvroFit = { kind: "always" };
const SOMETIMES: AvroFit = { kind: "sometimes" };
const BEST_FIRST: readonly AvroFit["kind"][] = ["always", "sometimes", "further field", "never"];

/**
 * Returns whether a validator's values fit a definition. It is `sometimes` wherever the shape leaves a doubt.
 *
 * @throws RangeError if they are too large to compare
 */
export function fitToAvro(shape: Shape, avro: AvroSchema): AvroFit {
  return new Comparison().shape(shape, avro, []);
}

/** Java declares a field of type `Object`, `JsonNode` or an interface as a record without fields. */
export function holdsAnyValue(type: AvroSchema, path: readonly unknown[]): boolean {
  return path.length > 0 && branchesOf(type).some((branch) => branch.type === "record" && branch.fields.length === 0);
}

class Comparison {
  readonly #budget = new StepBudget();
  readonly #known = new PairMap<Container, AvroSchema, AvroFit>();

  shape({ scalars, containers, limits }: Shape, type: AvroSchema, path: Path): AvroFit {
    this.#budget.spend();
    if (holdsAnyValue(type, path)) return ALWAYS;
    const branches = branchesOf(type);
    const bestOf = (written: string, fitTo: (branch: AvroSchema) => AvroFit | undefined): AvroFit =>
      sorted(branches.flatMap((branch) => fitTo(branch) ?? []))[0] ?? otherType(written, branches, path);
    const ofScalar = (scalar: Scalar): AvroFit => bestOf(scalar, (branch) => fitOfScalar(scalar, limits, branch));
    const values = [
      ...scalars.filter((scalar) => !isNull(scalar)).map(ofScalar),
      ...containers.map((own) => bestOf(own.type, (branch) => this.#container(own, limits, branch, path))),
    ];
    const fits = [...values, ...scalars.filter(isNull).map(ofScalar), limits ? ALWAYS : SOMETIMES];
    // A field that only fits while it is null has the wrong type.
    const hasFittingValue = values.some(({ kind }) => kind !== "never");
    return sorted(fits.map((fit) => (fit.kind === "never" && hasFittingValue ? SOMETIMES : fit))).at(-1) ?? SOMETIMES;
  }

  /** Returns undefined if the two have different JSON types. */
  #container(own: Container, limits: Limits | undefined, type: AvroSchema, path: Path): AvroFit | undefined {
    const compare = (parts: () => AvroFit[]): AvroFit => {
      const known = this.#known.get(own, type);
      if (known !== undefined) return known;
      // The fields may refer back to this pair.
      this.#known.set(own, type, SOMETIMES);
      return this.#known.set(own, type, sorted(parts()).at(-1) ?? ALWAYS);
    };
    const each = (item: AvroSchema): AvroFit[] =>
      Array.from(own.fields, ([name, { shape }]) => this.shape(shape, item, name === ITEMS ? path : [...path, name]));
    if (own.type === "array") return type.type === "array" ? compare(() => each(type.items)) : undefined;
    // An object's shape omits the fields whose names Avro forbids, and a map stores them.
    if (type.type === "map") return compare(() => [...each(type.values), own.fields.has(ITEMS) ? ALWAYS : SOMETIMES]);
    if (type.type !== "record") return undefined;
    if (own.type === "map") return SOMETIMES;
    const fit = compare(() => this.#fields(own, type, path));
    const mayHaveUndeclared = limits?.isClosed !== true && own.fields.size < type.fields.length;
    return fit.kind === "always" && mayHaveUndeclared ? SOMETIMES : fit;
  }

  #fields({ fields }: Container, record: AvroRecord, parent: Path): AvroFit[] {
    const names = new Set(record.fields.map(({ name }) => name));
    const [further] = [...fields].find(([name, { shape }]) => !names.has(name) && isEverWritten(shape)) ?? [];
    const fits = record.fields.flatMap((field): AvroFit[] => {
      const [own, path] = [fields.get(field.name), [...parent, field.name]];
      // Other clients read a missing field as null, and Java reads a missing primitive as 0 or false.
      const mayBeMissing = field.default !== undefined || branchesOf(field.schema).some(({ type }) => type === "null");
      if (own !== undefined)
        return [
          this.shape(own.shape, field.schema, path),
          mayBeMissing || own.presence !== "optional" ? ALWAYS : SOMETIMES,
        ];
      if (mayBeMissing || holdsAnyValue(field.schema, path)) return [];
      return [
        { kind: "never", problem: `the validator lacks ${placeOf({ path })}, which the topic's schema requires` },
      ];
    });
    if (further === undefined) return fits;
    const place = placeOf({ path: [...parent, further] });
    return [...fits, { kind: "further field", problem: `the topic's schema lacks the validator's ${place}` }];
  }
}

/** Returns undefined if the two have different JSON types. */
function fitOfScalar(scalar: Scalar, limits: Limits | undefined, type: AvroSchema): AvroFit | undefined {
  const alwaysIf = (condition: boolean | undefined): AvroFit => (condition ? ALWAYS : SOMETIMES);
  switch (scalar) {
    case "any":
    case "untyped":
      return SOMETIMES;
    case "null":
    case "unsure null":
      return type.type === "null" ? ALWAYS : undefined;
    case "boolean":
      return type.type === "boolean" ? ALWAYS : undefined;
    case "string":
      if (type.type === "enum") return alwaysIf(limits?.strings?.every((each) => type.symbols.includes(each)));
      return ["string", "bytes", "fixed"].includes(type.type) ? ALWAYS : undefined;
    case "integer":
    case "number": {
      if (type.type === "float" || type.type === "double") return ALWAYS;
      if (type.type !== "int" && type.type !== "long") return undefined;
      const end = type.type === "int" ? 2 ** 31 : 2 ** 53;
      return alwaysIf(limits?.areWhole && limits.min >= -end && limits.max < end);
    }
  }
}

function otherType(written: string, branches: readonly AvroSchema[], path: Path): AvroFit {
  const types = branches.map((branch) => (branch.type === "record" ? "object" : branch.type)).join(" or ");
  const problem = `${placeOf({ path })} has the type ${written} in the validator, but ${types} in the topic's schema`;
  return { kind: "never", problem };
}

function sorted(fits: AvroFit[]): AvroFit[] {
  return fits.sort((one, other) => BEST_FIRST.indexOf(one.kind) - BEST_FIRST.indexOf(other.kind));
}

function isNull(scalar: Scalar): boolean {
  return scalar === "null" || scalar === "unsure null";
}

function isEverWritten({ scalars, containers }: Shape): boolean {
  return scalars.length + containers.length > 0;
}
