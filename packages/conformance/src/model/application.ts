import type { Consumer } from "@pulsewire/client";
import type { MessageSpec } from "./program.ts";
import type { CloseMethod } from "./service.ts";

/** The result that a handler publishes for each message, if the program forwards. */
export const RESULT: MessageSpec = {
  bytes: 10,
  isCompressible: false,
  key: null,
  delayMs: 0,
  fails: false,
  reuse: "none",
};

/** A consumer or worker with its handler. */
export interface Application {
  /** A worker has none. */
  readonly consumer?: Consumer<unknown>;
  /** Runs inside the next call of the handler. */
  interruption: (() => Promise<void>) | undefined;
  /** Set when only a new application can get the remaining messages. */
  readonly isBroken: boolean;
  /** Ends {@link stop} and {@link pause}. */
  start(): void;
  /** Stops handling messages, as a busy application does. */
  stop(): Promise<void>;
  pause(): void;
  /** Lets the handler calls continue that {@link stop} holds back. */
  openGate?(): void;
  close(how: CloseMethod): Promise<void>;
}
