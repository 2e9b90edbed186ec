import type { ClientInternals } from "./client-internals.ts";

/** A registered symbol, because the client may come from another copy of this package. */
export const INTERNALS: unique symbol = Symbol.for("pulsewire.client.internals");

/** Returns undefined for a mock, or a client of an older release. */
export function internalsOf(client: object): ClientInternals | undefined {
  return (client as { readonly [INTERNALS]?: ClientInternals })[INTERNALS];
}
