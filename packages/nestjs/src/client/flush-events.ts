export const FLUSH: unique symbol = Symbol("flush");

/** Resolves once the events that a proxy has emitted are stored or have failed. Leaves the proxy open. */
export async function flushEvents(proxy: object): Promise<void> {
  await Object.getOwnPropertyDescriptor(proxy, FLUSH)?.value();
}
