// Node 20 holds the sources weakly, so an AbortSignal.timeout() could be collected before it fires.
const sources = new WeakMap<AbortSignal, readonly AbortSignal[]>();

/** `AbortSignal.any` without the listener leak warning, since many calls may share the signal. */
export function anySignal(...signals: AbortSignal[]): AbortSignal {
  const any = AbortSignal.any(signals);
  try {
    globalThis.process.getBuiltinModule("events").setMaxListeners(0, any);
  } catch {
    // Only Node's own signals have a listener limit. Those of browsers and jsdom do not.
  }
  sources.set(any, signals);
  return any;
}
