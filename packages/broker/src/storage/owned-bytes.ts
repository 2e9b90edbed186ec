import type { NewEntry } from "./storage.ts";

/** Retaining a backing buffer this small is cheaper than copying. */
export const SMALL_BACKING_BYTES: number = 16 * 1024;

/** Whether the backing buffer is small, or at most twice the size of the view. */
export function isOwned(bytes: Buffer): boolean {
  const backing = bytes.buffer.byteLength;
  return backing <= SMALL_BACKING_BYTES || bytes.length * 2 >= backing;
}

/** Copies the bytes if retaining them would keep a much larger buffer alive. */
export function ownedBytes(bytes: Buffer): Buffer {
  return isOwned(bytes) ? bytes : unpooledCopy(bytes);
}

/** A copy from `Buffer.from()` would keep Node's whole pool alive, which is 64 KB on Node 24. */
export function unpooledCopy(bytes: Uint8Array): Buffer {
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return copy;
}

/** Returns an entry that is safe to retain, copying only if necessary. */
export function ownedEntry(entry: NewEntry, own: (bytes: Buffer) => Buffer = ownedBytes): NewEntry {
  const bytes = own(entry.bytes);
  const brokerEntryMetadata = entry.brokerEntryMetadata && own(entry.brokerEntryMetadata);
  return bytes === entry.bytes && brokerEntryMetadata === entry.brokerEntryMetadata
    ? entry
    : { bytes, brokerEntryMetadata };
}

/** The size that counts toward ledger and topic totals. */
export function sizeOfEntry(entry: NewEntry): number {
  return entry.bytes.length + (entry.brokerEntryMetadata?.length ?? 0);
}
