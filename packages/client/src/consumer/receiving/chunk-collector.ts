import { type CommandMessage, MessageId, type MessageMetadata, ProtocolError } from "@pulsewire/protocol";
import {
  type ChunkDiscardReason,
  ChunkedMessageAssembler,
  type DiscardedChunks,
  maxDecodedBytes,
} from "@pulsewire/protocol/internal";
import type { Discard, DiscardReason } from "../acknowledgement/discard.ts";
import type { NegativeAcks } from "../acknowledgement/negative-acks.ts";
import type { ChunksDiscarded } from "../consumer.ts";
import { compareEntries, EntryMap, type EntryPosition } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import {
  CHUNK_POLICIES,
  type ChunkedMessage,
  type ChunkPolicy,
  type IncompleteMessage,
  type Overdue,
  type Progress,
} from "./chunk-policy.ts";
import { ChunkTimeouts, type ReceiverState } from "./chunk-timeouts.ts";

/** A complete chunked message. Its payload is still compressed. */
export interface CollectedMessage {
  readonly payload: Uint8Array;
  readonly chunks: readonly MessageId[];
  /** Excludes the collectors' requests for chunks, which must not count against `maxRedeliverCount`. */
  readonly redeliveryCount: number;
  /** Set if the chunks do not match their declared sizes. */
  readonly error: Error | undefined;
}

export function isChunk(metadata: MessageMetadata): boolean {
  return metadata.uuid !== undefined && metadata.numChunksFromMsg !== undefined && metadata.numChunksFromMsg > 1;
}

const DISCARD_REASONS: Readonly<Record<ChunkDiscardReason, DiscardReason>> = {
  restarted: "duplicateChunk",
  invalid: "corrupt",
  expired: "expiredChunk",
  evicted: "evictedChunk",
  gap: "orphanedChunk",
};

/** Bounds each map of past messages. */
const MAX_REMEMBERED = 10_000;

/** Bounds the counts of one message, whose uuid producers can reuse any number of times. */
const MAX_COUNTS = 16;

/**
 * Assembles the chunked messages of one consumer, and carries out its {@link ChunkPolicy}. Chunks that form no message
 * are acknowledged only on evidence that it cannot be completed. Elapsed time is no evidence: the rest may be held back
 * by a full queue, a pause or the broker.
 */
export class ChunkCollector {
  /** The entries of each unacknowledged message, by its last chunk. */
  readonly delivered: EntryMap<readonly EntryPosition[]> = new EntryMap(MAX_REMEMBERED);
  /** Messages that need no chunk after `last`, by uuid. A restarted producer reuses uuids, hence the publish time. */
  readonly finished: Map<string, Pick<Progress, "last" | "publishTime">> = new Map();
  readonly timeouts: ChunkTimeouts;
  readonly #partition: PartitionContext<unknown>;
  readonly #discard: Discard;
  /** Undefined for a reader, which cannot go back. */
  readonly #negativeAcks: NegativeAcks | undefined;
  readonly #onSkipped: (event: ChunksDiscarded) => void;
  readonly #assembler: ChunkedMessageAssembler;
  readonly #policy: ChunkPolicy;
  /** By uuid, oldest first. A message's record is either here or in one of the next two maps. */
  readonly #incomplete: Map<string, IncompleteMessage> = new Map();
  readonly #released: Map<string, ChunkedMessage> = new Map();
  /** Records that hold only counts. They have their own limit, so that they cannot evict a released message. */
  readonly #counted: Map<string, ChunkedMessage> = new Map();
  /** The uuids of chunks that are on the subscription but unreadable. Undefined for a damaged entry, which may be any chunk. */
  readonly #unreadable: EntryMap<string | undefined> = new EntryMap(MAX_REMEMBERED);
  /** Full redeliveries requested since SUBSCRIBE. */
  #rewinds = 0;
  /** A chunk that was evicted on an ordered subscription and is not yet scheduled for redelivery. */
  #evicted: MessageId | undefined;

  constructor(
    partition: PartitionContext<unknown>,
    discard: Discard,
    negativeAcks: NegativeAcks | undefined,
    receiver: ReceiverState,
    onSkipped: (event: ChunksDiscarded) => void,
  ) {
    this.#partition = partition;
    this.#discard = discard;
    this.#negativeAcks = negativeAcks;
    this.#onSkipped = onSkipped;
    this.#policy = CHUNK_POLICIES[partition.options.subscriptionType];
    const records = { incomplete: this.#incomplete, released: this.#released };
    this.timeouts = new ChunkTimeouts(partition, receiver, this.#policy, records, this.#onOverdue.bind(this));
    this.#assembler = new ChunkedMessageAssembler({
      maxPendingMessages: partition.options.maxPendingChunkedMessages,
      expireAfterMs: 0,
      maxPendingBytes: partition.options.maxPendingChunkedMessagesBytes,
      assemblesInvalid: true,
      ...(partition.options.memoryAccount && { maxTotalSizeBytes: Math.floor(maxDecodedBytes() / 2) }),
    });
  }

  get pendingBytes(): number {
    return this.#assembler.pendingBytes;
  }

  /** First chunk of the oldest incomplete message. */
  get oldestFirstChunk(): MessageId | undefined {
    return this.#incomplete.values().next().value?.progress.first;
  }

  /** Adds a chunk, and returns the message that it completes. @throws ProtocolError if it can be part of none */
  add(message: CommandMessage, metadata: MessageMetadata, payload: Uint8Array): CollectedMessage | undefined {
    const { source, clock } = this.#partition;
    const { ledgerId: ledger, entryId: entry } = message.messageId;
    const uuid = this.#uuidOf(metadata);
    const { chunkId = -1, numChunksFromMsg: numChunks = -1, totalChunkMsgSize = 0, publishTime } = metadata;
    const id = new MessageId(ledger, entry, source.partitionIndex, -1, 0, undefined, source.topic);
    if (chunkId < 0 || chunkId >= numChunks) {
      throw new ProtocolError("INVALID_CHUNK", `chunk id ${chunkId} is out of range for ${numChunks} chunks`);
    }
    this.#unreadable.delete(ledger, entry);
    this.#negativeAcks?.delete(ledger, entry);
    if (!this.#admit(uuid, id, metadata)) return undefined;
    // Otherwise two messages could evict each other on every redelivery.
    const isPinTaken = this.#incomplete.has(this.#assembler.pinned ?? "");
    if (this.#get(uuid).released !== undefined && !isPinTaken) this.#assembler.pinned = uuid;
    const receivedAtMs = clock.monotonicNow();
    const part = { uuid, chunkId, numChunks, totalSizeBytes: totalChunkMsgSize, messageId: id, payload };
    const outcome = this.#assembler.add(part, receivedAtMs);
    for (const discarded of outcome.discarded) this.#onDiscarded(discarded);
    if (outcome.kind === "duplicate" && outcome.acknowledge) this.#discardDuplicate(uuid, id);
    if (outcome.kind === "duplicate" || outcome.kind === "dropped") return undefined;
    const record = this.#get(uuid);
    const known = record.progress;
    const ownCount = Math.max(0, (message.redeliveryCount ?? 0) - (record.releases?.get(id.toString()) ?? 0));
    const redeliveryCount = Math.min(ownCount, known?.redeliveryCount ?? ownCount);
    if (outcome.kind === "incomplete") {
      const { first, early } = known ?? { first: id, early: new Map<string, number>() };
      const newest = { last: id, nextChunkId: chunkId + 1, receivedAtMs, isOverdue: false };
      this.#update(record, { progress: { first, early, publishTime, redeliveryCount, ...newest } });
      this.timeouts.watch();
      return undefined;
    }
    this.#update(record, { progress: undefined, released: undefined, rewindsAtGap: undefined });
    remember(this.finished, uuid, { last: id, publishTime });
    this.#redeliverEvicted();
    this.delivered.set(ledger, entry, outcome.chunkMessageIds);
    return { payload: outcome.payload, chunks: outcome.chunkMessageIds, redeliveryCount, error: outcome.error };
  }

  /** Adds the cluster of origin to a uuid, because a resend after a switch interleaves with the replicated attempt. */
  #uuidOf({ uuid = "", chunkId = 0, replicatedFrom = "" }: MessageMetadata): string {
    const prefix = `${uuid}\0`;
    const own = prefix + replicatedFrom;
    if (chunkId === 0 || this.#incomplete.has(own)) return own;
    // The Java client resends only the pending chunks, which continue the other cluster's.
    for (const [other, { progress }] of this.#incomplete)
      if (chunkId <= progress.nextChunkId && other.startsWith(prefix)) return other;
    return own;
  }

  /** Keeps the other chunks of an unreadable one on the subscription. @param metadata undefined if it is unknown */
  onUnreadable(chunk: EntryPosition, metadata: MessageMetadata | undefined): void {
    const uuid = metadata && this.#uuidOf(metadata);
    this.#unreadable.set(chunk.ledger, chunk.entry, uuid);
    if (uuid !== undefined) this.#skip(uuid, chunk);
    if (this.#incomplete.size === 0) this.#redeliverEvicted();
  }

  #mayHaveUnreadable(uuid: string): boolean {
    let isFound = false;
    this.#unreadable.forEach((other) => {
      isFound ||= other === undefined || other === uuid;
    });
    return isFound;
  }

  /** Stops assembling a message, for example because one chunk cannot be decrypted. It stays on the subscription. */
  #skip(uuid: string, unreadable?: EntryPosition): void {
    const messageIds = this.#assembler.remove(uuid);
    if (unreadable !== undefined && messageIds.length > 0) {
      // The application knows the message by that chunk's id.
      this.delivered.set(unreadable.ledger, unreadable.entry, [...messageIds, unreadable]);
    }
    this.#release({ uuid, reason: "gap", messageIds });
  }

  /** Returns the entries that end a delivered message whose other chunks are not all listed. */
  lastChunksWithoutRest(entries: readonly EntryPosition[]): readonly EntryPosition[] {
    if (!this.#policy.redeliversChunks || this.delivered.size === 0) return [];
    const listed: EntryMap<true> = new EntryMap();
    for (const { ledger, entry } of entries) listed.set(ledger, entry, true);
    return entries.filter((last) =>
      this.delivered.get(last.ledger, last.entry)?.some(({ ledger, entry }) => !listed.has(ledger, entry)),
    );
  }

  /** Drops the incomplete messages. @param isAttached whether more of their chunks may still be in flight */
  clear(isAttached = false): void {
    for (const message of this.#incomplete.values()) this.#update(message, { progress: undefined, released: [] });
    for (const records of [this.#released, this.#counted]) {
      if (isAttached) for (const message of records.values()) message.offers = undefined;
      else records.clear();
    }
    this.#rewinds = isAttached ? this.#rewinds + 1 : 0;
    this.#evicted = undefined;
    this.#unreadable.clear();
    this.timeouts.clear();
    this.#assembler.clear();
  }

  #get(uuid: string): ChunkedMessage {
    return this.#incomplete.get(uuid) ?? this.#released.get(uuid) ?? this.#counted.get(uuid) ?? { uuid };
  }

  /** Moves the record to the map for its new state, or drops it if it holds nothing. */
  #update(message: ChunkedMessage, change: Partial<ChunkedMessage>): void {
    const { uuid, progress, released, rewindsAtGap, releases, offers } = Object.assign(message, change);
    this.#released.delete(uuid);
    this.#counted.delete(uuid);
    if (progress === undefined) this.#incomplete.delete(uuid);
    if (progress !== undefined) this.#incomplete.set(uuid, message as IncompleteMessage);
    else if (released !== undefined) remember(this.#released, uuid, message);
    else if ((rewindsAtGap ?? releases ?? offers) !== undefined) remember(this.#counted, uuid, message);
  }

  /** Returns whether to assemble the chunk. */
  #admit(uuid: string, id: MessageId, metadata: MessageMetadata): boolean {
    const { chunkId = -1, publishTime } = metadata;
    if (chunkId === 0) this.finished.delete(uuid);
    const finished = this.finished.get(uuid);
    const isRepeated = finished?.publishTime === publishTime && finished.last.isBefore(id);
    const message = this.#get(uuid);
    const action = isRepeated ? "acknowledge" : this.#policy.onChunk(message, id, metadata);
    if (action === "replace") this.#skip(uuid);
    else if (action === "acknowledge") this.#discardDuplicate(uuid, id);
    else if (action === "postpone") {
      message.progress?.early.set(id.toString(), chunkId);
      this.#redeliver(id, message.progress?.isOverdue ? undefined : 0);
    }
    return action === "assemble" || action === "replace";
  }

  #discardDuplicate(uuid: string, id: MessageId): void {
    const message = this.#get(uuid);
    message.released = without(message.released, [id]);
    void this.#discard("duplicateChunk", id);
  }

  /** Replaces an earlier schedule. The delay defaults to that of a negative acknowledgement. */
  #redeliver({ ledger, entry }: EntryPosition, delayMs?: number): void {
    this.#negativeAcks?.delete(ledger, entry);
    this.#negativeAcks?.add(ledger, entry, delayMs);
  }

  #onDiscarded(chunks: DiscardedChunks): void {
    const { autoAckOldestChunkedMessageOnQueueFull } = this.#partition.options;
    if (chunks.reason === "gap") this.#onGap(chunks);
    else if (chunks.reason === "evicted" && !autoAckOldestChunkedMessageOnQueueFull) this.#release(chunks);
    else if (chunks.reason === "invalid" && !this.#partition.autoAcknowledge) this.#release(chunks);
    else this.#acknowledge(chunks);
  }

  #onGap(chunks: DiscardedChunks): void {
    const { uuid, reason, messageIds } = chunks;
    const message = this.#get(uuid);
    const last = this.finished.get(uuid)?.last;
    const isDelivered = last !== undefined && this.delivered.has(last.ledger, last.entry);
    const rewinds = this.#rewinds;
    const action =
      message.released === undefined && this.#mayHaveUnreadable(uuid)
        ? "release"
        : this.#policy.onGap(message, { rewinds, isDurable: this.#partition.isDurable, isDelivered });
    if (action === "acknowledge") this.#acknowledge(chunks);
    else if (action === "release") {
      this.#release(chunks);
      if (this.#policy.redeliversChunks) void this.#checkOrphans(chunks);
    } else {
      this.#update(message, { progress: undefined, rewindsAtGap: message.rewindsAtGap ?? rewinds });
      // Deferred, because the receiver queue is still decoding this entry.
      if (action === "resubscribe")
        queueMicrotask(() => this.#partition.resubscribe("resubscribing to look for a missing chunk"));
      else if (messageIds[0] !== undefined) this.#redeliver(messageIds[0], 0);
      this.#report({ messageIds, reason, isAcknowledged: false });
    }
  }

  #acknowledge({ uuid, reason, messageIds }: DiscardedChunks): void {
    const message = this.#get(uuid);
    if (message.progress !== undefined && reason !== "restarted") remember(this.finished, uuid, message.progress);
    this.#update(message, { progress: undefined, released: without(message.released, messageIds) });
    void this.#discard(DISCARD_REASONS[reason], { chunks: messageIds });
    this.#report({ messageIds, reason, isAcknowledged: true });
    this.#redeliverEvicted();
  }

  /** An ordered subscription redelivers everything. Before another message has ended, that would repeat the eviction. */
  #redeliverEvicted(): void {
    if (this.#evicted !== undefined) this.#redeliver(this.#evicted);
    this.#evicted = undefined;
  }

  /** Leaves chunks on the subscription. Those of one message are redelivered together, so that they arrive in order. */
  #release({ uuid, reason, messageIds }: DiscardedChunks, delayMs?: number): void {
    const message = this.#get(uuid);
    const released = [...(without(message.released, messageIds) ?? []), ...messageIds].sort(compareEntries);
    const first = message.progress?.first;
    this.#update(message, { progress: undefined, released });
    if (this.#policy.redeliversChunks) {
      if (first !== undefined) message.releases = increment(message.releases, first);
      for (const id of released) this.#redeliver(id, delayMs);
    } else if (reason === "evicted") this.#evicted = released[0];
    if (messageIds.length > 0) this.#report({ messageIds, reason, isAcknowledged: false });
  }

  /** Acknowledges released chunks if all earlier entries are acknowledged, so that no consumer has the missing one. */
  async #checkOrphans({ uuid, messageIds }: DiscardedChunks): Promise<void> {
    if (!this.#partition.isPersistent) return;
    const answer = await this.#partition.fetchLastMessageId().catch(() => undefined);
    const acknowledged = answer?.consumerMarkDeletePosition;
    if (acknowledged === undefined) return;
    const isNext = (id: MessageId, index: number): boolean =>
      id.ledger === acknowledged.ledgerId && id.entryId === BigInt(acknowledged.entryId) + BigInt(index + 1);
    const message = this.#released.get(uuid);
    if (message === undefined || !messageIds.every(isNext)) return;
    message.released = undefined;
    this.#acknowledge({ uuid, reason: "gap", messageIds });
  }

  #report(event: ChunksDiscarded): void {
    const { context, source, emitter, autoAcknowledge } = this.#partition;
    const { reason, isAcknowledged } = event;
    if (reason !== "restarted" && reason !== "gap") {
      context.logger.warn("dropped an incomplete chunked message", { topic: source.topic, reason, isAcknowledged });
    }
    // In the other cases, the message began before the start, was never sent in full, or is redelivered.
    if (reason === "invalid" || (reason === "evicted" && autoAcknowledge && !isAcknowledged)) this.#onSkipped(event);
    emitter.emit("chunksDiscarded", event);
  }

  #onOverdue(message: IncompleteMessage, overdue: Overdue, acknowledged?: EntryPosition): void {
    const { uuid, progress } = message;
    // The message may never end, for example if the application has acknowledged it during its redelivery.
    if (overdue !== "unchecked") this.#redeliverEvicted();
    const isDelivered = overdue === "abandoned" && this.#beginsDelivered(progress.first, acknowledged);
    const action = this.#policy.onOverdue(message, isDelivered ? "delivered" : overdue);
    if (action === "wait" || (action === "acknowledge" && this.#mayHaveUnreadable(uuid))) return;
    if (action === "offer") message.offers = increment(message.offers, progress.last);
    const chunks: DiscardedChunks = { uuid, reason: "expired", messageIds: this.#assembler.remove(uuid) };
    if (action === "acknowledge") this.#acknowledge(chunks);
    else this.#release(chunks, 0);
  }

  /** Whether the chunk begins a message that the application has yet to acknowledge, and so may need again. */
  #beginsDelivered(chunk: EntryPosition, acknowledged: EntryPosition | undefined): boolean {
    // Another consumer may have acknowledged it.
    if (acknowledged !== undefined && compareEntries(chunk, acknowledged) <= 0) return false;
    let isFound = false;
    this.delivered.forEach(([first]) => {
      isFound ||= first !== undefined && compareEntries(first, chunk) === 0;
    });
    return isFound;
  }
}

function without(ids: readonly MessageId[] | undefined, others: readonly MessageId[]): MessageId[] | undefined {
  return ids?.filter((id) => !others.some((other) => other.equals(id)));
}

function increment(counts: Map<string, number> = new Map(), chunk: MessageId): Map<string, number> {
  remember(counts, chunk.toString(), (counts.get(chunk.toString()) ?? 0) + 1, MAX_COUNTS);
  return counts;
}

function remember<V>(map: Map<string, V>, key: string, value: V, maxSize = MAX_REMEMBERED): void {
  map.set(key, value);
  if (map.size > maxSize) map.delete(map.keys().next().value ?? key);
}
