import type { Logger, PulsarClient, Reader, Schema } from "@pulsewire/client";
import {
  hasCursors,
  isBeyond,
  MEMORY_ACCOUNT,
  type MemoryAccount,
  MemoryBudget,
  READS_ON,
  regionOf,
} from "@pulsewire/client/internal";
import { anySignal, isScalable } from "@pulsewire/protocol/internal";
import { isPersistent } from "../../broker/topic-name.ts";
import { HttpProblem } from "../../http/http-problem.ts";
import { tooMany } from "../../http/problem-of.ts";
import type { RouteLog } from "../../http/route-log.ts";
import { MAX_EVENT_BYTES } from "../events/event-data.ts";
import { SkippedEntries } from "../positions/gaps.ts";
import { PartitionKeys } from "../positions/partition-keys.ts";
import { Positions } from "../positions/positions.ts";
import { holdPartitions } from "./partition-limit.ts";
import { checkStart, type StartCheck } from "./start-check.ts";

/** The start position requested by a client. */
export type StreamStart =
  /** From `Last-Event-ID`. `from` applies to topics that the id does not cover. */
  | { readonly kind: "resume"; readonly id: string; readonly from: string }
  /** `earliest`, `latest` or a string accepted by `Date.parse`. */
  | { readonly kind: "from"; readonly from: string };

export interface OpenedReader extends StartCheck {
  readonly reader: Reader<unknown>;
  readonly positions: Positions;
  readonly skipped: SkippedEntries;
  readonly topics: readonly string[];
  /** Whether the client's event id was unusable, in whole or in part. */
  readonly isUnknownPosition: boolean;
  readonly keys: PartitionKeys;
  /** Whether the client has left the region that the keys name. */
  hasLeftRegion(): boolean;
  close(): Promise<void>;
}

export interface OpenReaderOptions {
  readonly client: PulsarClient;
  /** Full names, at least one. */
  readonly topics: readonly string[];
  /** Set for a topic definition. */
  readonly schema: Schema<unknown> | undefined;
  readonly receiverQueueSize: number;
  readonly receiverQueueSizeBytes: number;
  readonly isShared: boolean;
  readonly logger: Logger;
  readonly log: RouteLog;
  readonly signal: AbortSignal;
}

interface Opening extends OpenReaderOptions {
  readonly keys: PartitionKeys;
  /** The partitions of each topic, in the order of `topics`. */
  readonly partitionsByTopic: readonly (readonly string[])[];
  readonly limits: { readonly maxDecompressedSizeBytes: number; readonly [MEMORY_ACCOUNT]: MemoryAccount };
}

/**
 * Opens a reader that counts against the process's memory budget, and closes if it is evicted.
 *
 * A stream that starts at the latest message briefly opens a second reader.
 */
export async function openReader(start: StreamStart, options: OpenReaderOptions): Promise<OpenedReader> {
  const { client, topics, isShared, logger, log } = options;
  const partitionsByTopic = await findPartitions(options);
  const region = regionOf(client);
  const keys = new PartitionKeys(topics, region);
  const evicted = new AbortController();
  let reader: Reader<unknown> | undefined;
  const account = MemoryBudget.shared.open(() => {
    log.evicted(`the reader of an event stream of ${topics.join(", ")}`);
    evicted.abort(tooMany(503, "The server is at its memory limit."));
    void reader?.close();
  });
  const close = async (): Promise<void> => {
    try {
      await reader?.close();
    } finally {
      account.close();
    }
  };
  const limits = {
    maxDecompressedSizeBytes: Math.min(MAX_EVENT_BYTES, 256 * 1024 * 1024),
    [READS_ON]: true,
    [MEMORY_ACCOUNT]: {
      add: (bytes, isProgress) => account.add(bytes, isProgress),
      reserve: (bytes, isOneOfMany) => account.reserve(bytes, isOneOfMany),
      waitsFor: (work) => account.waitsFor?.(work),
      close: () => account.close(),
      // One client's share would slow down all the clients of a shared reader.
      get shareBytes() {
        return isShared ? options.receiverQueueSizeBytes : account.shareBytes;
      },
      // The partitions are counted in advance.
      addFixed() {},
    } satisfies MemoryAccount,
  };
  try {
    holdPartitions(account, partitionsByTopic.flat().length, logger);
    const opened = await openAt(start, {
      ...options,
      keys,
      partitionsByTopic,
      limits,
      signal: anySignal(options.signal, evicted.signal),
    });
    reader = opened.reader;
    account.markOpen?.();
    evicted.signal.throwIfAborted();
    return { ...opened, keys, hasLeftRegion: () => regionOf(client) !== region, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Rejects with a 501 HttpProblem if one stream cannot cover the topics. */
async function findPartitions({ client, topics, signal }: OpenReaderOptions): Promise<Opening["partitionsByTopic"]> {
  if (topics.length > 1 && topics.some(isScalable)) {
    throw new HttpProblem(501, "NOT_SUPPORTED", "A stream of a scalable topic cannot include other topics.");
  }
  // Each topic has at least one partition, so this can fail before any lookup.
  Positions.checkCapacity(topics.length);
  const partitions = await Promise.all(topics.map((topic) => client.getPartitionsForTopic(topic, { signal })));
  Positions.checkCapacity(partitions.flat().length);
  return partitions;
}

/**
 * Opens a reader one message early if possible, because brokers only report the end of a terminated topic after a read.
 * {@link Positions.advance} skips that message.
 */
async function openAt(
  start: StreamStart,
  options: Opening,
): Promise<Omit<OpenedReader, "keys" | "hasLeftRegion" | "close">> {
  const { client, keys, limits, topics, receiverQueueSize, receiverQueueSizeBytes, signal } = options;
  const scalable = topics.find(isScalable);
  const positions = start.kind === "from" ? Positions.none(keys) : Positions.parse(start.id, keys);
  const isUnknownPosition = start.kind === "resume" && !topics.some((topic) => positions.has(topic));
  await completeStart(positions, start, options);
  const starts = new Map(options.partitionsByTopic.flat().map((name) => [name, positions.startOf(name)]));
  const skipped = new SkippedEntries();
  const confirmed = new Set<string>();
  const reader = await client.createReader(
    {
      ...selection(topics),
      ...limits,
      schema: options.schema,
      skipListener: (entry) => {
        // The first entry is the client's last one, which cannot be read again if its first chunk has expired.
        const { topic = "" } = entry.messageId;
        const from = starts.get(topic) ?? "earliest";
        if (positions.isAtEntry(entry.messageId)) confirmed.add(topic);
        // Chunks of earlier messages may lie between the chunks of that message.
        else if (from === "earliest" || isBeyond(entry.messageId, from)) skipped.add(entry);
      },
      receiverQueueSize,
      receiverQueueSizeBytes,
      ...(scalable === undefined
        ? { startMessageId: (partition: string) => positions.startOf(partition), startMessageIdInclusive: true }
        : { startCheckpoint: positions.toCheckpoint(scalable) }),
    },
    { signal },
  );
  try {
    if (scalable === undefined && positions.hasTimes)
      await reader.seek((partition) => positions.timeOf(partition), { signal });
    const isResumed = start.kind === "resume";
    const check = await checkStart(reader, { topics, positions, isResumed, confirmed, receiverQueueSize, signal });
    signal.throwIfAborted();
    const unknown = check.lost.filter(({ code }) => code === "UNKNOWN_POSITION");
    if (unknown.length === 0 || !isResumed) return { ...check, reader, topics, positions, skipped, isUnknownPosition };
    // With an id from another cluster, the stream would skip every message until the topic's ids caught up.
    for (const { topic, resumesAfter } of unknown) {
      if (start.from === "earliest" || positions.startOf(topic) === "earliest") positions.goToEarliest([topic]);
      else positions.goAfter(topic, resumesAfter);
    }
    await reader.close();
    return { ...(await openAt({ ...start, id: positions.toString() }, options)), isUnknownPosition: true };
  } catch (error) {
    await reader.close();
    throw error;
  }
}

/** Adds the topics that the client's event id does not cover. */
async function completeStart(positions: Positions, start: StreamStart, options: Opening): Promise<void> {
  const { topics, partitionsByTopic } = options;
  const unknown = topics.filter((topic) => !positions.has(topic));
  const partitions = unknown.flatMap((topic) => partitionsByTopic[topics.indexOf(topic)] ?? []);
  positions.goToEarliest(partitions);
  const persistent = unknown.filter(isPersistent);
  if (start.from === "earliest" || persistent.length === 0) return;
  if (start.from === "latest") await goToLatest(positions, persistent, options);
  else positions.goToTime(Date.parse(start.from), partitions.filter(isPersistent));
}

/** Pins `latest` to message ids, so that a resumed stream also covers partitions it has had no events from. */
async function goToLatest(
  positions: Positions,
  topics: readonly string[],
  { client, schema, signal }: Opening,
): Promise<void> {
  // On a new topic, a reader without the schema would make the broker refuse the consumers that have it.
  const options = { ...selection(topics), schema, startMessageId: "latest", receiverQueueSize: 1 } as const;
  const reader = await client.createReader(options, { signal });
  try {
    if (topics.some(isScalable) || !hasCursors(reader)) {
      for (const last of await reader.getLastMessageIds({ signal })) positions.goAfter(last.topic ?? "", last);
      return;
    }
    for (const { topic, last, markDelete } of await reader.getCursors({ signal })) {
      if (last.entry < 0) positions.raiseFloor(topic, markDelete);
      else positions.goAfter(topic, last);
    }
  } finally {
    await reader.close();
  }
}

function selection(topics: readonly string[]): { readonly topic: string } | { readonly topics: readonly string[] } {
  const [topic = ""] = topics;
  return topics.length === 1 ? { topic } : { topics };
}
