import { MessageId } from "@pulsewire/client";

/**
 * A position in one partition: after a message, before the first message, or at a publish time.
 *
 * A floor is the entry up to which the partition had nothing to read. It shows whether later entries have been deleted.
 * The stream does not start there, because a partition also looks empty while its first transaction is open.
 */
export type Position =
  | { readonly kind: "after"; readonly ledger: bigint; readonly entry: bigint; readonly batchIndex: number }
  | { readonly kind: "earliest"; readonly floor?: MessageId }
  | { readonly kind: "time"; readonly publishTime: number };

export const EARLIEST: Position = { kind: "earliest" };

export function idOf({
  ledger: ledgerId,
  entry: entryId,
  batchIndex,
}: Extract<Position, { kind: "after" }>): MessageId {
  return MessageId.of({ ledgerId, entryId, batchIndex });
}

export function positionAfter({ ledgerId, entryId, batchIndex, batchSize }: MessageId): Position {
  if (entryId < 0n) return EARLIEST;
  return {
    kind: "after",
    ledger: ledgerId,
    entry: entryId,
    batchIndex: batchIndex + 1 === batchSize ? -1 : batchIndex,
  };
}

export function toFloor(next: Position): Position {
  if (next.kind !== "after") return EARLIEST;
  return { kind: "earliest", floor: MessageId.of({ ledgerId: next.ledger, entryId: next.entry - 1n }) };
}

/** A higher floor does not count, because it cannot filter out the messages that the stream had before it. */
export function hasReachedFloor(own: Position | undefined, floor: MessageId | undefined): boolean {
  if (floor === undefined) return true;
  if (own?.kind === "after") return !isLater({ kind: "earliest", floor }, own);
  return own?.kind === "earliest" && own.floor?.ledgerId === floor.ledgerId && own.floor.entryId === floor.entryId;
}

/** A position without a batch index is past the whole batch. */
export function isAfter(
  id: Pick<MessageId, "ledgerId" | "entryId" | "batchIndex">,
  position: Extract<Position, { kind: "after" }>,
): boolean {
  if (id.ledgerId !== position.ledger) return id.ledgerId > position.ledger;
  if (id.entryId !== position.entry) return id.entryId > position.entry;
  return position.batchIndex >= 0 && id.batchIndex > position.batchIndex;
}

export function formatPosition(position: Position): string {
  switch (position.kind) {
    case "earliest":
      return "e";
    case "time":
      return `t${position.publishTime}`;
    case "after":
      return `${position.ledger}.${position.entry}.${position.batchIndex}`;
  }
}

export function readPosition([earliest, time, ledger = "0", entry = "0", batchIndex]: readonly (string | undefined)[]):
  | Position
  | undefined {
  if (earliest !== undefined) return EARLIEST;
  if (time !== undefined) return { kind: "time", publishTime: Number(time) };
  if (BigInt(ledger) >= 2n ** 63n || BigInt(entry) >= 2n ** 63n) return undefined;
  return { kind: "after", ledger: BigInt(ledger), entry: BigInt(entry), batchIndex: Number(batchIndex) };
}

/** Compares a floor like a message. A position with neither comes before all others. */
export function isLater(one: Position | undefined, other: Position | undefined): boolean {
  const [first, second] = [asAfter(one), asAfter(other)];
  if (first === undefined || second === undefined) return first !== undefined;
  const batchIndex = first.batchIndex < 0 ? Number.POSITIVE_INFINITY : first.batchIndex;
  return isAfter({ ledgerId: first.ledger, entryId: first.entry, batchIndex }, second);
}

/** Returns a position from which a reader gets all that follows either, and notices a deletion after either. */
export function earlierOf(one: Position, other: Position): Position {
  const earlier = isLater(one, other) ? other : one;
  if (earlier.kind !== "after" || one.kind === other.kind) return earlier;
  const entryId = earlier.batchIndex < 0 ? earlier.entry : earlier.entry - 1n;
  return { kind: "earliest", floor: MessageId.of({ ledgerId: earlier.ledger, entryId }) };
}

export function hasId(position: Position): boolean {
  return asAfter(position) !== undefined;
}

function asAfter(position: Position | undefined): Extract<Position, { kind: "after" }> | undefined {
  if (position?.kind === "after") return position;
  const floor = position?.kind === "earliest" ? position.floor : undefined;
  return floor && { kind: "after", ledger: floor.ledgerId, entry: floor.entryId, batchIndex: -1 };
}
