// Libraries expand a validator without a limit. One that a function builds on demand never ends, and one whose parts are
// shared at every level grows exponentially.

/** More would not fit into a request. */
const MAX_PARTS = 100_000;
/** Brokers do not parse JSON that is nested more deeply. */
const MAX_DEPTH = 1000;

const ZOD_CHILDREN = [
  "innerType",
  "element",
  "catchall",
  "keyType",
  "valueType",
  "options",
  "left",
  "right",
  "items",
  "rest",
];

interface ZodSchema {
  readonly _zod?: { readonly def: Readonly<Record<string, unknown>>; readonly innerType?: unknown };
  meta?(): { readonly id?: unknown } | undefined;
}

/** Returns a function to call for each part of a description. It throws a RangeError once there are too many. */
export function partCounter(): (isLiteral?: boolean) => void {
  let count = 0;
  return (isLiteral) => {
    // A union of literals is one Avro type, and is cheap to describe.
    count += isLiteral ? 0.05 : 1;
    if (count > MAX_PARTS) throw new RangeError(`it has more than ${MAX_PARTS} parts`);
  };
}

/** Zod calls no hook until it has expanded everything, so this walks its definitions first. @throws RangeError */
export function checkZodSize(root: object, side: "input" | "output"): void {
  const countPart = partCounter();
  const parents = new Set<ZodSchema>();
  /** Zod describes a part only once if it is recursive or has an id. */
  const referenced = new Set<ZodSchema>();
  const visit = (schema: ZodSchema | null | undefined): void => {
    if (schema?._zod === undefined) return;
    if (parents.has(schema)) referenced.add(schema);
    if (referenced.has(schema)) return;
    if (schema.meta?.()?.id !== undefined) referenced.add(schema);
    countPart(schema._zod.def["type"] === "literal");
    if (parents.add(schema).size > MAX_DEPTH) throw new RangeError(`it is nested more than ${MAX_DEPTH} levels deep`);
    const { def, innerType } = schema._zod;
    const ends = [def["out"], side === "input" && def["in"]];
    const children = [
      innerType,
      ...ends,
      ...Object.values(Object(def["shape"])),
      ...ZOD_CHILDREN.flatMap((key) => def[key]),
    ];
    for (const child of children) visit(child as ZodSchema);
    parents.delete(schema);
  };
  visit(root);
}
