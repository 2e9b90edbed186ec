import { expect, it } from "vitest";
import { PendingAcks } from "../../src/transaction/pending-acks.ts";
import { Random } from "../fixtures/random.ts";

const TXNS = 4;
const ENTRIES = 3;

/** A reference model that tracks the owning transaction of each message. */
class NaivePendingAcks {
  readonly holders = new Map<number, Map<number, number>>();

  acknowledge(txn: number, entry: number, indexes: readonly number[]): boolean {
    const held = this.holders.get(entry) ?? new Map<number, number>();
    if (indexes.some((index) => held.has(index))) return false;
    for (const index of indexes) held.set(index, txn);
    this.holders.set(entry, held);
    return true;
  }

  end(txn: number): Map<number, number[]> {
    const released = new Map<number, number[]>();
    for (const [entry, held] of this.holders) {
      const indexes = [...held].filter(([, holder]) => holder === txn).map(([index]) => index);
      for (const index of indexes) held.delete(index);
      if (indexes.length > 0)
        released.set(
          entry,
          indexes.sort((a, b) => a - b),
        );
    }
    return released;
  }
}

const byEntry = ([a]: [number, number[]], [b]: [number, number[]]): number => a - b;

const acknowledged = (words: readonly (number | bigint)[], size: number): number[] =>
  Array.from({ length: size }, (_, i) => i).filter(
    (i) => ((BigInt.asUintN(64, BigInt(words[i >> 6] ?? 0)) >> BigInt(i & 63)) & 1n) === 0n,
  );

function wordsLeaving(size: number, indexes: readonly number[]): bigint[] {
  const words = Array.from({ length: Math.ceil(size / 64) }, () => 0n);
  for (let i = 0; i < size; i++) {
    if (!indexes.includes(i)) words[i >> 6] = (words[i >> 6] ?? 0n) | (1n << BigInt(i & 63));
  }
  while (words.length > 1 && words.at(-1) === 0n) words.pop();
  return words.map((word) => BigInt.asIntN(64, word));
}

it("matches a per-message model", () => {
  for (let seed = 1; seed <= 150; seed++) {
    const random = new Random(seed);
    const sizes = Array.from({ length: ENTRIES }, () => [1, 3, 64, 65, 130][random.below(5)] ?? 1);
    const acks = new PendingAcks();
    const naive = new NaivePendingAcks();
    for (let step = 0; step < 60; step++) {
      const txn = random.below(TXNS);
      const id = { mostBits: 0, leastBits: txn };
      if (random.below(8) === 0) {
        const released = acks.end(id);
        const seen = new Map(
          released?.individual.map(({ position, ackSet }) => [
            position.entryId,
            acknowledged(ackSet, sizes[position.entryId] ?? 0),
          ]),
        );
        expect(new Map([...seen].sort(byEntry)), `seed ${seed} step ${step}`).toEqual(
          new Map([...naive.end(txn)].sort(byEntry)),
        );
        continue;
      }
      const entryId = random.below(ENTRIES);
      const size = sizes[entryId] ?? 1;
      const all = Array.from({ length: size }, (_, i) => i);
      const isWhole = random.below(6) === 0;
      const some = new Set(Array.from({ length: 1 + random.below(4) }, () => random.below(size)));
      const indexes = isWhole ? all : all.filter((i) => some.has(i));
      const position = { ledgerId: 0, entryId };
      const words = isWhole ? [] : wordsLeaving(size, indexes);
      let isAccepted = true;
      try {
        acks.individual(id, position, words, size);
      } catch {
        isAccepted = false;
      }
      expect(isAccepted, `seed ${seed} step ${step}`).toBe(naive.acknowledge(txn, entryId, indexes));
      const held = naive.holders.get(entryId)?.size ?? 0;
      expect(acks.isPending(position)).toBe(held === size);
      expect(size - acknowledged(acks.pendingAckSet(position) ?? [-1n, -1n, -1n], size).length).toBe(size - held);
    }
  }
});
