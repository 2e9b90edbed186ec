type Methods = Readonly<Record<"encode" | "decode", object>>;

/** A property of `encode` and `decode`, so that a copy of the schema keeps it unless it replaces both. */
const PLAIN_JSON: unique symbol = Symbol.for("pulsewire.plainJson");

/** Marks a schema whose values are parsed JSON, so that a publisher's JSON can go to `encode` without `decode`. */
export function markPlainJson(schema: Methods): void {
  for (const method of [schema.encode, schema.decode]) Object.assign(method, { [PLAIN_JSON]: true });
}

export function isPlainJson(schema: Methods): boolean {
  return PLAIN_JSON in schema.encode || decodesPlainJson(schema);
}

export function decodesPlainJson({ decode }: Methods): boolean {
  return PLAIN_JSON in decode;
}
