import { nodeProcess } from "../host/node.ts";
import { onAbort } from "./on-abort.ts";

/**
 * `AbortSignal.any` lists each result in its sources. Node 20 never removes the entries, and later versions search the
 * whole list for each one. So after this many uses, a source is replaced by a relay, which is collected with its list.
 */
const MAX_USES = 32;

interface Combined {
  readonly sources: readonly AbortSignal[];
  readonly relays: readonly AbortController[];
}

// Node 20 holds the sources weakly, so a relay or an AbortSignal.timeout() could be collected before it fires.
const combined = new WeakMap<AbortSignal, Combined>();
const usage = new WeakMap<AbortSignal, { uses: number; relay?: AbortController }>();
const collectedRelays = /* @__PURE__ */ new FinalizationRegistry<WeakRef<() => void>>((remove) => remove.deref()?.());

/** Like `AbortSignal.any`, but safe to call any number of times with a long-lived signal. */
export function anySignal(...signals: AbortSignal[]): AbortSignal {
  if (!nodeProcess) return AbortSignal.any(signals);
  const aborted = signals.find((signal) => signal.aborted);
  if (aborted !== undefined) return AbortSignal.abort(aborted.reason);
  const sources = signals.flatMap((signal) => combined.get(signal)?.sources ?? signal);
  const relays: AbortController[] = [];
  const any = AbortSignal.any(
    sources.map((source) => {
      // A source that is dispatching its abort has not yet aborted the signals combined from it.
      const relay = source.aborted ? undefined : relayOf(source);
      if (relay !== undefined) relays.push(relay);
      return relay?.signal ?? source;
    }),
  );
  try {
    nodeProcess.getBuiltinModule?.("events").setMaxListeners(0, any);
  } catch {
    // Only Node's own signals have a listener limit. Those of jsdom do not.
  }
  combined.set(any, { sources, relays });
  return any;
}

/** Counts a use of the source, and returns the relay to use in its place, if any. */
function relayOf(source: AbortSignal): AbortController | undefined {
  const state = usage.get(source) ?? { uses: 0 };
  usage.set(source, state);
  if (state.uses === MAX_USES) {
    state.uses = 0;
    state.relay = new AbortController();
    collectedRelays.register(state.relay, forwardAbort(source, new WeakRef(state.relay)));
  }
  state.uses += 1;
  return state.relay;
}

/** Returns a weak reference to the function that stops forwarding. A strong one would keep the source alive. */
function forwardAbort(source: AbortSignal, relay: WeakRef<AbortController>): WeakRef<() => void> {
  const remove = onAbort(source, () => {
    // This reference keeps `remove` alive for as long as the callback is registered.
    remove();
    relay.deref()?.abort(source.reason);
  });
  return new WeakRef(remove);
}
