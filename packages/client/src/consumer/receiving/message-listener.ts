import type { Message } from "../../message.ts";
import type { Consumer } from "../consumer.ts";

/**
 * Handles each message and is responsible for acknowledging it. If it throws or rejects, the consumer negatively
 * acknowledges the message, emits `listenerError` and continues.
 */
export type MessageListener<T> = (message: Message<T>, consumer: Consumer<T>) => void | Promise<void>;

const NEVER_CLOSES = Symbol.for("pulsewire.neverCloses");
const SERVES_HANDLERS = Symbol.for("pulsewire.servesHandlers");

/**
 * Marks a listener that never waits for its consumer to close, so it needs no AsyncLocalStorage. Before Node 24, using
 * one slows down every promise in the process.
 */
export function neverCloses<T>(listener: MessageListener<T>): MessageListener<T> {
  return Object.assign(listener, { [NEVER_CLOSES]: true });
}

export function mayClose<T>(listener: MessageListener<T>): boolean {
  return !(NEVER_CLOSES in listener);
}

/** Marks a listener that handlers may wait for. A closing client stops it, and refuses its consumer, only after them. */
export function servesHandlers<T>(listener: MessageListener<T>): MessageListener<T> {
  return Object.assign(listener, { [SERVES_HANDLERS]: true });
}

export function isServingHandlers(listener: unknown): boolean {
  return typeof listener === "function" && SERVES_HANDLERS in listener;
}
