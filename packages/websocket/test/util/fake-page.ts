import { onTestFinished, vi } from "vitest";

/** Stands in for a browser's window and document until the test ends. */
export class FakePage {
  readonly document = Object.assign(new EventTarget(), { hidden: false });
  /** The window's listeners, with their event types. */
  readonly listeners = new Map<() => void, string>();

  constructor({ isHidden = false, isWorker = false } = {}) {
    this.document.hidden = isHidden;
    if (!isWorker) vi.stubGlobal("document", this.document);
    vi.stubGlobal("addEventListener", (type: string, listener: () => void) => this.listeners.set(listener, type));
    vi.stubGlobal("removeEventListener", (_: string, listener: () => void) => this.listeners.delete(listener));
    onTestFinished(() => void vi.unstubAllGlobals());
  }

  emit(type: string): void {
    for (const [listener, each] of this.listeners) if (each === type) listener();
    this.document.dispatchEvent(new Event(type));
  }

  setHidden(isHidden: boolean): void {
    this.document.hidden = isHidden;
    this.emit("visibilitychange");
  }
}
