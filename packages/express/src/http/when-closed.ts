import type { EventEmitter } from "node:events";
import type { Response } from "express";

/** The callbacks of a response or socket share one listener, because Node warns about more than ten. */
const callbacks: WeakMap<EventEmitter, Set<() => void>> = new WeakMap();

/**
 * Calls `onClosed` when the response ends or the client disconnects, immediately if that has already happened. May call
 * it more than once.
 */
export function whenClosed(response: Response, onClosed: () => void): void {
  const own = callbacksOf(response).add(onClosed);
  if (hasClosed(response)) onClosed();
  else if (response.socket === null) {
    // A pipelined response that is still queued gets no event when its connection closes.
    const { socket } = response.req;
    const ofSocket = callbacksOf(socket).add(onClosed);
    own.add(() => ofSocket.delete(onClosed));
    if (socket.destroyed) onClosed();
  }
}

function callbacksOf(emitter: EventEmitter): Set<() => void> {
  const known = callbacks.get(emitter);
  if (known !== undefined) return known;
  const created = new Set<() => void>();
  callbacks.set(emitter, created);
  emitter.once("close", () => {
    callbacks.delete(emitter);
    for (const callback of created) callback();
  });
  return created;
}

/** HTTP/2 responses have no `closed` property, but drop their socket on close. */
function hasClosed(response: Response): boolean {
  const { closed, socket } = response as { readonly closed?: boolean; readonly socket?: unknown };
  return closed ?? socket === undefined;
}
