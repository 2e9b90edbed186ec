import { isAfter, type Position, readPosition } from "../message-id/message-id-text.ts";

interface Read {
  readonly messageId: string;
  readonly position: Position;
}

/** Keeps the URL, with a token, within the usual limit of 8 KiB. */
const MAX_LIST_LENGTH = 4000;

/**
 * Tracks where a reader resumes after a reconnect.
 *
 * On a partitioned topic, Apache Pulsar's service can only start at `earliest` or `latest`. An `earliest` reader restarts
 * and skips what it has read. A `latest` reader cannot resume once it has read a message.
 */
export class ReadPosition {
  #start: string;
  /** Last message read, by partition (-1 if not partitioned). */
  readonly #read: Map<number, Read> = new Map();
  /** The partitions that have had no message since the last disconnect. */
  #resumed: Set<number> = new Set();

  /** @param start `earliest`, `latest` or a base64 id */
  constructor(start: string) {
    this.#start = start;
  }

  get isAtStart(): boolean {
    return this.#read.size === 0;
  }

  /** Whether the next session would start at the end, wherever that is by then. */
  get isUnknown(): boolean {
    return this.isAtStart && this.#start === "latest";
  }

  /** The last id read in each partition, from which a gateway resumes. */
  get lastIds(): string {
    return Array.from(this.#read.values(), ({ messageId }) => messageId).join();
  }

  /** The query parameters with as many of {@link lastIds} as fit. A gateway asks for the rest. */
  get query(): string {
    const list = encodeURIComponent(this.lastIds);
    if (list.length <= MAX_LIST_LENGTH) return list && `&startAfter=${list}`;
    return `&startAfter=${list.slice(0, list.lastIndexOf("%2C", MAX_LIST_LENGTH))}&morePositions=true`;
  }

  /** Replaces every position with a gateway's. A partition without an id starts at its first message. */
  pin(messageIds: readonly string[]): void {
    this.#read.clear();
    for (const messageId of messageIds) this.reached(messageId);
    this.#start = "earliest";
  }

  reached(messageId: string): void {
    const position = readPosition(messageId);
    this.#read.set(position.partition, { messageId, position });
  }

  onDisconnected(): void {
    this.#resumed = new Set(this.#read.keys());
  }

  /** Whether this is a partition's first message since a disconnect, and in a later ledger. Brokers delete whole ledgers. */
  resumesInLaterLedger(messageId: string): boolean {
    if (this.#resumed.size === 0) return false;
    const { partition, order } = readPosition(messageId);
    return this.#resumed.delete(partition) && order[0] > (this.#read.get(partition)?.position.order[0] ?? 0n);
  }

  /** Whether the message was already read. @throws InvalidMessageError for an invalid id */
  hasPassed(messageId: string): boolean {
    const position = readPosition(messageId);
    const last = this.#read.get(position.partition);
    return last !== undefined && !isAfter(position, last.position);
  }

  /** Returns the next session's start position, or undefined if the reader cannot resume. */
  next(isPartition: boolean): string | undefined {
    const [last] = this.#read.values();
    if (last === undefined) return this.#start;
    if (last.position.partition < 0 || isPartition) return last.messageId;
    return this.#start === "earliest" ? this.#start : undefined;
  }
}
