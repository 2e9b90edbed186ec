import { ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import type { Position } from "../../src/position/position.ts";
import { PendingAcks } from "../../src/transaction/pending-acks.ts";
import type { TxnId } from "../../src/transaction/txn-id.ts";

const A: TxnId = { mostBits: 0, leastBits: 1 };
const B: TxnId = { mostBits: 0, leastBits: 2 };
const at = (entryId: number, ledgerId = 3): Position => ({ ledgerId, entryId });
const conflict = expect.objectContaining({ serverError: ServerError.TransactionConflict });

it("rejects an entry that is pending in another transaction", () => {
  const acks = new PendingAcks({ topic: "persistent://public/default/t", subscription: "s" });
  acks.individual(A, at(0), [], 0);
  expect(() => acks.individual(B, at(0), [], 0)).toThrow(conflict);
  expect(() => acks.individual(B, at(0), [], 0)).toThrow(
    "[persistent://public/default/t][s] Transaction:(0,2) try to ack message:3:0 in pending ack status.",
  );
  acks.individual(B, at(1), [], 0);
  expect(acks.end(B)).toEqual({ individual: [{ position: at(1), ackSet: [] }], cumulative: undefined });
});

it("rejects a repeated acknowledgement in the same transaction, as Pulsar does", () => {
  const acks = new PendingAcks();
  acks.individual(A, at(0), [], 0);
  expect(() => acks.individual(A, at(0), [], 0)).toThrow(conflict);
});

it("lets transactions share a batch as long as no index is acknowledged twice", () => {
  const acks = new PendingAcks();
  acks.individual(A, at(0), [0b1110], 4);
  acks.individual(B, at(0), [0b1101], 4);
  expect(() => acks.individual(B, at(0), [0b1010], 4)).toThrow(conflict);
  acks.individual(A, at(0), [0b1011], 4);
  expect(acks.pendingAckSet(at(0))).toEqual([0b1000n]);
  expect(acks.isPending(at(0))).toBe(false);
  acks.individual(B, at(0), [0b0111], 4);
  expect(acks.isPending(at(0))).toBe(true);
  expect(acks.end(A)).toEqual({ individual: [{ position: at(0), ackSet: [0b1010n] }], cumulative: undefined });
  expect(acks.pendingAckSet(at(0))).toEqual([0b0101n]);
  expect(acks.end(B)?.individual).toEqual([{ position: at(0), ackSet: [0b0101n] }]);
  expect(acks.pendingAckSet(at(0))).toBeUndefined();
});

it("rejects an overlap between a whole entry and part of its batch", () => {
  const acks = new PendingAcks();
  acks.individual(A, at(0), [0b10], 2);
  expect(() => acks.individual(B, at(0), [], 0)).toThrow(conflict);
  acks.individual(A, at(1), [], 2);
  expect(() => acks.individual(B, at(1), [0b10], 2)).toThrow(conflict);
});

it("treats omitted ack set words as acknowledged when checking for overlap", () => {
  const acks = new PendingAcks();
  acks.individual(A, at(0), [-1n], 100);
  expect(() => acks.individual(B, at(0), [-2n], 100)).toThrow(conflict);
  acks.individual(B, at(0), [-2n, -1n], 100);
  expect(acks.end(A)?.individual).toEqual([{ position: at(0), ackSet: [(1n << 64n) - 1n] }]);
});

it("returns acknowledgements in position order", () => {
  const acks = new PendingAcks();
  acks.individual(A, at(5, 4), [], 0);
  acks.individual(A, at(10), [], 0);
  acks.individual(A, at(9), [], 0);
  expect(acks.end(A)?.individual.map(({ position }) => position)).toEqual([at(9), at(10), at(5, 4)]);
  expect(acks.end(A)).toBeUndefined();
});

it("accepts advancing cumulative acknowledgements from one transaction at a time", () => {
  const acks = new PendingAcks();
  acks.cumulative(A, at(4), []);
  expect(() => acks.cumulative(B, at(9), [])).toThrow(conflict);
  expect(() => acks.cumulative(A, at(4), [])).toThrow(conflict);
  expect(() => acks.cumulative(A, at(3), [])).toThrow(conflict);
  acks.cumulative(A, at(5), [0b1100]);
  expect(() => acks.cumulative(A, at(5), [0b1110])).toThrow(conflict);
  acks.cumulative(A, at(5), [0b1000]);
  acks.cumulative(A, at(5), []);
  expect(() => acks.cumulative(A, at(5), [0b1000])).toThrow(
    "Transaction:(0,1) try to cumulative batch ack position: 3:5 within range of current currentPosition: 3:5",
  );
  expect(acks.end(A)).toEqual({ individual: [], cumulative: { position: at(5), ackSet: [] } });
  acks.cumulative(B, at(1), [0b10]);
  expect(acks.end(B)?.cumulative).toEqual({ position: at(1), ackSet: [2n] });
});

it("tracks individual and cumulative acknowledgements separately", () => {
  const acks = new PendingAcks();
  acks.individual(A, at(0), [], 0);
  acks.cumulative(B, at(3), []);
  acks.individual(A, at(2), [], 0);
  expect(acks.isPending(at(1))).toBe(false);
  expect(acks.end(B)?.individual).toEqual([]);
  expect(acks.isPending(at(2))).toBe(true);
});
