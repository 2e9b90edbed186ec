/** Node has none of these, and a worker has no `document`. */
const host = globalThis as Partial<EventTarget> & { readonly document?: EventTarget & { readonly hidden: boolean } };

type PageEvent = "online" | "pagehide" | "pageshow" | "visibilitychange" | "freeze";

/** Listens to an event of the window or its document. Returns a function that removes the listener. */
export function onPageEvent(type: PageEvent, listener: () => void): () => void {
  const options = { capture: true };
  host.addEventListener?.(type, listener, options);
  return () => host.removeEventListener?.(type, listener, options);
}

/**
 * Calls `listener` just before the page freezes. The page's own listeners run first, because they may still send.
 * Chromium freezes a page in the back/forward cache or a background tab. A client in a web worker gets no such notice.
 */
export function onFreeze(listener: () => void): () => void {
  return onPageEvent("freeze", () => host.document?.addEventListener("freeze", listener, { once: true }));
}

export function isPageHidden(): boolean {
  return host.document?.hidden === true;
}
