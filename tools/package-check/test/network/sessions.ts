import type { SessionState } from "@pulsewire/websocket";

/** A session of `app/sessions-page.js`. Each has its own topic. */
export interface Session {
  readonly name: string;
  readonly kind: "reader" | "stream" | "consumer" | "producer";
  readonly subscriptionType?: "Exclusive" | "Shared";
  readonly partitions?: number;
  /** Receives nothing before the fault, so it has no message to resume from. */
  readonly isQuiet?: boolean;
}

/** The page's record of a session. */
export interface SessionLog {
  /** The orders received or, for a producer, confirmed. */
  readonly ids: readonly number[];
  readonly gaps: readonly string[];
  readonly states: readonly { readonly state: SessionState; readonly code?: string; readonly at: number }[];
  /** The codes of rejected sends, or of the error that ended the session. */
  readonly errors: readonly string[];
}

export const allSessions: readonly Session[] = [
  { name: "reader", kind: "reader" },
  { name: "partitioned-reader", kind: "reader", partitions: 3 },
  { name: "quiet-reader", kind: "reader", isQuiet: true },
  { name: "quiet-partitioned-reader", kind: "reader", partitions: 3, isQuiet: true },
  { name: "exclusive", kind: "consumer", subscriptionType: "Exclusive" },
  { name: "shared", kind: "consumer", subscriptionType: "Shared" },
  { name: "producer", kind: "producer" },
  { name: "stream", kind: "stream" },
  { name: "quiet-partitioned-stream", kind: "stream", partitions: 3, isQuiet: true },
];
