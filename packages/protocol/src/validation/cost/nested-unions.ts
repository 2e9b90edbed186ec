// A plain union (one without a discriminator) of Zod or Valibot runs every branch to its end. So nested unions multiply
// the issues of even a tiny value.
import type { Fields } from "../fields.ts";
import { definitionOf, isSchema, shapeOf } from "../schema-nodes.ts";

/** With fewer object branches per union, or fewer nested unions, the issues of a small value fit into any heap. */
const MIN_BRANCHES = 3;
const MIN_UNIONS = 3;
/** Limits the search, because a lazy schema may build new schemas without end. */
const MAX_SCHEMAS = 4096;
/**
 * Limits the depth of the search. Zod keeps the schemas that a getter has built, and walks them recursively, so a long
 * chain would overflow the stack. A value this deep is not small, so its issues are measured anyway.
 */
const MAX_DEPTH = 64;

const known: WeakMap<object, boolean> = /* @__PURE__ */ new WeakMap();

/** Whether a validator has plain unions of objects within each other, as a recursive union does. */
export function hasNestedUnions(validator: object): boolean {
  let found = known.get(validator);
  if (found === undefined) {
    found = isSchema(validator) && search(validator);
    known.set(validator, found);
  }
  return found;
}

function search(validator: Fields): boolean {
  // Each schema with its depth below the last union, in breadth-first order.
  let schemas = new Map([[validator, 0]]);
  for (let level = 0; level < MIN_UNIONS; level++) {
    const branches = new Map<Fields, number>();
    for (const [schema, depth] of schemas) {
      if (depth > MAX_DEPTH || schemas.size + branches.size > MAX_SCHEMAS) break;
      const { type, typeName = type, discriminator } = definitionOf(schema);
      const parts = schemasIn(schema);
      const isUnion = (typeName === "union" || typeName === "ZodUnion") && !discriminator;
      const isWide = isUnion && parts.filter(mayBeObject).length >= MIN_BRANCHES;
      for (const part of parts) {
        if (isWide) branches.set(part, 0);
        else if (!schemas.has(part)) schemas.set(part, depth + 1);
      }
    }
    schemas = branches;
  }
  return schemas.size > 0;
}

/** Whether a schema may accept an object: it is an object, a tuple, a lazy schema, a refinement or a transform. */
function mayBeObject(schema: Fields): boolean {
  return ["shape", "entries", "items", "getter", "schema", "in"].some((key) => key in definitionOf(schema));
}

function schemasIn(schema: Fields): Fields[] {
  const definition = definitionOf(schema);
  const { getter, innerType, async } = definition;
  // Without a value, Valibot's asynchronous getter could cause an unhandled rejection.
  if (getter && async) return [];
  try {
    // Of a wrapper such as `default()`, only the inner schema is read. Reading all of its definition would call the
    // application's function for the default.
    const inner = typeof getter === "function" ? getter() : innerType;
    return (inner ? [inner] : [definition, shapeOf(schema)].flatMap(Object.values).flat()).filter(isSchema);
  } catch {
    // Valibot's getter may need a value.
    return [];
  }
}
