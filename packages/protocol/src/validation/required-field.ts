// Finds required fields from a validator's structure. That saves the validations that would test whether a null in such
// a field can be left out (see optional-nulls.ts).
import { type ArkNode, branchesOf } from "./arktype-nodes.ts";
import type { Fields } from "./fields.ts";
import { keyOf, type ValidationIssue } from "./issues.ts";
import { definitionOf, isSchema, shapeOf } from "./schema-nodes.ts";
import type { StandardValidator } from "./standard-schema.ts";

/** The path key that stands for every index of an array. */
const ITEM = 0;
type Key = string | typeof ITEM;

/** The schemas that may apply at one path in a value. An undefined schema is one whose structure is unknown. */
interface Position {
  readonly schemas: readonly unknown[];
  readonly isRequired: boolean;
  readonly next: Map<Key, Position>;
}

type Part = { readonly schema: unknown; readonly isRequired: boolean };

const UNKNOWN: readonly Part[] = [{ schema: undefined, isRequired: false }];
const REQUIRED = /^(?:string|number|boolean|bigint|date|enum|picklist|array|object)$/;

/** Returns a function that tests whether an issue names a required field. If in doubt, that returns false. */
export function requiredFields(validator: object): (issue: ValidationIssue) => boolean {
  const root: Position = { schemas: [validator], isRequired: false, next: new Map() };
  return ({ path = [] }) => {
    let position = root;
    try {
      for (const step of path) {
        const name = keyOf(step);
        const key = typeof name === "number" ? ITEM : name;
        position = position.next.get(key) ?? advance(position, key);
      }
    } catch {
      // ArkType cannot give one element type for a tuple with morphs.
      return false;
    }
    return position.isRequired;
  };
}

/**
 * Like {@link requiredFields}, for fields that cannot be null either. Always false for ArkType, whose required fields
 * may allow null.
 */
export function nonNullFields(validator: StandardValidator): (issue: ValidationIssue) => boolean {
  return validator["~standard"].vendor === "arktype" ? () => false : requiredFields(validator);
}

function advance({ schemas, next }: Position, key: Key): Position {
  const parts = schemas.flatMap((schema) =>
    isSchema(schema) ? partsAt(schema, key) : arkTypePartsAt(Object(schema), key),
  );
  const position = {
    schemas: [...new Set(parts.map(({ schema }) => schema))],
    isRequired: parts.length > 0 && parts.every(({ isRequired }) => isRequired),
    next: new Map(),
  };
  next.set(key, position);
  return position;
}

function partsAt(schema: Fields, key: Key): readonly Part[] {
  const { type, innerType, wrapped, element, item, options, discriminator, unionFallback } = definitionOf(schema);
  if (type === "optional" || type === "nullable" || type === "nullish")
    return partsAt((innerType ?? wrapped) as Fields, key);
  // In a discriminated union, the issue comes from a branch that has the field, so the others do not count.
  if (type === "variant" || (discriminator && !unionFallback))
    return (options as Fields[]).flatMap((option) => partsAt(option, key));
  if (type === "array") return [{ schema: element ?? item, isRequired: false }];
  if (type !== "object" || definitionOf(schema)["catchall"]) return UNKNOWN;
  const field: unknown = Object(shapeOf(schema))[key];
  if (!isSchema(field)) return [];
  const { type: fieldType } = definitionOf(field);
  return [
    { schema: field, isRequired: typeof fieldType === "string" && REQUIRED.test(fieldType) && !("fallback" in field) },
  ];
}

function arkTypePartsAt(node: ArkNode, key: Key): readonly Part[] {
  const branches = Array.isArray(node.branches) ? branchesOf(node).filter(({ kind }) => kind !== "unit") : [];
  if (branches.length === 0) return UNKNOWN;
  return branches.flatMap(({ structure }) => {
    if (structure?.sequence) return { schema: structure.sequence.element, isRequired: false };
    const field = structure?.props.find((prop) => prop.key === key);
    return field ? { schema: field.value, isRequired: !field.optional } : UNKNOWN;
  });
}
