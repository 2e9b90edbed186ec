import type { Response } from "express";

/**
 * Calls `onClosed` when the response ends or the client disconnects, immediately if that has already happened. May call
 * it more than once.
 */
export function whenClosed(response: Response, onClosed: () => void): void {
  response.once("close", onClosed);
  if (hasClosed(response)) onClosed();
  else if (response.socket === null) {
    // A pipelined response that is still queued gets no event when its connection closes.
    const { socket } = response.req;
    socket.once("close", onClosed);
    response.once("close", () => socket.off("close", onClosed));
    if (socket.destroyed) onClosed();
  }
}

/** HTTP/2 responses have no `closed` property, but drop their socket on close. */
function hasClosed(response: Response): boolean {
  const { closed, socket } = response as { readonly closed?: boolean; readonly socket?: unknown };
  return closed ?? socket === undefined;
}
