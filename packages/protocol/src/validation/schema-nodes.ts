// Reads the schemas within a Zod or Valibot validator.
import { type Fields, isContainer } from "./fields.ts";

/** Whether a value is a schema of Zod 4, Valibot or Zod 3. */
export function isSchema(value: unknown): value is Fields {
  return (
    isContainer(value) &&
    ("_zod" in value ? "run" in Object(value["_zod"]) : value["kind"] === "schema" || "_parse" in value)
  );
}

export function definitionOf(schema: Fields): Fields {
  return (schema["_zod"] as { def: Fields } | undefined)?.def ?? (schema["_def"] as Fields | undefined) ?? schema;
}

export function shapeOf(schema: Fields): object {
  const { shape, entries } = definitionOf(schema);
  // Zod 3 builds a shape on demand.
  return typeof shape === "function" ? Object(schema)._getCached().shape : (shape ?? entries ?? {});
}
