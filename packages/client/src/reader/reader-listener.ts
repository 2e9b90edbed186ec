import type { Message } from "../message.ts";
import type { Reader } from "./reader.ts";

/**
 * Receives a reader's messages one at a time. If it throws or rejects, the reader emits `listenerError` and continues.
 */
export type ReaderListener<T> = (message: Message<T>, reader: Reader<T>) => void | Promise<void>;
