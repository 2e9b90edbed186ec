import { setMaxListeners } from "node:events";

// Node 20 holds the sources weakly, so an AbortSignal.timeout() could be collected before it fires.
const sources = new WeakMap<AbortSignal, readonly AbortSignal[]>();

/** `AbortSignal.any` without the listener leak warning, since many calls may share the signal. */
export function anySignal(...signals: readonly AbortSignal[]): AbortSignal {
  const any = AbortSignal.any([...signals]);
  setMaxListeners(0, any);
  sources.set(any, signals);
  return any;
}
