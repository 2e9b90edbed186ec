// The common form of a Zod, Valibot or ArkType validator's structure.
import type { Fields } from "../fields.ts";
import type { StandardValidator } from "../standard-schema.ts";

/** The values that a validator accepts at one place in a value. */
export interface Place {
  readonly schema: StandardValidator;
  /** Types such as "string", "date" and "null", or "any". */
  readonly types: Set<string>;
  readonly literals: unknown[];
  readonly containers: Container[];
  /** Returns whether the place may want a value of this type. */
  readonly wants: (type: string) => boolean;
  /** A type whose values stay as they are. Most fields end at this test. */
  plainType?: string | undefined;
  isOptional?: boolean;
  hasDefault?: boolean;
  hasFallback?: boolean;
  coerces?: boolean;
  /** Whether a function sees the value first. The rest of the structure is then a guess, so the validator must be asked. */
  isOpaque?: boolean;
  /** The answer of `nullRuleOf()`. */
  nullRule?: NullRule;
  /** Whether it has a union of Zod or Valibot without a discriminator. */
  isPlainUnion?: boolean;
  hasNestedUnions?: boolean;
  /** The kinds of work that it needs, if they are known. See shortcuts.ts. */
  needs?: number;
  /** Returns the only container that a value can match, if a quick test shows that. */
  branchOf?: ((value: Fields) => Container | undefined) | undefined;
}

export type NullRule = "kept" | "rejected" | "coerced";

/** An object or an array. */
export interface Container {
  /** Undefined for an intersection, whose parts each apply to the whole value. */
  readonly isArray?: boolean | undefined;
  readonly parts: readonly Part[];
  /** The parts, followed by those for the other keys. */
  readonly all: readonly Part[];
  /** Whether the output has the keys that `parts` lacks. */
  readonly keepsRest?: boolean | undefined;
  /** The parts that have literals. */
  tags?: readonly Part[];
  /** The parts that need some kinds of work, by those kinds. */
  readonly active: (readonly Part[] | undefined)[];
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
  /** The kinds of work that it needs, if they are known. */
  needs?: number;
}

/** The schema for the other keys of a strict object. */
export const NEVER = { kind: "schema", type: "never" } as const;

export function container(isArray: boolean | undefined, parts: Part[], rests: Part[], keepsRest?: boolean): Container {
  // Setting that key would replace the prototype.
  const own = parts.filter(({ key }) => key !== "__proto__");
  return {
    isArray,
    parts: own,
    all: [...own, ...rests.map((rest) => ({ ...rest, isRest: true }))],
    keepsRest,
    active: [],
  };
}

export function listParts(schemas: object = []): Part[] {
  return Object.entries(schemas).flatMap(([key, schema]) => (schema ? { key, schema } : []));
}

export function addLiteral(place: Place, value: unknown): void {
  if (value === undefined) place.isOptional = true;
  else if (value !== null) {
    place.literals.push(value);
    // A coercion or a function that comes earlier decides about null.
  } else if (!place.coerces && !place.isOpaque) place.types.add("null");
}

/** @param isChecked whether the schema rejects some values of the type */
export function addType(place: Place, type: string, isChecked: unknown): void {
  place.types.add(type);
  if (type === "any") place.isOpaque ||= !!isChecked;
  else if (!isChecked && !place.isOpaque && /^(?:string|number)$/.test(type)) place.plainType ??= type;
}

/** Adds a pipe, whose steps are schemas and functions. */
export function addPipe<Schema>(
  place: Place,
  steps: readonly unknown[],
  isSchema: (step: unknown) => step is Schema,
  add: (step: Schema) => void,
): void {
  const { plainType } = place;
  steps.forEach((step, index) => {
    // A function after a typed schema only gets the values that the structure shows.
    place.isOpaque ||= index === 0 ? !isSchema(step) : isSchema(step) || place.types.has("any");
    if (isSchema(step)) add(step);
  });
  // A later step may reject some values of the first step's type.
  place.plainType = plainType;
}
