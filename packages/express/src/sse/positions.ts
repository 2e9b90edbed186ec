import { type Message, MessageId } from "@pulsewire/client";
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
 * `0.12.5.-1_1.e_2.t1700000000000` means after entry 5 of ledger 12 in partition 0, earliest in partition 1 and a
 * timestamp in partition 2. With several topics, each part starts with a topic hash: see {@link PartitionKeys}.
 */
export class Positions {
  readonly #keys: PartitionKeys;
  readonly #positions: Map<string, Position>;

  private constructor(keys: PartitionKeys, positions: Iterable<readonly [string, Position]>) {
    this.#keys = keys;
    this.#positions = new Map(positions);
  }

  static none(keys: PartitionKeys): Positions {
    return new Positions(keys, []);
  }

  /** Ignores positions in other topics. @throws HttpProblem 400 for an invalid event id */
  static parse(text: string, keys: PartitionKeys): Positions {
    const parts = text.split("_", MAX_PARTITIONS + 1).map((part) => PART.exec(part));
    if (parts.length > MAX_PARTITIONS || parts.includes(null)) {
      throw new HttpProblem(400, "INVALID_EVENT_ID", "Invalid event id.");
    }
    const positions = parts.flatMap((part) => {
      const [, hash, partition, ...position] = part ?? [];
      const key = keys.read(hash, Number(partition));
      return key === undefined ? [] : [[key, readPosition(position)] as const];
    });
    return new Positions(keys, positions);
  }

  /** @throws HttpProblem 501 if an event id cannot hold this many more partitions */
  checkCapacity(partitions: number): void {
    if (this.#positions.size + partitions <= MAX_PARTITIONS) return;
    throw new HttpProblem(501, "TOO_MANY_PARTITIONS", `A stream is limited to ${MAX_PARTITIONS} partitions.`);
  }

  /** Whether any partition of the topic has a position. */
  has(topic: string): boolean {
    return [...this.#positions.keys()].some((key) => this.#keys.belongsTo(key, topic));
  }

  goToEarliest(partitions: readonly string[]): void {
    for (const partition of partitions) this.#positions.set(this.#keys.of(partition), EARLIEST);
  }

  /** Moves to the first message published at or after `publishTime` (epoch milliseconds). */
  goToTime(publishTime: number, partitions: readonly string[]): void {
    for (const partition of partitions) this.#positions.set(this.#keys.of(partition), { kind: "time", publishTime });
  }

  /** Moves past the ids returned by `getLastMessageIds`, each of which carries its topic. */
  goAfter(lastIds: readonly MessageId[]): void {
    for (const id of lastIds) this.#positions.set(this.#keys.of(id.topic ?? ""), positionAfter(id));
  }

  /** Whether the reader must seek by timestamp. */
  get hasTimes(): boolean {
    return [...this.#positions.values()].some(({ kind }) => kind === "time");
  }

  /** Returns the inclusive start id for a partition. See {@link advance}. */
  startOf(partition: string): MessageId | "earliest" {
    const position = this.#positions.get(this.#keys.of(partition)) ?? EARLIEST;
    if (position.kind !== "after") return "earliest";
    const { ledger: ledgerId, entry: entryId, batchIndex } = position;
    return MessageId.of({ ledgerId, entryId, batchIndex });
  }

  /** Returns the timestamp to seek to, if any. */
  timeOf(partition: string): { readonly timestamp: number } | undefined {
    const position = this.#positions.get(this.#keys.of(partition));
    return position?.kind === "time" ? { timestamp: position.publishTime } : undefined;
  }

  /** Moves past a message. Returns false if the stream was already past it. */
  advance({ topic, messageId }: Pick<Message<unknown>, "topic" | "messageId">): boolean {
    const key = this.#keys.of(topic);
    const position = this.#positions.get(key);
    if (position?.kind === "after" && !isAfter(messageId, position)) return false;
    this.#positions.set(key, positionAfter(messageId));
    return true;
  }

  toString(): string {
    return Array.from(this.#positions, ([key, position]) => `${key}.${formatPosition(position)}`).join("_");
  }
}

function positionAfter({ ledgerId, entryId, batchIndex }: MessageId): Position {
  return entryId < 0n ? EARLIEST : { kind: "after", ledger: ledgerId, entry: entryId, batchIndex };
}

/** A position without a batch index is past the whole batch. */
function isAfter(id: MessageId, position: Extract<Position, { kind: "after" }>): boolean {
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

function readPosition([earliest, time, ledger = "0", entry = "0", batchIndex]: readonly (
  | string
  | undefined
)[]): Position {
  if (earliest !== undefined) return EARLIEST;
  if (time !== undefined) return { kind: "time", publishTime: Number(time) };
  return { kind: "after", ledger: BigInt(ledger), entry: BigInt(entry), batchIndex: Number(batchIndex) };
}
