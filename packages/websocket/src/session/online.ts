/** Calls `listener` whenever the browser reports that it is back online. Returns a function that removes it. */
export function onOnline(listener: () => void): () => void {
  const host = globalThis as Partial<EventTarget>;
  host.addEventListener?.("online", listener);
  return () => host.removeEventListener?.("online", listener);
}
