import { type Logger, queueMicrotask } from "@pulsewire/protocol/internal";
import type { InspectedClient } from "../inspect/inspected-client.ts";

/** Events emitted by the broker. */
export interface BrokerEventMap {
  /** A client connected and authenticated. */
  readonly connected: { readonly connection: InspectedClient };
  /** A client's connection closed. */
  readonly disconnected: { readonly connection: InspectedClient };
}

/** The name of a broker event. */
export type BrokerEvent = keyof BrokerEventMap;

type Listener<E extends BrokerEvent> = (event: BrokerEventMap[E]) => void;

/** Listeners run after the state change is complete. Their errors are logged and otherwise ignored. */
export class BrokerEvents {
  readonly #logger: Logger;
  readonly #listeners: { readonly [E in BrokerEvent]: Set<Listener<E>> } = {
    connected: new Set(),
    disconnected: new Set(),
  };

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Returns a function that removes the listener. */
  on<E extends BrokerEvent>(event: E, listener: Listener<E>): () => void {
    const listeners: Set<Listener<E>> = this.#listeners[event];
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }

  emit<E extends BrokerEvent>(name: E, event: BrokerEventMap[E]): void {
    const listeners: Set<Listener<E>> = this.#listeners[name];
    for (const listener of listeners) queueMicrotask(() => this.#call(name, listener, event));
  }

  #call<E extends BrokerEvent>(name: E, listener: Listener<E>, event: BrokerEventMap[E]): void {
    try {
      listener(event);
    } catch (error) {
      this.#logger.error("Broker event listener failed", { event: name, error });
    }
  }
}
