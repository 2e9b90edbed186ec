import type { Message } from "../../message.ts";
import type { Consumer } from "../consumer.ts";

/**
 * Handles each message and is responsible for acknowledging it. If it throws or rejects, the consumer negatively
 * acknowledges the message, emits `listenerError` and continues.
 */
export type MessageListener<T> = (message: Message<T>, consumer: Consumer<T>) => void | Promise<void>;
