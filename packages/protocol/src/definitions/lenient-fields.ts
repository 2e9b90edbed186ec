/**
 * The fields in which a validator may accept more than its input type says, as `.catch()` does. It is `string` if the
 * validator's type does not show them, as in Zod 3. ArkType, which has `inferIn`, has none.
 *
 * `defineTopic()` uses it, and your declaration files may mention it.
 *
 * @typeParam Depth never set it. It ends a recursive validator.
 */
export type LenientFields<V, Depth extends 0[] = []> = V extends { readonly fallback: unknown }
  ? string
  : Depth["length"] extends 8
    ? string
    : V extends { readonly inferIn: unknown }
      ? never
      : InNode<V extends { readonly _zod: { readonly def: infer Node } } ? Node : V, [...Depth, 0]>;

/**
 * Reads a node of Zod 4 or Valibot.
 *
 * @inline
 */
type InNode<Node, Depth extends 0[]> = Node extends {
  type: "string" | "number" | "bigint" | "boolean" | "date" | "null" | "literal" | "enum" | "picklist";
}
  ? never
  : Node extends { type: "object"; shape: infer Fields } | { type: "object" | "strict_object"; entries: infer Fields }
    ? { [Key in keyof Fields]-?: [LenientFields<Fields[Key], Depth>] extends [never] ? never : Key }[keyof Fields]
    : Node extends { type: "optional" | "nullable" | "nullish" | "default" | "readonly" | "array" }
      ? LenientFields<Node[keyof Node & ("innerType" | "wrapped" | "element" | "item")], Depth>
      : Node extends { type: "union" | "variant"; options: readonly (infer Member)[] }
        ? LenientFields<Member, Depth>
        : string;
