import { setTimeout as sleep } from "node:timers/promises";
import type { MessageId, Reader, ReaderSettings } from "@pulsewire/client";
import { Deferred, isNonPersistent, isScalable, reasonOf, untilAborted } from "@pulsewire/protocol/internal";
import type { Position } from "../arguments.ts";
import type { Context } from "../context.ts";
import { CommandError, codeOf, EXIT, exitCodeOf } from "../errors.ts";
import type { Codec } from "../messages/codec.ts";
import { createsPartitions } from "../messages/optional-admin.ts";
import { Printer } from "../messages/printer.ts";
import { messagesWithId, openReader, storedMessages } from "../messages/reading.ts";
import {
  existingPartitions,
  fullName,
  parseId,
  partitionOf,
  receiveGroup,
  unlessMissing,
} from "../messages/receiving.ts";

interface Flags {
  readonly from?: Position;
  readonly id?: string;
  readonly count?: number;
  readonly follow?: boolean;
  readonly compacted?: boolean;
  readonly raw?: boolean;
}

interface Plan {
  readonly topic: string;
  /** The one partition or topic to read, such as the partition that a message id selects. */
  readonly only: string | undefined;
  readonly settings: ReaderSettings<Codec>;
  readonly count: number;
  readonly printer: Printer;
}

const MISSING_POLL_MS = 500;
const PARTITIONS_POLL_MS = 10_000;
/** Shared by the partitions that are followed. */
const PREFETCH_BYTES = 64 * 1024 * 1024;

export async function read(context: Context, topic: string, flags: Flags): Promise<void> {
  const { id, count = Number.POSITIVE_INFINITY } = flags;
  const from = id === undefined ? (flags.from ?? "earliest") : { id };
  const start = typeof from === "object" ? parseId(from.id) : from;
  if (isScalable(topic) && (typeof start === "object" || flags.compacted)) {
    const how = flags.compacted ? "with --compacted" : "from a message id";
    throw new CommandError(`a scalable topic cannot be read ${how}`, EXIT.usage);
  }
  const only = typeof start === "object" ? partitionOf(start, await existingPartitions(context, topic)) : undefined;
  const settings = {
    ...(typeof start === "number" ? { startTimestamp: start } : { startMessageId: start }),
    startMessageIdInclusive: only !== undefined,
    readCompacted: flags.compacted,
  };
  const plan = { topic: fullName(topic), only, settings, count, printer: new Printer(context.terminal, flags.raw) };
  if (id !== undefined) await printById(context, plan, parseId(id));
  else if (flags.follow)
    await context.untilStopped(async () => await follow(context, await withLiveTopic(context, plan)));
  else await printStored(context, plan);
}

async function printStored(context: Context, { topic, only, settings, count, printer }: Plan): Promise<void> {
  for (const partition of only === undefined ? await existingPartitions(context, topic) : [only]) {
    for await (const messages of storedMessages(context, partition, settings)) {
      await printer.print(messages.slice(0, count - printer.count));
      if (printer.count >= count) return;
    }
  }
  const orCompacted = settings.readCompacted || isScalable(topic) ? "" : ", or --compacted if the topic is compacted";
  if (printer.count === 0) context.terminal.hint(`No messages. Add --follow to wait for new ones${orCompacted}.`);
}

async function printById(context: Context, plan: Plan, id: MessageId): Promise<void> {
  const { topic, only = topic, settings, count, printer } = plan;
  const messages = await messagesWithId(context, only, id, settings.readCompacted);
  if (messages.length === 0) throw new CommandError(`${only} has no message ${id.toString()}`, EXIT.notFound);
  await printer.print(messages.slice(0, count));
}

/**
 * A non-persistent topic only delivers to readers that are attached, so waiting for it would miss messages. A reader
 * may create it, unless the broker would store it as a partitioned topic.
 */
async function withLiveTopic(context: Context, plan: Plan): Promise<Plan> {
  const { topic, only = topic, settings } = plan;
  if (!isNonPersistent(topic)) return plan;
  const isMissing = (await unlessMissing(existingPartitions(context, topic))) === undefined;
  if (isMissing && (await createsPartitions(context, topic))) return plan;
  return { ...plan, only, settings: { ...settings, forceTopicCreation: true } };
}

/** Follows each partition with its own reader, because one reader for all would need every partition to exist. */
async function follow(context: Context, { topic, only, settings, count, printer }: Plan): Promise<void> {
  const { terminal, signal } = context;
  const ended = new Deferred<void>();
  const watching = new AbortController();
  const followed = new Set<string>();
  let remaining = count;

  const print = async (reader: Reader<Codec>): Promise<void> => {
    while (remaining > 0) {
      const group = await receiveGroup(reader, () => reader.readNext({ signal }), remaining);
      const messages = group.slice(0, remaining);
      remaining -= messages.length;
      await printer.print(messages);
    }
    if (printer.count >= count) ended.resolve();
  };

  /** Resolves with the names that do not exist. */
  const attach = async (start: ReaderSettings<Codec>): Promise<string[]> => {
    const partitions = only === undefined ? await unlessMissing(existingPartitions(context, topic)) : [only];
    if (partitions === undefined) return [topic];
    const receiverQueueSizeBytes = Math.ceil(PREFETCH_BYTES / partitions.length);
    const unfollowed = (): string[] => partitions.filter((partition) => !followed.has(partition));
    // A search that ended at its first failure would let the next one open a second reader for a slower partition.
    const results = await Promise.allSettled(
      unfollowed().map(async (partition) => {
        const reader = await openReader(context, partition, { ...start, receiverQueueSizeBytes });
        if (reader === undefined) return;
        followed.add(partition);
        // A partition that is deleted is waited for again.
        unlessMissing(print(reader)).then(
          () => remaining > 0 && followed.delete(partition),
          (error: unknown) => ended.reject(error),
        );
      }),
    );
    for (const result of results) if (result.status === "rejected") throw result.reason;
    return unfollowed();
  };

  const watch = async (): Promise<void> => {
    let missing = await attach(settings);
    if (missing.length > 0) terminal.note(`Waiting for ${missing.join(", ")} to be created.`);
    terminal.hint(`Following ${only ?? topic}. Press Ctrl-C to stop.`);
    // Every message of a partition that appears later is new.
    const later =
      settings.startTimestamp === undefined ? { ...settings, startMessageId: "earliest" as const } : settings;
    let isDenied = false;
    for (;;) {
      await sleep(missing.length > 0 ? MISSING_POLL_MS : PARTITIONS_POLL_MS, undefined, { signal: watching.signal });
      try {
        missing = await attach(later);
        isDenied = false;
      } catch (error) {
        // The readers outlast an outage or a revoked grant, and so must the search for partitions.
        if (exitCodeOf(error) === EXIT.unreachable) continue;
        if (codeOf(error) !== "AUTHORIZATION" || followed.size === 0) throw error;
        if (!isDenied) terminal.note(`Cannot search for new partitions, and will try again: ${reasonOf(error)}`);
        isDenied = true;
      }
    }
  };

  try {
    await untilAborted(signal, () => Promise.race([ended.promise, watch()]));
  } finally {
    watching.abort();
  }
}
