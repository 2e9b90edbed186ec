import { expect, it } from "vitest";
import type { Position } from "../../src/position/position.ts";
import { TransactionBuffer } from "../../src/transaction/transaction-buffer.ts";
import type { TxnId } from "../../src/transaction/txn-id.ts";

const txn = (leastBits: number | bigint): TxnId => ({ mostBits: 0, leastBits });
const at = (entryId: number, ledgerId = 1): Position => ({ ledgerId, entryId });

it("holds readers back at the first entry of the oldest open transaction", () => {
  const buffer = new TransactionBuffer();
  expect(buffer.firstOpenPosition).toBeUndefined();
  buffer.onAppended(txn(1), at(3));
  buffer.onAppended(txn(2), at(4));
  buffer.onAppended(txn(1), at(5));
  expect(buffer.firstOpenPosition).toEqual(at(3));
  buffer.onEnded(txn(1), "commit");
  expect(buffer.firstOpenPosition).toEqual(at(4));
  buffer.onAppended(txn(3), at(7));
  buffer.onEnded(txn(3), "abort");
  expect(buffer.firstOpenPosition).toEqual(at(4));
  buffer.onEnded(txn(2), "abort");
  expect(buffer.firstOpenPosition).toBeUndefined();
});

it("tracks open and aborted transactions, but not committed ones", () => {
  const buffer = new TransactionBuffer();
  buffer.onAppended(txn(1), at(0));
  buffer.onAppended(txn(2), at(1));
  expect([buffer.isOpen(txn(1)), buffer.isAborted(txn(1))]).toEqual([true, false]);
  buffer.onEnded(txn(1), "abort");
  buffer.onEnded(txn(2), "commit");
  expect([buffer.isOpen(txn(1)), buffer.isAborted(txn(1))]).toEqual([false, true]);
  expect([buffer.isOpen(txn(2)), buffer.isAborted(txn(2))]).toEqual([false, false]);
});

it("accepts number and bigint ids", () => {
  const buffer = new TransactionBuffer();
  buffer.onAppended(txn(7n), at(0));
  expect(buffer.isOpen(txn(7))).toBe(true);
});

it("treats entries after an abort marker as aborted", () => {
  const buffer = new TransactionBuffer();
  buffer.onAppended(txn(1), at(0));
  buffer.onEnded(txn(1), "abort");
  buffer.onAppended(txn(1), at(2));
  expect(buffer.isAborted(txn(1))).toBe(true);
  expect(buffer.firstOpenPosition).toBeUndefined();
});

it("forgets an aborted transaction only after its last entry is trimmed", () => {
  const buffer = new TransactionBuffer();
  buffer.onAppended(txn(1), at(0));
  buffer.onAppended(txn(1), at(4));
  buffer.onEnded(txn(1), "abort");
  buffer.onTrimmed(at(4));
  expect(buffer.isAborted(txn(1))).toBe(true);
  buffer.onTrimmed(at(0, 2));
  expect(buffer.isAborted(txn(1))).toBe(false);
});

it("ignores the end of an unknown transaction", () => {
  const buffer = new TransactionBuffer();
  buffer.onEnded(txn(9), "abort");
  expect(buffer.isAborted(txn(9))).toBe(false);
});
