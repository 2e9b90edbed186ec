import {
  DEFAULT_KEEP_ALIVE_MS,
  KEEP_ALIVE_PARAMETER,
  MAX_TIMER_MS,
  SESSION_PARAMETER,
} from "@pulsewire/protocol/internal";

/** A session whose client answers pings and reconnects. Other clients may stop reading for minutes. */
export interface LiveSession {
  readonly id: string;
  readonly keepAliveMs: number;
}

/** Returns undefined unless the client opted in. */
export function readLiveSession(query: URLSearchParams): LiveSession | undefined {
  const id = query.get(SESSION_PARAMETER);
  if (id === null || id === "") return undefined;
  const requestedMs = Number(query.get(KEEP_ALIVE_PARAMETER)) || 0;
  return { id, keepAliveMs: Math.min(Math.max(requestedMs, DEFAULT_KEEP_ALIVE_MS), MAX_TIMER_MS) };
}
