import { fromBase64, toBase64 } from "@pulsewire/protocol/internal";
import { InvalidMessageError } from "../errors.ts";

/** A base64 id from a message or receipt, or a MessageId from `@pulsewire/protocol` or `@pulsewire/client`. */
export type MessageIdLike = string | { toBase64(): string };

/** Returns the base64 id, or undefined if the value is not an id. */
export function toMessageIdText(value: unknown): string | undefined {
  const text =
    typeof value === "object" && value !== null && "toBase64" in value && typeof value.toBase64 === "function"
      ? (value.toBase64() as unknown)
      : value;
  return typeof text === "string" && text !== "" && fromBase64(text) !== undefined ? text : undefined;
}

/** A message's position. The batch index and partition are -1 if absent. */
export interface Position {
  readonly order: readonly [ledger: bigint, entry: bigint, batchIndex: bigint];
  readonly partition: number;
}

/**
 * Reads the leading varint fields of a MessageIdData: ledger, entry, partition and batch index. Later fields do not
 * affect the position.
 *
 * @throws InvalidMessageError
 */
export function readPosition(text: string): Position {
  const bytes = fromBase64(text) ?? [];
  const fields: bigint[] = [];
  let number = 0n;
  let shift = 0n;
  let field: number | undefined;
  for (const byte of bytes) {
    number |= BigInt(byte & 127) << shift;
    shift += 7n;
    if (byte > 127) continue;
    if (field !== undefined) fields[field] = BigInt.asIntN(64, number);
    else if (number % 8n !== 0n) break;
    field = field === undefined ? Number(number >> 3n) : undefined;
    number = shift = 0n;
  }
  const [, ledger, entry, partition = -1n, batchIndex = -1n] = fields;
  if (ledger === undefined || entry === undefined)
    throw new InvalidMessageError(`invalid message id ${JSON.stringify(text)}`);
  return { order: [ledger, entry, batchIndex], partition: Number(partition) };
}

/** Returns the id of one message of a batch, given the id of the whole entry. */
export function withBatchIndex(text: string, batchIndex: number, batchSize: number): string {
  const { order, partition } = readPosition(text);
  // Fields 1 to 6 of MessageIdData; an optional one is omitted when it is -1.
  const fields = [order[0], order[1], partition, batchIndex, -1, batchSize];
  const bytes: number[] = [];
  for (const [index, value] of fields.entries()) {
    if (value === -1) continue;
    bytes.push((index + 1) << 3);
    let rest = BigInt.asUintN(64, BigInt(value));
    for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
    bytes.push(Number(rest));
  }
  return toBase64(Uint8Array.from(bytes));
}

/** Whether the id belongs to a partition. Undefined for a deduplicated message, which was not stored. */
export function isInPartition(text: string): boolean | undefined {
  const { order, partition } = readPosition(text);
  return partition < 0 && order[0] < 0n ? undefined : partition >= 0;
}

/** Compares two positions in the same partition. */
export function isAfter({ order }: Position, { order: other }: Position): boolean {
  const differs = order.findIndex((part, index) => part !== other[index]);
  return differs >= 0 && (order[differs] ?? 0n) > (other[differs] ?? 0n);
}
