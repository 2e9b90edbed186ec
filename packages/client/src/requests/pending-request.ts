import type { Schema } from "../schema/schema.ts";
import type { ReplyStream } from "./reply-stream.ts";

/** A reply, the end of the replies, or an error. Nest's callbacks take this shape. */
export interface ReplyPacket {
  readonly response?: unknown;
  /** Whether this ends the request. */
  readonly isDisposed?: boolean;
  readonly err?: unknown;
  /** Whether `err` is the service's error, or says why its reply is invalid. */
  readonly isFromService?: boolean;
}

export interface PendingRequest {
  readonly id: string;
  readonly topic: string;
  readonly timeoutMs: number;
  readonly deadlineMs: number;
  /** Validates the replies of a definition. */
  readonly schema: Schema<unknown> | undefined;
  /** Runs in the async context of the request. */
  readonly callback: (packet: ReplyPacket) => void;
  /** Lets the servers in this process explain a timeout. */
  readonly onTimeout: (() => string | undefined)[];
  /** Whether the broker has confirmed the request. */
  isStored: boolean;
  /** The kind of reply that the caller expects. Undefined for Nest's `send()`, which serves both purposes. */
  wants: "stream" | "last reply" | undefined;
  /** The number of replies that the callback has got. */
  next: number;
  /** Undefined for the usual request, which has one reply. */
  stream: ReplyStream | undefined;
  /** The only run that may call a handler with `atMostOnce`: the first one that has asked. */
  permittedRun: string | undefined;
  timer: NodeJS.Timeout;
  /** Checks the reply topic if the first reply is late, so that the result is known by the timeout. */
  readonly checkTimer: NodeJS.Timeout;
  /** The topics that get heartbeats. A redelivered request can run on several instances. */
  controlTopics: Set<string> | undefined;
}
