import { type Checkpoint, type Message, MessageId } from "@pulsewire/client";
import { isBeyond, wouldJump } from "@pulsewire/client/internal";
import { isPersistent } from "../broker/topic-name.ts";
import { HttpProblem } from "../http/http-problem.ts";
import type { PartitionKeys } from "./partition-keys.ts";

/** A position in one partition: after a message, before the first message, or at a publish time. */
type Position =
  | { readonly kind: "after"; readonly ledger: bigint; readonly entry: bigint; readonly batchIndex: number }
  | { readonly kind: "earliest" }
  | { readonly kind: "time"; readonly publishTime: number };

/** Keeps `Last-Event-ID` within common header size limits. */
const MAX_PARTITIONS = 200;
const PART = /^(?:([\da-f]{10})~)?(\d{1,9})\.(?:(e)|t(\d{1,15})|(\d{1,19})\.(\d{1,19})\.(-1|\d{1,9}))$/;
const EARLIEST: Position = { kind: "earliest" };

/**
 * A stream's position in every partition. Its string form is the event id, so a client can resume from any event
 * without gaps or duplicates.
 *
 * `A.12.5.-1_B.e_C.t1700000000000` means after entry 5 of ledger 12 in partition A, earliest in B and a timestamp in C,
 * where the letters stand for {@link PartitionKeys}. Non-persistent partitions stay at earliest, because all their
 * messages have the same id.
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
    const parts = text.split("_", MAX_PARTITIONS + 1).map((part) => PART.exec(part));
    if (parts.length > MAX_PARTITIONS || parts.includes(null)) return Positions.none(keys);
    const positions = parts.flatMap((part) => {
      const [, hash, partition, ...fields] = part ?? [];
      const topic = keys.topicWith(hash);
      if (topic === undefined) return [];
      const position = isPersistent(topic) ? readPosition(fields) : EARLIEST;
      return position === undefined ? [] : [[keys.of(topic, Number(partition)), position] as const];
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

  /** Moves past the ids returned by `getLastMessageIds`, each of which carries its topic. */
  goAfter(lastIds: readonly MessageId[]): void {
    for (const id of lastIds) this.#set(this.#keys.of(id.topic ?? ""), positionAfter(id));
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
      if (other.kind !== "after") return other.kind === "earliest";
      const batchIndex = other.batchIndex < 0 ? Number.POSITIVE_INFINITY : other.batchIndex;
      return own?.kind === "after" && !isAfter({ ledgerId: other.ledger, entryId: other.entry, batchIndex }, own);
    });
  }

  toString(): string {
    const parts: string[] = [];
    for (const [key, position] of this.#positions) parts.push(`${key}.${formatPosition(position)}`);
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

function positionAfter({ ledgerId, entryId, batchIndex }: MessageId): Position {
  return entryId < 0n ? EARLIEST : { kind: "after", ledger: ledgerId, entry: entryId, batchIndex };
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
