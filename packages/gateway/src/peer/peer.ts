import type { SharedFrame } from "./shared-frame.ts";

/** A handler's view of the remote WebSocket client. */
export interface Peer {
  /** False once either side has begun to close. */
  readonly isOpen: boolean;
  /** Sends a reply. No-op unless open. */
  send(text: string): void;
  /** Sends a message from the topic. Returns a promise if the next one has to wait for the client to read. */
  deliver(message: string | Fragments): Promise<void> | undefined;
  /** Like {@link deliver}. @param hasMore whether another message follows, so that both can share a system call */
  deliverShared(frame: SharedFrame, hasMore: boolean): Promise<void> | undefined;
  /** Stops reading until {@link resume}, which applies TCP backpressure to the client. */
  pause(): void;
  resume(): void;
  /** Ends the session with a close frame. */
  end(code: CloseCode, reason: string): void;
}

/** A long text message whose parts are built one at a time, as the client reads. */
export interface Fragments {
  /** The memory of the data that they are built from. */
  readonly heldBytes: number;
  readonly count: number;
  readonly at: (index: number) => string;
}

export type CloseCode =
  /** Idle timeout or shutdown. */
  | 1001
  /** Invalid command. */
  | 1007
  /** The credentials are no longer valid. */
  | 1008
  /** The message is too large. */
  | 1009
  /** A missing required value or a permanent failure. */
  | 1011
  /** Evicted at the memory limit. */
  | 1013
  /** The maximum age. */
  | 4000;
