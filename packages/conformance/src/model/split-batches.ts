import type { Int64, MessageIdData } from "@pulsewire/protocol";
import { entryOf } from "./wire.ts";

/** One instance's part of a batch, with a bit for each message. */
interface Part {
  readonly received: bigint;
  unacknowledged: bigint;
}

/**
 * Finds batches that several instances have acknowledged between them, although none finished all that it received. With
 * transactions but no batch index acknowledgement, the broker keeps those until an unload (docs/reference/delivery.md).
 */
export class SplitBatches {
  readonly #parts = new Map<string, Map<object | Int64, Part>>();

  delivered(instance: object | Int64, id: MessageIdData, ackSet: readonly Int64[] = []): void {
    const parts = this.#parts.get(entryOf(id)) ?? new Map<object | Int64, Part>();
    const received = ackSet.length === 0 ? -1n : toBits(ackSet);
    parts.set(instance, { received, unacknowledged: parts.get(instance)?.unacknowledged ?? -1n });
    this.#parts.set(entryOf(id), parts);
  }

  acknowledged(instance: object | Int64, id: MessageIdData): void {
    const part = this.#parts.get(entryOf(id))?.get(instance);
    if (part !== undefined) part.unacknowledged &= toBits(id.ackSet ?? []);
  }

  /** Returns the entries of such batches, and forgets them. */
  take(): string[] {
    const entries = [...this.#parts].filter(([, parts]) => isSplit([...parts.values()])).map(([entry]) => entry);
    for (const entry of entries) this.#parts.delete(entry);
    return entries;
  }
}

function isSplit(parts: readonly Part[]): boolean {
  const left = parts.reduce((bits, { unacknowledged }) => bits & unacknowledged, -1n);
  return left === 0n && parts.every(({ received, unacknowledged }) => (received & unacknowledged) !== 0n);
}

function toBits(words: readonly Int64[]): bigint {
  return words.reduceRight<bigint>((bits, word) => (bits << 64n) | BigInt.asUintN(64, BigInt(word)), 0n);
}
