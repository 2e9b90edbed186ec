/** `mostBits` identifies the coordinator and `leastBits` is a counter. */
export interface TxnId {
  readonly mostBits: number | bigint;
  readonly leastBits: number | bigint;
}

/** Returns `(most,least)`, Pulsar's format. Also usable as a Map key. */
export function formatTxnId({ mostBits, leastBits }: TxnId): string {
  return `(${mostBits},${leastBits})`;
}
