import { type Checkpoint, type Message, MessageId } from "@pulsewire/client";
import { entryAfter, isBeyond, wouldJump } from "@pulsewire/client/internal";
import { isPersistent } from "../broker/topic-name.ts";
import { HttpProblem } from "../http/http-problem.ts";
import type { PartitionKeys } from "./partition-keys.ts";

/**
 * A position in one partition: after a message, before the first message, or at a publish time.
 *
 * A floor is the entry up to which the partition had nothing to read. It shows whether later entries have been deleted.
 * The stream does not start there, because a partition also looks empty while its first transaction is open.
 */
type Position =
  | { readonly kind: "after"; readonly ledger: bigint; readonly entry: bigint; readonly batchIndex: number }
  | { readonly kind: "earliest"; readonly floor?: MessageId }
  | { readonly kind: "time"; readonly publishTime: number };

/** Keeps `Last-Event-ID` within common header size limits. */
const MAX_PARTITIONS = 200;
/** One more than older servers accept, so that they report a gap for an id that has been cut to this length. */
const MAX_PARTS = MAX_PARTITIONS + 1;
const PART = /^(?:([\da-f]{10})~)?(\d{1,9})\.(?:(e)|t(\d{1,15})|(\d{1,19})\.(\d{1,19})\.(-1|\d{1,9}))$/;
const EARLIEST: Position = { kind: "earliest" };

/**
 * A stream's position in every partition. Its string form is the event id, so a client can resume from any event
 * without gaps or duplicates.
 *
 * `A.12.5.-1_B.e_C.t1700000000000` means after entry 5 of ledger 12 in partition A, earliest in B and a timestamp in C,
 * where the letters stand for {@link PartitionKeys}. Non-persistent partitions stay at earliest, because all their
 * messages have the same id.
 *
 * `b.12.6.0` means earliest in B, with a floor before entry 6. `b` has another hash than B, so older servers ignore the
 * part. They start such a partition at earliest too, provided that another part names its topic.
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
    // Reversed, so that a floor replaces the part that follows it for older servers.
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
    const id = this.idIn(partition);
    if (floor.ledgerId < 0n || (id !== undefined && !wouldJump(id, entryAfter(floor)))) return;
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
      const batchIndex = other.batchIndex < 0 ? Number.POSITIVE_INFINITY : other.batchIndex;
      return own?.kind === "after" && !isAfter({ ledgerId: other.ledger, entryId: other.entry, batchIndex }, own);
    });
  }

  toString(): string {
    const parts: string[] = [];
    const forOlderServers = new Map<string, string | undefined>();
    for (const [key, position] of this.#positions) {
      const hash = key.slice(0, key.indexOf("~"));
      const floor = position.kind === "earliest" ? position.floor : undefined;
      if (floor === undefined) parts.push(`${key}.${formatPosition(position)}`);
      else parts.push(`${floorHashOf(key)}.${floor.ledgerId}.${floor.entryId + 1n}.0`);
      if (floor === undefined || !forOlderServers.has(hash)) forOlderServers.set(hash, floor && `${key}.e`);
    }
    for (const part of forOlderServers.values()) if (part !== undefined && parts.length < MAX_PARTS) parts.push(part);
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

function idOf({ ledger: ledgerId, entry: entryId, batchIndex }: Extract<Position, { kind: "after" }>): MessageId {
  return MessageId.of({ ledgerId, entryId, batchIndex });
}

function positionAfter({ ledgerId, entryId, batchIndex, batchSize }: MessageId): Position {
  if (entryId < 0n) return EARLIEST;
  return {
    kind: "after",
    ledger: ledgerId,
    entry: entryId,
    batchIndex: batchIndex + 1 === batchSize ? -1 : batchIndex,
  };
}

/** Inverts the first digit of a hash or key. Doing so twice restores it. */
function floorHashOf(text: string): string {
  return (15 - Number.parseInt(text.charAt(0), 16)).toString(16) + text.slice(1);
}

function toFloor(next: Position): Position {
  if (next.kind !== "after") return EARLIEST;
  return { kind: "earliest", floor: MessageId.of({ ledgerId: next.ledger, entryId: next.entry - 1n }) };
}

/** A higher floor does not count, because it cannot filter out the messages that the stream had before it. */
function hasReachedFloor(own: Position | undefined, floor: MessageId | undefined): boolean {
  if (floor === undefined) return true;
  if (own?.kind === "after") return !isBeyond(floor, idOf(own));
  return own?.kind === "earliest" && own.floor?.ledgerId === floor.ledgerId && own.floor.entryId === floor.entryId;
}

/** A position without a batch index is past the whole batch. */
function isAfter(
  id: Pick<MessageId, "ledgerId" | "entryId" | "batchIndex">,
  position: Extract<Position, { kind: "after" }>,
): boolean {
  if (id.ledgerId !== position.ledger) return id.ledgerId > position.ledger;
  if (id.entryId !== position.entry) return id.entryId > position.entry;
  return position.batchIndex >= 0 && id.batchIndex > position.batchIndex;
}

function formatPosition(position: Position): string {
  switch (position.kind) {
    case "earliest":
      return "e";
    case "time":
      return `t${position.publishTime}`;
    case "after":
      return `${position.ledger}.${position.entry}.${position.batchIndex}`;
  }
}

function readPosition([earliest, time, ledger = "0", entry = "0", batchIndex]: readonly (string | undefined)[]):
  | Position
  | undefined {
  if (earliest !== undefined) return EARLIEST;
  if (time !== undefined) return { kind: "time", publishTime: Number(time) };
  if (BigInt(ledger) >= 2n ** 63n || BigInt(entry) >= 2n ** 63n) return undefined;
  return { kind: "after", ledger: BigInt(ledger), entry: BigInt(entry), batchIndex: Number(batchIndex) };
}
