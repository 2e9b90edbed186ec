// Tells the application of each entry that it will not receive: with an event, a rejected read or a warning.

import { type Int64, MessageId, ValidationError } from "@pulsewire/protocol";
import { InvalidMessageError, type PulsarError } from "../../errors.ts";
import { operatorLogOf } from "../../faults/background-faults.ts";
import { isDefaultLogger } from "../../faults/default-logger.ts";
import type { ChunksDiscarded, UnreadableMessage } from "../consumer.ts";
import type { PartitionContext } from "../partition-context.ts";
import type { Skip } from "../skip-reports.ts";
import type { UnreadableEntry } from "./unreadable-entry.ts";

const SKIPPED = "PULSEWIRE_SKIPPED_MESSAGE";

type Partition = PartitionContext<unknown>;

/** Passes a skip to a listener or a read. Returns false if only a warning can report it. */
type PassSkip = (skip: Skip, publishTime: Int64 | undefined) => boolean;

export function reportUnreadable(partition: Partition, unreadable: UnreadableEntry, pass: PassSkip): void {
  const { context, source, emitter, taker } = partition;
  const { ledger, entry, error, validationError, publishTime } = unreadable;
  const isAcknowledged = validationError !== undefined;
  const event = { messageId: new MessageId(ledger, entry, source.partitionIndex), error, isAcknowledged };
  const isUnreported = validationError !== ValidationError.DecryptionError && !pass({ event }, publishTime);
  // A missing key needs an operator, whatever the application does.
  const lacksKey = error.code === "CRYPTO" && !isAcknowledged && taker === undefined;
  if (!isDefaultLogger(context.logger)) {
    const fields = {
      topic: source.topic,
      error: error.message,
      isAcknowledged,
      ...(isUnreported && { code: SKIPPED }),
    };
    context.logger.warn(`failed to read a message from ${source.topic}`, fields);
  } else if (isUnreported || lacksKey) print(partition, error);
  emitter.emit("unreadableMessage", event);
}

export function reportSkippedChunks(partition: Partition, chunks: ChunksDiscarded, pass: PassSkip): void {
  const event = asUnreadable(chunks);
  if (event === undefined || pass({ event, chunks }, undefined)) return;
  // A logger has the collector's line.
  if (isDefaultLogger(partition.context.logger)) print(partition, event.error);
}

/** Returns undefined for chunks that are repeated or abandoned, or whose message began before the start. */
export function asUnreadable({ messageIds, reason, isAcknowledged }: ChunksDiscarded): UnreadableMessage | undefined {
  const messageId = messageIds.at(-1);
  if (messageId === undefined || (reason !== "evicted" && reason !== "invalid")) return undefined;
  const problem =
    reason === "evicted"
      ? "was evicted, because too many are incomplete (maxPendingChunkedMessages, maxPendingChunkedMessagesBytes)"
      : "is invalid or too large";
  const text = `the chunked message of entry ${messageId.ledger}:${messageId.entry} ${problem}`;
  return { messageId, error: new InvalidMessageError(text, { topic: messageId.topic }), isAcknowledged };
}

function print({ context, source }: Partition, error: PulsarError): void {
  const what = `failed to read a message from ${source.topic}`;
  operatorLogOf(context.logger).failure("unreadable message", SKIPPED, what, error, { level: "warn" });
}
