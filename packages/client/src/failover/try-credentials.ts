/** A registered symbol, because the client may come from another copy of this package. */
export const TRY_CREDENTIALS: unique symbol = Symbol.for("pulsewire.tryCredentials");

export type TryCredentials = (signal: AbortSignal) => Promise<void>;

/** Resolves once a broker accepts a client's credentials. The connection is closed again, so the process can still exit. */
export async function tryCredentials(client: object, signal: AbortSignal): Promise<void> {
  await (client as { readonly [TRY_CREDENTIALS]?: TryCredentials })[TRY_CREDENTIALS]?.(signal);
}
