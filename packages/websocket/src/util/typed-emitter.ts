import type { Logger } from "./logger.ts";

/** An event listener. Errors and rejections are only logged. */
export type Listener<T> = (event: T) => unknown;

/** Runs each listener in its own microtask, after the change that caused the event is complete. */
export class TypedEmitter<Events extends object> {
  readonly #logger: Logger;
  readonly #listeners: Map<keyof Events, Set<Listener<never>>> = new Map();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Adds a listener and returns a function that removes it. */
  on<K extends keyof Events>(name: K, listener: Listener<Events[K]>): () => void {
    const listeners = this.#listeners.get(name) ?? new Set();
    this.#listeners.set(name, listeners.add(listener));
    return () => void listeners.delete(listener);
  }

  emit<K extends keyof Events>(name: K, event: Events[K]): void {
    for (const listener of this.#listeners.get(name) ?? []) {
      Promise.resolve(event)
        .then(listener as Listener<Events[K]>)
        .catch((error: unknown) => this.#logger.error("event listener threw", { event: String(name), error }));
    }
  }
}
