import { type Int64, MessageId, type MessageMetadata } from "@pulsewire/protocol";
import type { EntryPosition } from "../entry-map.ts";
import type { SubscriptionType } from "../options/consumer-options.ts";

/** The state of the chunks with one uuid, since SUBSCRIBE. */
export interface ChunkedMessage {
  readonly uuid: string;
  progress?: Progress | undefined;
  /** Chunks that the consumer dropped without acknowledging them. Empty if a rewind dropped them. */
  released?: readonly MessageId[] | undefined;
  /** The number of rewinds when the message first lacked a chunk. */
  rewindsAtGap?: number | undefined;
  /** How often each attempt was released for redelivery, by the id of its first chunk. */
  releases?: Map<string, number>;
  /** How often the message was offered to its key's next consumer, by the id of its newest chunk. */
  offers?: Map<string, number> | undefined;
}

export type IncompleteMessage = ChunkedMessage & { progress: Progress };

/** The state of a message whose first chunks are in the assembler. */
export interface Progress {
  readonly first: MessageId;
  readonly last: MessageId;
  readonly publishTime: Int64;
  readonly receivedAtMs: number;
  readonly nextChunkId: number;
  /** The lowest count among the chunks. A redelivery of the message raises all, and a collector's request only some. */
  readonly redeliveryCount: number;
  /** Chunk ids that arrived too early and are being redelivered, by message id. */
  readonly early: Map<string, number>;
  isOverdue: boolean;
  /** Whether the broker has been asked about the message since it became overdue. */
  isChecked?: boolean;
  /** The visible end of the topic after the message became overdue. */
  topicEnd?: EntryPosition;
  /** An upper bound on the entries behind `topicEnd` that an open transaction hid at that time. */
  hiddenEntries?: number;
}

type Chunk = Pick<MessageMetadata, "chunkId" | "publishTime">;

/** The consumer's state when a chunk arrives without its predecessor. */
interface Gap {
  /** Full redeliveries requested since SUBSCRIBE. */
  readonly rewinds: number;
  readonly isDurable: boolean;
  /** Whether the application has received the message and has yet to acknowledge it. */
  readonly isDelivered: boolean;
}

/**
 * The evidence about a message whose next chunk is late:
 * - `unchecked`: only that time has passed.
 * - `stalled`: the broker has sent nothing for a while, although the next chunk may be in the backlog.
 * - `withheld`: the broker has entries that the consumer has not received for a whole period.
 * - `delivered`: no further chunk will arrive, but the first one begins a message that the application may need again.
 * - `abandoned`: no further chunk will arrive.
 */
export type Overdue = "unchecked" | "stalled" | "withheld" | "delivered" | "abandoned";

/** Decides what happens to chunks. Has no state or timers, and sends nothing. */
export interface ChunkPolicy {
  /** Whether the broker redelivers single chunks, to any consumer. Otherwise it rewinds the subscription. */
  readonly redeliversChunks: boolean;
  /** Whether the broker can stall in the middle of a message. */
  readonly canStall: boolean;
  /** `replace` releases the incomplete message first. `postpone` has the chunk redelivered. */
  onChunk(message: ChunkedMessage, id: MessageId, chunk: Chunk): "assemble" | "replace" | "postpone" | "acknowledge";
  onGap(message: ChunkedMessage, gap: Gap): "rewind" | "resubscribe" | "release" | "acknowledge";
  /** `offer` is a release that counts towards the message's `offers`. */
  onOverdue(message: IncompleteMessage, overdue: Overdue): "wait" | "offer" | "release" | "acknowledge";
}

const ordered: ChunkPolicy = {
  redeliversChunks: false,
  canStall: false,

  // An earlier attempt must not count as a restart, which would acknowledge the later one.
  onChunk: ({ progress }, id, { chunkId }) =>
    chunkId === 0 && progress !== undefined && id.isBefore(progress.first) ? "replace" : "assemble",

  onGap({ released, rewindsAtGap }, { rewinds, isDurable, isDelivered }) {
    if (released !== undefined && released.length > 0) return "release";
    // Apache Pulsar can skip entries after a rewind, so only a gap before the first one proves that a chunk is gone.
    if (rewinds > 0) {
      if ((rewindsAtGap ?? rewinds) === rewinds) return "rewind";
      // A non-durable subscription would lose its cursor, and with it every unacknowledged message.
      if (isDurable) return "resubscribe";
    }
    // The missing chunk would have arrived first. It is gone, unless the consumer has left it unacknowledged.
    return released !== undefined || isDelivered ? "release" : "acknowledge";
  },

  onOverdue: (_, overdue) => (overdue === "abandoned" ? "acknowledge" : "wait"),
};

const shared: ChunkPolicy = {
  redeliversChunks: true,
  canStall: true,

  onChunk({ progress, released }, id, { chunkId = -1, publishTime }) {
    if (progress === undefined || id.equals(progress.first)) return "assemble";
    if (chunkId > progress.nextChunkId) return "postpone";
    if (chunkId > 0) return "assemble";
    if (chunkId === 0 && id.isBefore(progress.first)) return "replace";
    // A resend continues the first attempt, because some of its chunks may already be acknowledged as duplicates.
    if (publishTime === progress.publishTime) return "acknowledge";
    return awaitsRedelivery(progress, released, id) ? "replace" : "assemble";
  },

  // Another consumer may hold the missing chunk.
  onGap: () => "release",

  onOverdue({ progress, released }, overdue) {
    if (overdue === "stalled") return "release";
    return overdue === "abandoned" && !awaitsRedelivery(progress, released) ? "acknowledge" : "wait";
  },
};

/** A key may have moved to another consumer, which gets none of its chunks while this one holds the first. */
const keyShared: ChunkPolicy = {
  ...shared,
  canStall: false,

  onOverdue({ progress, released, offers }, overdue) {
    const times = offers?.get(progress.last.toString()) ?? 0;
    if (overdue === "unchecked") return times < 1 ? "offer" : "wait";
    if (overdue === "stalled" || overdue === "withheld") return "release";
    if (awaitsRedelivery(progress, released)) return "wait";
    return overdue === "delivered" || times < 2 ? "offer" : "acknowledge";
  },
};

export const CHUNK_POLICIES: Readonly<Record<SubscriptionType, ChunkPolicy>> = {
  Exclusive: ordered,
  Failover: ordered,
  Shared: shared,
  Key_Shared: keyShared,
};

/** Whether the consumer itself released a chunk that continues the message. */
function awaitsRedelivery(
  { last, early, nextChunkId }: Progress,
  released: readonly MessageId[] = [],
  before: MessageId = MessageId.latest,
): boolean {
  if ([...early.values()].includes(nextChunkId)) return true;
  return released.some((id) => last.isBefore(id) && id.isBefore(before) && !early.has(id.toString()));
}
