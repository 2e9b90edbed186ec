// The common form of a Zod, Valibot or ArkType validator's structure.
import type { Fields } from "../fields.ts";
import type { StandardValidator } from "../standard-schema.ts";

/** The values that a validator accepts at one place in a value. */
export interface Place {
  readonly schema: StandardValidator;
  /** The schema, and those that apply to the same value: its wrappers, steps and branches. */
  readonly schemas: Set<Fields>;
  /** Types such as "string", "date" and "null", or "any". */
  readonly types: Set<string>;
  readonly literals: unknown[];
  readonly containers: Container[];
  isOptional?: boolean;
  hasDefault?: boolean;
  hasFallback?: boolean;
  coerces?: boolean;
  /** Whether its structure does not show all that it accepts, so that the validator must be asked. */
  isOpaque?: boolean;
  /** Set while the schemas behind a function are read. */
  isGuess?: boolean | undefined;
  /** A scalar type whose values need no conversion here. */
  keptType?: string | undefined;
  /** The answer of `nullRuleOf()`. */
  nullRule?: NullRule;
  /** Whether it has a union of Zod or Valibot without a discriminator. */
  isPlainUnion?: boolean;
  hasNestedUnions?: boolean;
  hasUnknownParts?: boolean;
}

export type NullRule = "kept" | "rejected" | "coerced";

/** An object or an array. */
export interface Container {
  /** Undefined for an intersection, whose parts each apply to the whole value. */
  readonly isArray?: boolean | undefined;
  readonly parts: readonly Part[];
  /** The keys of `parts`. */
  readonly keys: ReadonlySet<string>;
  /** The parts, followed by those for the other keys. */
  readonly all: readonly Part[];
  /** Whether the output has the keys that `parts` lacks. */
  readonly keepsRest?: boolean | undefined;
  /** Whether a function sees the value first. */
  readonly isGuess: boolean | undefined;
}

/** A field, an item, or the other keys of a container. */
export interface Part {
  readonly key: string;
  readonly schema: unknown;
  /** ArkType declares these two on the field instead of its type. */
  readonly isOptional?: boolean | undefined;
  readonly hasDefault?: boolean | undefined;
  readonly isRest?: boolean;
  /** Set if the schema applies only to some of the other keys. */
  readonly hasKey?: ((key: string) => unknown) | undefined;
  /** Set by `placeAt()`. A recursive validator has no end, so each level is read on demand. */
  place?: Place;
}

/** The schema for the other keys of a strict object. */
export const NEVER = { kind: "schema", type: "never" } as const;

export function addContainer(
  { containers, isGuess }: Place,
  isArray: boolean | undefined,
  parts: Part[],
  rests: Part[],
  keepsRest?: boolean,
): void {
  // Setting that key would replace the prototype.
  const own = parts.filter(({ key }) => key !== "__proto__");
  const all = [...own, ...rests.map((rest) => ({ ...rest, isRest: true }))];
  containers.push({ isArray, parts: own, keys: new Set(own.map(({ key }) => key)), all, keepsRest, isGuess });
}

export function listParts(schemas: object = []): Part[] {
  return Object.entries(schemas).flatMap(([key, schema]) => (schema ? { key, schema } : []));
}

export function addLiteral(place: Place, value: unknown): void {
  if (value === undefined) place.isOptional = true;
  else if (value !== null) {
    place.literals.push(value);
    if (value instanceof Date) place.types.add("date");
    if (typeof value === "bigint") place.types.add("bigint");
    // A coercion or a function that comes earlier decides about null.
  } else if (!place.coerces && !place.isOpaque) place.types.add("null");
}

/** Adds a schema that accepts values of any type, or only some that its structure does not show. */
export function addAny(place: Place, isOpaque: unknown = true): void {
  place.types.add("any");
  place.isOpaque ||= !!isOpaque;
}

/** Adds a pipe, whose steps are schemas and functions. */
export function addPipe<Schema>(
  place: Place,
  steps: readonly unknown[],
  isSchema: (step: unknown) => step is Schema,
  add: (step: Schema) => void,
): void {
  const { isGuess } = place;
  steps.forEach((step, index) => {
    // A function after a typed schema only gets the values that the structure shows.
    if (index === 0 ? !isSchema(step) : isSchema(step) || place.types.has("any")) place.isOpaque = place.isGuess = true;
    if (isSchema(step)) add(step);
  });
  place.isGuess = isGuess;
}
