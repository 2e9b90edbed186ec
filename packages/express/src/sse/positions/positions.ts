import { type Checkpoint, type Message, MessageId } from "@pulsewire/client";
import { entryAfter, isBeyond, wouldJump } from "@pulsewire/client/internal";
import { isPersistent } from "../../broker/topic-name.ts";
import { HttpProblem } from "../../http/http-problem.ts";
import type { PartitionKeys } from "./partition-keys.ts";
import {
  EARLIEST,
  earlierOf,
  formatPosition,
  hasId,
  hasReachedFloor,
  idOf,
  isAfter,
  isLater,
  type Position,
  positionAfter,
  readPosition,
  toFloor,
} from "./position.ts";

/** Keeps `Last-Event-ID` within common header size limits. */
const MAX_PARTITIONS = 200;
/** An id of version 0.2.0 can have one more part. */
const MAX_PARTS = MAX_PARTITIONS + 1;
const PART = /^(?:([\da-f]{10})~)?(\d{1,9})\.(?:(e)|t(\d{1,15})|(\d{1,19})\.(\d{1,19})\.(-1|\d{1,9}))$/;

/**
 * A stream's position in every partition. Its string form is the event id, so a client can resume from any event
 * without gaps or duplicates.
 *
 * `A.12.5.-1_B.e_C.t1700000000000` means after entry 5 of ledger 12 in partition A, earliest in B and a timestamp in C,
 * where the letters stand for {@link PartitionKeys}. Non-persistent partitions stay at earliest, because all their
 * messages have the same id.
 *
 * `b.12.6.0` means earliest in B, with a floor before entry 6. `b` has another hash than B.
 */
export class Positions {
  readonly #keys: PartitionKeys;
  /** Sorted by key, so that equal positions have equal ids. */
  #positions: Map<string, Position>;

  private constructor(keys: PartitionKeys, positions: readonly (readonly [string, Position])[]) {
    this.#keys = keys;
    this.#positions = sortedMap(positions);
  }

  static none(keys: PartitionKeys): Positions {
    return new Positions(keys, []);
  }

  /** Ignores positions in other topics. An id in another format has no positions. */
  static parse(text: string, keys: PartitionKeys): Positions {
    const parts = text.split("_", MAX_PARTS + 1).map((part) => PART.exec(part));
    if (parts.length > MAX_PARTS || parts.includes(null)) return Positions.none(keys);
    // Reversed, so that a floor replaces the part that version 0.2.0 writes after it.
    const positions = parts.toReversed().flatMap((part) => {
      const [, hash, partition, ...fields] = part ?? [];
      const floorTopic = hash && keys.topicWith(floorHashOf(hash));
      const topic = floorTopic ?? keys.topicWith(hash);
      if (topic === undefined) return [];
      const position = isPersistent(topic) ? readPosition(fields) : EARLIEST;
      if (position === undefined) return [];
      return [[keys.of(topic, Number(partition)), floorTopic ? toFloor(position) : position] as const];
    });
    return new Positions(keys, positions);
  }

  /** Whether an event id comes from this package, even if it is damaged or names no topic. */
  static isOwnId(id: string): boolean {
    return /[\da-f]{10}~/.test(id) || id.split("_").every((part) => PART.test(part));
  }

  /** @throws HttpProblem 501 if an event id cannot hold this many partitions */
  static checkCapacity(partitions: number): void {
    if (partitions <= MAX_PARTITIONS) return;
    throw new HttpProblem(501, "TOO_MANY_PARTITIONS", `A stream is limited to ${MAX_PARTITIONS} partitions.`);
  }

  /** Whether any partition of the topic has a position. */
  has(topic: string): boolean {
    return [...this.#positions.keys()].some((key) => this.#keys.belongsTo(key, topic));
  }

  goToEarliest(partitions: readonly string[]): void {
    for (const partition of partitions) this.#set(this.#keys.of(partition), EARLIEST);
  }

  /** Moves to the first message published at or after `publishTime` (epoch milliseconds). */
  goToTime(publishTime: number, partitions: readonly string[]): void {
    for (const partition of partitions) this.#set(this.#keys.of(partition), { kind: "time", publishTime });
  }

  /** Moves past the last id of a partition, which has no entry if the partition is empty. */
  goAfter(partition: string, last: MessageId): void {
    this.#set(this.#keys.of(partition), positionAfter(last));
  }

  /** Records that a partition has nothing to read up to an entry, unless the stream is already there. */
  raiseFloor(partition: string, floor: MessageId): void {
    if (floor.ledgerId < 0n || !this.isBefore(partition, floor)) return;
    this.#set(this.#keys.of(partition), { kind: "earliest", floor });
  }

  /** Returns the last message or the floor of a partition, if it has either. */
  idIn(partition: string): MessageId | undefined {
    const position = this.#positions.get(this.#keys.of(partition));
    if (position?.kind !== "after") return position?.kind === "earliest" ? position.floor : undefined;
    const { ledger: ledgerId, entry: entryId, batchIndex } = position;
    // A position has a batch index only if the batch may continue.
    return MessageId.of({ ledgerId, entryId, batchIndex, batchSize: batchIndex < 0 ? 0 : batchIndex + 2 });
  }

  /** Whether the position in a partition is in a later entry than the partition's last message. */
  isBeyond({ topic = "", ledgerId, entryId }: MessageId): boolean {
    const position = this.#positions.get(this.#keys.of(topic));
    if (position?.kind !== "after") return false;
    return isBeyond(idOf(position), { ledgerId, entryId });
  }

  /** Whether the reader must seek by timestamp. */
  get hasTimes(): boolean {
    return [...this.#positions.values()].some(({ kind }) => kind === "time");
  }

  /** Returns the inclusive start id for a partition. See {@link advance}. */
  startOf(partition: string): MessageId | "earliest" {
    const position = this.#positions.get(this.#keys.of(partition)) ?? EARLIEST;
    return position.kind === "after" ? idOf(position) : "earliest";
  }

  /** Returns the timestamp to seek to, if any. */
  timeOf(partition: string): { readonly timestamp: number } | undefined {
    const position = this.#positions.get(this.#keys.of(partition));
    return position?.kind === "time" ? { timestamp: position.publishTime } : undefined;
  }

  /** Returns the positions of a stream of one scalable topic. */
  toCheckpoint(topic: string): Checkpoint {
    const segments: Record<string, string> = {};
    for (const [key, position] of this.#positions) {
      const id = key.slice(key.indexOf("~") + 1);
      if (position.kind === "time") segments[id] = `time ${position.publishTime}`;
      if (position.kind === "after") segments[id] = `after ${idOf(position).toString()}`;
    }
    return { topic, segments };
  }

  /** Forgets the segments that the broker has deleted, so that event ids do not grow forever. */
  keepOnly(lastIds: readonly MessageId[]): void {
    const kept = new Set(lastIds.map(({ topic = "" }) => this.#keys.of(topic)));
    for (const key of this.#positions.keys()) if (!kept.has(key)) this.#positions.delete(key);
  }

  /** Whether the id is in the entry of its partition's position. */
  isAtEntry({ topic = "", ledgerId, entryId }: MessageId): boolean {
    const position = this.#positions.get(this.#keys.of(topic));
    return position?.kind === "after" && position.ledger === ledgerId && position.entry === entryId;
  }

  /** Moves past a message. Returns false if the stream was already past it. */
  advance({ topic, messageId }: Pick<Message<unknown>, "topic" | "messageId">): boolean {
    if (!isPersistent(topic)) return true;
    const key = this.#keys.of(topic);
    const position = this.#positions.get(key);
    if (position?.kind === "after" && !isAfter(messageId, position)) return false;
    this.#set(key, positionAfter(messageId));
    return true;
  }

  /** Whether the message is later than the entry that directly follows the position in its partition. */
  wouldJumpTo({ topic, messageId }: Pick<Message<unknown>, "topic" | "messageId">): boolean {
    const position = this.#positions.get(this.#keys.of(topic));
    if (position?.kind !== "after") return false;
    return wouldJump(idOf(position), messageId);
  }

  /** Whether the stream is known to be at or past an event in every partition. */
  hasReached(id: string): boolean {
    if (this.hasTimes) return false;
    return [...Positions.parse(id, this.#keys).#positions].every(([key, other]) => {
      const own = this.#positions.get(key);
      if (other.kind !== "after") return other.kind === "earliest" && hasReachedFloor(own, other.floor);
      return own?.kind === "after" && !isLater(other, own);
    });
  }

  /** Whether the stream has had a message that comes after an event. */
  hasReadBeyond(id: string): boolean {
    const others = Positions.parse(id, this.#keys).#positions;
    return [...this.#positions].some(([key, own]) => own.kind === "after" && isLater(own, others.get(key)));
  }

  /** Moves up to an event in each partition that is behind it. Returns whether any partition is ahead of it. */
  raiseTo(id: string): boolean {
    const others = Positions.parse(id, this.#keys).#positions;
    for (const [key, other] of others) if (isLater(other, this.#positions.get(key))) this.#set(key, other);
    return [...this.#positions].some(([key, own]) => isLater(own, others.get(key)));
  }

  /** Whether a partition may have had messages for this stream up to an entry. */
  isBefore(partition: string, entry: Pick<MessageId, "ledgerId" | "entryId">): boolean {
    const id = this.idIn(partition);
    return id === undefined || wouldJump(id, entryAfter(entry));
  }

  /** Lists the partitions whose position has an id. A reader notices deleted messages only in those. */
  get checkedPartitions(): string {
    return [...this.#positions].flatMap(([key, position]) => (hasId(position) ? [key] : [])).join();
  }

  /** Returns the positions from which one reader can serve both streams. */
  earliestWith(other: Positions): Positions {
    const earlier = [...this.#positions].map(
      ([key, own]) => [key, earlierOf(own, other.#positions.get(key) ?? EARLIEST)] as const,
    );
    return new Positions(this.#keys, earlier);
  }

  toString(): string {
    const parts: string[] = [];
    for (const [key, position] of this.#positions) {
      const floor = position.kind === "earliest" ? position.floor : undefined;
      if (floor === undefined) parts.push(`${key}.${formatPosition(position)}`);
      else parts.push(`${floorHashOf(key)}.${floor.ledgerId}.${floor.entryId + 1n}.0`);
    }
    return parts.join("_");
  }

  #set(key: string, position: Position): void {
    if (this.#positions.has(key)) this.#positions.set(key, position);
    else this.#positions = sortedMap([...this.#positions, [key, position]]);
  }
}

function sortedMap(positions: readonly (readonly [string, Position])[]): Map<string, Position> {
  return new Map(positions.toSorted(([one], [other]) => (one < other ? -1 : 1)));
}

/** Inverts the first digit of a hash or key. Doing so twice restores it. */
function floorHashOf(text: string): string {
  return (15 - Number.parseInt(text.charAt(0), 16)).toString(16) + text.slice(1);
}
