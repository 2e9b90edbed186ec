import { randomBytes } from "node:crypto";
import type { MessageId, Reader, SkippedEntry } from "@pulsewire/client";
import { GENERATED_NAME, hasCursors, partitionProbe, SkippedEntries } from "@pulsewire/client/internal";
import { isNonPersistent, partitionOf } from "@pulsewire/protocol/internal";
import { MAX_RECEIVER_QUEUE_SIZE, parseReaderParameters } from "@pulsewire/protocol/websocket";
import { withoutFloor } from "../delivery/floor-id.ts";
import { GapReporter } from "../delivery/gap-reporter.ts";
import type { OpenHandlerOptions } from "./open-handler.ts";
import { ReaderHandler } from "./reader-handler.ts";
import { parseStart, parseStartAfter } from "./reader-start.ts";

/** The most ids that one message reports as skipped. */
const MAX_SKIPPED_IDS = 100;

/** Creates a session's reader with the parameters and defaults of Pulsar's WebSocket service. */
export async function openReader(
  topic: string,
  { client, query, memory, cryptoKeyReader, signal, forceClose }: OpenHandlerOptions,
): Promise<ReaderHandler> {
  const {
    receiverQueueSize = MAX_RECEIVER_QUEUE_SIZE,
    readerName,
    messageId,
    cryptoFailureAction,
  } = parseReaderParameters(query);
  const size = Math.min(Math.max(receiverQueueSize, 1), MAX_RECEIVER_QUEUE_SIZE);
  // Same format as the client's default name, but generated here because statistics report it.
  const subscriptionName = `reader-${randomBytes(5).toString("hex")}`;
  const start = parseStart(messageId);
  const list = start === "earliest" && query.get("startAfter");
  const listed = list ? parseStartAfter(list) : new Map<number, MessageId>();
  const startOf = (partition: string) => withoutFloor(listed.get(partitionOf(partition)) ?? start);
  const skippedIds: string[] = [];
  const skipped = new SkippedEntries();
  const options = {
    skipListener: (entry: SkippedEntry): void => {
      if (skippedIds.length < MAX_SKIPPED_IDS) skippedIds.push(entry.messageId.toBase64());
      skipped.add(entry);
    },
    ...memory.limits,
    subscriptionName,
    [GENERATED_NAME]: true,
    topic,
    startMessageId: list ? startOf : withoutFloor(start),
    receiverQueueSize: size,
    readerName: readerName === "" ? undefined : readerName,
    cryptoKeyReader,
    cryptoFailureAction,
  };
  const reader = await client.createReader(options, { signal });
  const fallback = query.get("reportGaps");
  const probe = partitionProbe(client, memory.limits);
  const gaps =
    (fallback === "earliest" || fallback === "latest") && hasCursors(reader)
      ? new GapReporter({ reader, skipped, fallback, receiverQueueSize: size, probe })
      : undefined;
  try {
    if (list && query.get("morePositions") === "true") gaps?.askForPositions();
    else await gaps?.start(list ? listed : start, signal);
    const reportsStart = !gaps && start === "latest" && !isNonPersistent(topic) && query.get("reportStart") === "true";
    return new ReaderHandler({
      reader,
      gaps,
      skippedIds,
      reportsNull: query.get("reportNull") === "true",
      subscription: subscriptionName,
      receiverQueueSize: size,
      startAfter: reportsStart ? await lastIdsOf(reader, signal) : undefined,
      forceClose,
    });
  } catch (error) {
    gaps?.close();
    void reader.close().catch(() => {});
    throw error;
  }
}

/** Returns the last id of each partition that has messages, or undefined for a test double that cannot tell. */
async function lastIdsOf(reader: Partial<Reader<Uint8Array>>, signal: AbortSignal): Promise<string[] | undefined> {
  const ids = await reader.getLastMessageIds?.({ signal });
  return ids?.filter(({ entryId }) => entryId >= 0n).map((id) => id.toBase64());
}
