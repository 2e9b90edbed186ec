import { describe, expect, it } from "vitest";
import { PendingQueue } from "../../src/producer/pending-queue.ts";
import type { SendOp } from "../../src/producer/send-op.ts";

function op(sequenceId: number, startedAtMs = 0): SendOp<number> {
  return {
    frame: new Uint8Array(),
    sequenceId,
    highestSequenceId: sequenceId,
    startedAtMs,
    memoryBytes: 0,
    resolves: [],
    rejects: [],
    isBatch: false,
    chunked: undefined,
    memory: undefined,
    writes: 0,
    writtenUpTo: 0,
    serial: 0,
  };
}

function queueOf(...ids: number[]): PendingQueue<number> {
  const queue = new PendingQueue<number>();
  for (const id of ids) queue.push(op(id, id));
  return queue;
}

function writeAll(queue: PendingQueue<number>): number[] {
  const written: number[] = [];
  for (let next = queue.nextUnwritten(); next !== undefined; next = queue.nextUnwritten()) {
    written.push(Number(next.sequenceId));
    queue.markWritten();
  }
  return written;
}

describe("PendingQueue", () => {
  it("yields each entry for writing once, and again after a rewind", () => {
    const queue = queueOf(1, 2, 3);
    expect(writeAll(queue)).toEqual([1, 2, 3]);
    expect(writeAll(queue)).toEqual([]);
    queue.rewind();
    expect(writeAll(queue)).toEqual([1, 2, 3]);
  });

  it("matches receipts with the oldest entry", () => {
    const queue = queueOf(1, 2, 3);
    writeAll(queue);
    expect(queue.takeReceipted(0).kind).toBe("stale");
    expect(queue.takeReceipted(2).kind).toBe("ahead");
    expect(queue.takeReceipted(1)).toMatchObject({ kind: "settled", op: { sequenceId: 1 } });
    expect(queue.takeReceipted(1).kind).toBe("stale");
    expect(queue.length).toBe(2);
  });

  it("compares sequence ids beyond 2^53 exactly", () => {
    const queue = new PendingQueue<number>();
    queue.push({ ...op(0), sequenceId: 2n ** 53n + 1n });
    writeAll(queue);
    expect(queue.takeReceipted(2n ** 53n).kind).toBe("stale");
    expect(queue.takeReceipted(2n ** 53n + 2n).kind).toBe("ahead");
    expect(queue.takeReceipted(2n ** 53n + 1n).kind).toBe("settled");
  });

  it("ignores a receipt for an unwritten entry", () => {
    const queue = queueOf(1);
    expect(queue.takeReceipted(1).kind).toBe("stale");
    expect(queue.length).toBe(1);
  });

  it("keeps its write cursor when entries on either side are removed", () => {
    const queue = queueOf(1, 2, 3, 4, 5);
    queue.markWritten();
    queue.markWritten();
    expect(queue.takeUnwrittenIf((entry) => entry.sequenceId === 4)).toHaveLength(1);
    expect(queue.takeWritten(2)).toMatchObject({ sequenceId: 2 });
    expect(queue.takeWritten(3)).toBeUndefined();
    expect(queue.takeExpired(1)).toMatchObject({ sequenceId: 1 });
    expect(queue.takeExpired(2)).toBeUndefined();
    expect(writeAll(queue)).toEqual([3, 5]);
  });

  it("calls whenSettled() back once all earlier entries are removed", () => {
    const queue = queueOf(1, 2);
    let settled = 0;
    queue.whenSettled(() => {
      settled += 1;
    });
    queue.push(op(3));
    writeAll(queue);
    queue.takeWritten(2);
    queue.notifySettled();
    expect(settled).toBe(0);
    queue.takeReceipted(1);
    queue.notifySettled();
    expect(settled).toBe(1);
    queue.takeAll();
    queue.notifySettled();
    expect(settled).toBe(1);
  });
});
