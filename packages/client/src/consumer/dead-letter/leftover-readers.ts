// Gives an application's own consumer of a retry topic priority over the handlers that only empty that topic.
import { isRetryTopic, parentTopicOf, waitFor } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../../core/client-context.ts";
import { hasCode } from "../../util/has-code.ts";
import { sleep } from "../../util/sleep.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import { fullName } from "../options/topic-selection.ts";

/** Outlasts the visit with which a handler in another process finds the topic empty. */
const RETRY_DELAYS_MS = [0, 50, 100, 200, 400, 800];

export interface LeftoverReader {
  /** Leaves the topic for now, and resolves once the messages that were taken from it are finished. Never rejects. */
  makeRoom(topic: string, subscription: string): Promise<void>;
}

/** The handlers of this process, on any client. */
export const leftoverReaders: Set<LeftoverReader> = new Set();

/** Calls `subscribe` again if it names a retry topic of its subscription, and a handler may be why that is busy. */
export async function subscribeBesideLeftoverReaders<C>(
  { selection, subscription }: Pick<ResolvedConsumerOptions<unknown>, "selection" | "subscription">,
  { clock, operationTimeoutMs }: ClientContext,
  signal: AbortSignal,
  subscribe: () => Promise<C>,
): Promise<C> {
  const named = selection.kind === "pattern" ? [] : selection.kind === "topic" ? [selection.topic] : selection.topics;
  const topics = named.filter((topic) => isRetryTopic(topic, subscription));
  for (const delayMs of topics.length === 0 ? [] : RETRY_DELAYS_MS) {
    try {
      return await subscribe();
    } catch (error) {
      if (!hasCode(error, "CONSUMER_BUSY")) throw error;
      const left = [...leftoverReaders].flatMap((reader) =>
        topics.map((topic) => reader.makeRoom(parentTopicOf(fullName(topic)), subscription)),
      );
      await waitFor(Promise.all(left), {
        signal,
        clock,
        timeoutMs: operationTimeoutMs,
        onTimeout: () => error as Error,
      });
    }
    await sleep(delayMs, clock, signal);
  }
  return subscribe();
}
