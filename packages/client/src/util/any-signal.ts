import { setMaxListeners } from "node:events";

/** `AbortSignal.any` without the listener leak warning, since many calls may share the signal. */
export function anySignal(...signals: readonly AbortSignal[]): AbortSignal {
  const any = AbortSignal.any([...signals]);
  setMaxListeners(0, any);
  return any;
}
