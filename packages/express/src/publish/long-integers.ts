import { findLeaf, mayBeRounded } from "@pulsewire/client/internal";

/**
 * Turns each integer beyond 2^53 into a bigint, as a definition's parser does. `losslessJson()` leaves one a number if
 * that prints the same digits, but `BigInt()` would give it others.
 */
export function withBigints(value: unknown): unknown {
  if (mayBeRounded(value)) return BigInt(`${value}`);
  if (findLeaf(value, mayBeRounded) === undefined) return value;
  if (Array.isArray(value)) return value.map(withBigints);
  return Object.fromEntries(Object.entries(value as object).map(([key, part]) => [key, withBigints(part)]));
}
