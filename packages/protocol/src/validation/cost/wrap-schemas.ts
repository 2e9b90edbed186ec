// Zod and Valibot have no hook that reports an issue. But each schema in a validator runs through one method, so this
// wraps that method for the duration of a validation.
import type { Fields } from "../fields.ts";
import { definitionOf, isSchema, shapeOf } from "../schema-nodes.ts";

/** Callbacks before and after each schema runs. One callback around the schema would take more of the call stack. */
interface Hooks<Payload> {
  /** Returns a result if the schema must not run. */
  readonly before: (input: Payload) => Payload | undefined;
  readonly after: (result: Payload, input: Payload, context: unknown) => Payload;
}

/**
 * Beyond this many changes, a schema undoes those made below it as soon as it returns. A lazy schema may build new
 * schemas for each value, and they must not stay in memory.
 */
const MAX_CHANGES = 4096;
const SCALAR = /^(?:string|number|boolean|bigint|date|enum|picklist|literal)$/;
const PASS_THROUGH = /^(?:optional|nullable|default|readonly|lazy)$/;

/**
 * The functions that undo each change to a schema. All validations share one stack, because a refinement may validate
 * with the same schemas, and changes must be undone in reverse order.
 */
const changes: (() => void)[] = [];

/**
 * Wraps the schemas in a validator while `run` runs. Each is wrapped when its parent first runs, because a recursive
 * validator may have no end. Does nothing for another library.
 */
export function withWrappedSchemas<T, Payload>(validator: object, { before, after }: Hooks<Payload>, run: () => T): T {
  const start = changes.length;
  const wrapped = new Set<Fields>();
  const visited = new Set<Fields>();
  const undo = (count: number): void => {
    while (changes.length > count) changes.pop()?.();
  };

  function replace(owner: Fields, key: string, method: unknown): void {
    const original = owner[key];
    const isOwn = Object.hasOwn(owner, key);
    if (Reflect.set(owner, key, method))
      changes.push(() => (isOwn ? Reflect.set(owner, key, original) : delete owner[key]));
  }

  function wrap(given: Fields): void {
    const schema = innermost(given);
    if (wrapped.has(schema)) return;
    wrapped.add(schema);
    const owner = Object(schema["_zod"] ?? schema);
    const key = owner !== schema ? "run" : "~run" in schema ? "~run" : "_parse";
    // Calls the original method, because the one that "zod/compile" installs would replace the wrapper.
    const method = owner[key].__originalRun ?? owner[key];
    // Zod replaces its `parse` with a faster one on the first call.
    const isParse = method === owner.parse;
    let state: "new" | "entered" | "restored" = "new";
    changes.push(() => {
      wrapped.delete(schema);
      state = "restored";
    });
    replace(owner, key, function (this: unknown, input: Payload, context: unknown) {
      // The wrapper can outlive its validation, because a schema that was built meanwhile may have copied it.
      if (state === "restored") return method.call(this, input, context);
      const count = changes.length;
      if (state === "new") {
        state = "entered";
        changes.push(() => (state = "new"));
        wrapParts(schema);
      }
      const result =
        before(input) ?? after((isParse ? owner.parse : method).call(this, input, context), input, context);
      if (changes.length > MAX_CHANGES) undo(count);
      return result;
    });
  }

  /**
   * Wraps a field's schema, but not a scalar or an array itself. Their few issues count with the object's, to save
   * time.
   */
  function wrapField(given: Fields): void {
    const field = innermost(given);
    const { type, pipe } = Object(field["_zod"]).def ?? field;
    if (type === "array") wrapParts(field);
    else if (!SCALAR.test(type) || pipe?.slice(1).some(isSchema)) wrap(field);
  }

  function wrapParts(schema: Fields): void {
    if (visited.has(schema)) return;
    visited.add(schema);
    changes.push(() => visited.delete(schema));
    const zod = schema["_zod"] as Fields | undefined;
    const definition = definitionOf(schema);
    const { getter } = definition;
    if (zod && getter) wrap(zod["innerType"] as Fields);
    else if (typeof getter === "function") {
      replace(definition, "getter", (input: unknown) => {
        const inner = getter(input);
        wrapParts(inner);
        return inner;
      });
    }
    for (const field of Object.values(shapeOf(schema))) if (isSchema(field)) wrapField(field);
    for (const key in definition) {
      // Reading `defaultValue` would call the application's function for the default.
      if (key === "defaultValue") continue;
      const part = definition[key];
      if (isSchema(part)) wrap(part);
      else if (Array.isArray(part) && isSchema(part[0])) {
        for (const each of part) if (isSchema(each)) wrap(each);
        // Zod's union of one option keeps that option's original method.
        if (part.length === 1) wrapParts(part[0]);
      }
    }
  }

  try {
    if (isSchema(validator)) wrapParts(validator);
    return run();
  } finally {
    undo(start);
  }
}

/** Returns the schema inside Zod 4 wrappers such as `optional()`, which only pass on its issues. */
function innermost(schema: Fields): Fields {
  const zod = Object(schema)._zod;
  if (!zod || !PASS_THROUGH.test(zod.def.type) || zod.def.checks?.length) return schema;
  return innermost(zod.def.innerType ?? zod.innerType);
}
