export type CharacterTest = (codePoint: number) => boolean;

/** A node in a regular expression's syntax tree. */
export type PatternNode =
  | { readonly kind: "character"; readonly test: CharacterTest }
  | { readonly kind: "sequence"; readonly nodes: readonly PatternNode[] }
  | { readonly kind: "choice"; readonly nodes: readonly PatternNode[] }
  | { readonly kind: "repeat"; readonly node: PatternNode; readonly min: number; readonly max: number }
  | { readonly kind: "assertion"; readonly holds: Assertion };

/** A zero-width assertion. */
export type Assertion = "start" | "end" | "word-boundary" | "non-word-boundary";

/** Thrown for lookaround, backreferences and malformed patterns. */
export class UnsupportedPattern extends Error {
  override readonly name = "UnsupportedPattern";
}
