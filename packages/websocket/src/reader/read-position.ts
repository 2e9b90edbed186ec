import { isAfter, type Position, readPosition } from "../message-id/message-id-text.ts";

interface Read {
  readonly messageId: string;
  readonly position: Position;
}

/**
 * Tracks where a reader resumes after a reconnect.
 *
 * On a partitioned topic, the service can only start at `earliest` or `latest`. An `earliest` reader restarts and skips
 * what it has read. A `latest` reader cannot resume once it has read a message.
 */
export class ReadPosition {
  readonly #start: string;
  /** Last message read, by partition (-1 if not partitioned). */
  readonly #read: Map<number, Read> = new Map();

  /** @param start `earliest`, `latest` or a base64 id */
  constructor(start: string) {
    this.#start = start;
  }

  get isAtStart(): boolean {
    return this.#read.size === 0;
  }

  reached(messageId: string): void {
    const position = readPosition(messageId);
    this.#read.set(position.partition, { messageId, position });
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
