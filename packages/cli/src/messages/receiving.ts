import { type Message, MessageId } from "@pulsewire/client";
import { TopicName } from "@pulsewire/protocol";
import { isScalable, reasonOf } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { CommandError, EXIT, exitCodeOf } from "../errors.ts";

const MAX_GROUP_MESSAGES = 1000;
const MAX_GROUP_BYTES = 1024 * 1024;

/** Waits for a message, then adds those that have already arrived, so that one write covers them all. */
export async function receiveGroup<T>(
  source: { readonly queuedMessages: number },
  receive: () => Promise<Message<T>>,
  limit: number,
): Promise<Message<T>[]> {
  const messages: Message<T>[] = [];
  let bytes = 0;
  do {
    const message = await receive();
    messages.push(message);
    bytes += message.data.length;
  } while (
    source.queuedMessages > 0 &&
    messages.length < Math.min(limit, MAX_GROUP_MESSAGES) &&
    bytes < MAX_GROUP_BYTES
  );
  return messages;
}

/** Returns the topic itself, or its partitions, some of which may be missing. Rejects for a missing topic. */
export async function existingPartitions(
  { client, settings, signal }: Pick<Context, "client" | "settings" | "signal">,
  topic: string,
): Promise<string[]> {
  const { topics } = await client.checkHealth({ topics: [topic], timeoutMs: settings.timeoutMs, signal });
  const error = topics.find((each) => each.error !== undefined)?.error;
  if (error?.code === "TOPIC_NOT_FOUND")
    throw new CommandError(`topic ${fullName(topic)} does not exist`, EXIT.notFound);
  if (error !== undefined && (!error.retryable || error.code === "TIMEOUT")) throw error;
  return isScalable(topic) ? [topic] : client.getPartitionsForTopic(topic, { signal });
}

/** Resolves with undefined if the topic, partition or subscription does not exist. */
export function unlessMissing<T>(request: Promise<T>): Promise<T | undefined> {
  return request.catch((error: unknown) => {
    if (exitCodeOf(error) !== EXIT.notFound) throw error;
    return undefined;
  });
}

export function fullName(topic: string): string {
  return isScalable(topic) ? topic : TopicName.parse(topic).toString();
}

export function parseId(text: string): MessageId {
  try {
    return MessageId.parse(text);
  } catch (error) {
    throw new CommandError(reasonOf(error), EXIT.usage);
  }
}

/** Returns the partition that a message id belongs to. */
export function partitionOf(id: MessageId, partitions: readonly string[]): string {
  const partition = partitions[partitions.length === 1 ? 0 : id.partitionIndex];
  if (partition !== undefined) return partition;
  throw new CommandError(
    `the message id needs a partition from 0 to ${partitions.length - 1}, as in 12:7:0`,
    EXIT.usage,
  );
}

/** Compares the entries of two ids of one partition. */
export function compareEntries(a: MessageId, b: MessageId): number {
  return Number(a.ledgerId - b.ledgerId || a.entryId - b.entryId);
}

/** Whether an id that a user typed names a message. Without a batch index, it names every message of its entry. */
export function isIdOf(id: MessageId, { messageId }: Message<unknown>): boolean {
  const { firstChunkMessageId = messageId, batchIndex, partitionIndex } = messageId;
  // The Go client reports partition 0 and batch index 0 for a message that has neither.
  return (
    [messageId, firstChunkMessageId].some((entry) => compareEntries(id, entry) === 0) &&
    [-1, Math.max(0, partitionIndex)].includes(id.partitionIndex) &&
    [-1, Math.max(0, batchIndex)].includes(id.batchIndex)
  );
}
