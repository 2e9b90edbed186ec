import { type BackoffOptions, MAX_TIMER_MS, onAbort, untilAborted } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { NotConnectedError, NotSupportedError, PulsarError } from "../errors.ts";
import { onPageEvent } from "../session/page-events.ts";
import { RetryPolicy } from "../session/retry-policy.ts";
import { createSessionId } from "../session/session-id.ts";
import { TokenFallback } from "../session/token-fallback.ts";
import { Connection } from "./connection.ts";
import { deliver } from "./deliver.ts";
import { checkOptions, type FollowEventsOptions } from "./follow-options.ts";
import { Pause } from "./pause.ts";
import { SNAPSHOT_EVENT } from "./stream-parser.ts";

const MAX_BACKOFF_MS = 10_000;

/**
 * Without a definition, each value is the event's text, so any other type needs `topic`.
 *
 * @inline
 */
type TopicUnlessText<Value> = { readonly topic: TopicDefinition<Value> } | (string extends Value ? unknown : never);

/**
 * Follows a `pulsar.sse()` route, and resumes after errors and silence. Resolves when the signal aborts or the topic
 * ends. Rejects with a `PulsarError` if the server refuses the stream permanently, or with a callback's error.
 *
 * @example
 * ```ts
 * import { defineTopic } from "@pulsewire/protocol/topics";
 * import { followEvents } from "@pulsewire/websocket/events";
 * import { z } from "zod";
 *
 * const scores = defineTopic({ name: "scores", validator: z.object({ points: z.int() }) });
 *
 * const closing = new AbortController(); // abort it to stop
 * followEvents("/scores", {
 *   topic: scores,
 *   signal: closing.signal,
 *   onMessage: ({ value }) => console.log(value?.points),
 * }).catch(console.error);
 * ```
 */
export async function followEvents<Value = string>(
  url: string | URL,
  options: FollowEventsOptions<Value> & TopicUnlessText<Value>,
): Promise<void> {
  const address = checkOptions(url, options);
  const { signal, onStateChange } = options;
  try {
    await untilAborted(signal, () => follow(address, options));
  } catch (error) {
    if (!signal?.aborted) {
      onStateChange?.({ state: "failed", error: PulsarError.isPulsarError(error) ? error : undefined });
      throw error;
    }
  }
  onStateChange?.({ state: "closed" });
}

async function follow<Value>(url: URL, options: FollowEventsOptions<Value>): Promise<void> {
  const { signal, onSnapshot, onStateChange, pauseWhenHidden } = options;
  let retryMs = 1000;
  let timeouts = 0;
  // The second try also helps without a token function, because a cookie may have been renewed.
  const retries = new RetryPolicy({ kind: "stream", tokenTries: 2, backoff: backoffOf(retryMs), random: Math.random });
  const tokens = new TokenFallback(options.token);
  const request = { ...options, token: tokens.source };
  // Unlike a header, a parameter needs no CORS preflight.
  const query = url.searchParams;
  const key = createSessionId();
  let id = options.lastEventId ?? "";
  let interrupt = (): void => {};
  let onPause = (): void => {};
  const pause = new Pause(() => {
    interrupt();
    onPause();
  });
  const listeners = [onAbort(signal, () => interrupt()), onPageEvent("online", () => interrupt())];
  // Any other stream first needs a position, or it would miss everything until the tab is shown.
  if (pauseWhenHidden && (onSnapshot || id !== "")) pause.includeHidden();
  try {
    onStateChange?.({ state: "connecting" });
    for (let attempt = 0; !signal?.aborted; attempt += 1) {
      const connection = new Connection();
      let isReady = false;
      const interrupted = new Promise<void>((resolve) => {
        interrupt = () => resolve(connection.close());
      });
      if (pause.isActive) {
        await interrupted;
        continue;
      }
      let paused: Promise<void> | undefined;
      // Reports at once, because a handler may be running. An error from the callback is thrown after that handler.
      onPause = () => {
        paused ??= isReady && !connection.failure ? reportPause(options) : Promise.resolve();
        paused.catch(() => {});
      };
      query.set("positionEvents", "true");
      if (onSnapshot) query.set("snapshots", "true");
      query.set("pulsewireStream", `${key}.${attempt}`);
      if (id !== "") query.set("lastEventId", id);
      else if (onSnapshot) query.delete("lastEventId");
      for await (const event of connection.events(url, request, timeouts)) {
        if (onSnapshot && id === "" && event.event !== SNAPSHOT_EVENT) {
          throw new NotSupportedError("the route sent no snapshot: use sse.shared() with the snapshot option");
        }
        if (!isReady && !signal?.aborted) {
          isReady = true;
          timeouts = 0;
          retries.onReady();
          onStateChange?.({ state: "ready" });
        }
        if (signal?.aborted) return;
        id = event.id ?? id;
        if (pauseWhenHidden) pause.includeHidden();
        await deliver(event, id, options);
      }
      const { failure } = connection;
      if (failure === undefined || signal?.aborted) return;
      tokens.onFailure(failure.error);
      if (connection.isTimedOut) timeouts += 1;
      const announcedMs = connection.parser.retryMs ?? retryMs;
      if (isReady || announcedMs !== retryMs) retries.reset(backoffOf(announcedMs));
      retryMs = announcedMs;
      if (paused !== undefined) {
        await paused;
        continue;
      }
      const retry = retries.onFailure(failure.error, failure.isForeign);
      if (retry === undefined) throw failure.error;
      onStateChange?.({ state: "reconnecting", error: failure.error });
      const timer = setTimeout(interrupt, retry.delayMs);
      await interrupted;
      clearTimeout(timer);
    }
  } finally {
    pause.close();
    for (const remove of listeners) remove();
  }
}

async function reportPause<Value>({ signal, onStateChange }: FollowEventsOptions<Value>): Promise<void> {
  if (signal?.aborted) return;
  onStateChange?.({ state: "reconnecting", error: new NotConnectedError("paused until the page is shown") });
}

/** Returns a backoff that starts at the route's `retryMs`. */
function backoffOf(retryMs: number): BackoffOptions {
  const initialMs = Math.min(retryMs || 10, MAX_TIMER_MS);
  const maxMs = Math.max(initialMs, MAX_BACKOFF_MS);
  return { initialMs, maxMs, unreachableMaxMs: maxMs };
}
