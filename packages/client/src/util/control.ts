/** The property that holds an error's `Control`. */
const BRAND: unique symbol = Symbol.for("pulsewire.nestjs.control");

/** The action that a handler requests by throwing: retry its message, dead-letter it, skip it or pause its topic. */
export type Control =
  | { readonly kind: "retry"; readonly delayMs: number | undefined }
  | { readonly kind: "pause"; readonly delayMs: number }
  | { readonly kind: "deadLetter" | "skip" };

export function withControl(error: object, control: Control | undefined): object {
  return Object.defineProperty(error, BRAND, { value: control });
}

/** Returns the `Control` carried by an error, if any. */
export function controlOf(error: unknown): Control | undefined {
  if (typeof error !== "object" || error === null || !(BRAND in error)) return undefined;
  return (error as { readonly [BRAND]: Control })[BRAND];
}
