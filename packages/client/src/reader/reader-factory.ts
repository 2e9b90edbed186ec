import { TopicName } from "@pulsewire/protocol";
import type { PartitionFactory } from "../consumer/multi-topics/partition-factory.ts";
import type { PartitionConsumer } from "../consumer/partition-consumer.ts";
import { type StartPosition, toStartPosition } from "../consumer/subscription/start-position.ts";
import { KeyRangeConsumer } from "./key-range-consumer.ts";
import type { ResolvedReaderOptions } from "./reader-options.ts";
import { ReaderPartitionConsumer } from "./reader-partition.ts";
import { startIdOf } from "./reader-start.ts";

/** Returns a factory for partition consumers that begin at the reader's start position. */
export function readerFactory<T>({
  start,
  keyHashRanges,
  followsOriginals,
  startMessageIdInclusive: isInclusive,
}: ResolvedReaderOptions<T>): PartitionFactory<T> {
  // A start timestamp is applied with a seek before any message is delivered.
  const positionOf = (topic: string): StartPosition =>
    start.kind === "id" ? toStartPosition(startIdOf(start.of, topic), isInclusive) : { kind: "latest" };
  const beginsWithLast = new WeakSet<PartitionConsumer<T>>();
  return {
    create: (parts, isLater) => {
      // Every message in a partition added later is newer than the reader.
      const position: StartPosition = isLater ? { kind: "earliest" } : positionOf(parts.options.topic);
      const rollbackSec = start.kind === "rollback" && !isLater ? start.durationSec : undefined;
      const place = { start: position, startMessageRollbackDurationSec: rollbackSec };
      const settings = { ...parts, ...place, autoAcknowledge: true, keepsQueue: true, followsOriginals };
      const consumer = keyHashRanges
        ? new KeyRangeConsumer(settings, keyHashRanges)
        : new ReaderPartitionConsumer(settings);
      const hasLast = TopicName.parse(parts.options.topic).isPersistent;
      if (start.kind === "id" && isInclusive && position.kind === "latest" && hasLast) beginsWithLast.add(consumer);
      return consumer;
    },
    open: async (consumer, signal, isLater) => {
      await consumer.open(signal);
      if (start.kind === "time" && !isLater) {
        await consumer.seek({ timestamp: start.publishTime }, { signal });
      } else if (beginsWithLast.has(consumer)) await seekToLast(consumer, signal);
    },
  };
}

/** To the broker, "latest" means after the last message, so an inclusive start must seek to that message's id. */
export async function seekToLast<T>(consumer: PartitionConsumer<T>, signal: AbortSignal | undefined): Promise<void> {
  const last = await consumer.getLastMessageId({ signal });
  if (last.entryId >= 0n) await consumer.seek(last, { signal });
}
