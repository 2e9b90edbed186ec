import { beforeEach, describe, expect, it } from "vitest";
import { PendingQueue, type SendOp } from "../../src/producer/pending-queue.ts";
import { FakeConnection } from "./fake-connection.ts";

function op(sequenceId: number, startedAtMs = 0): SendOp {
  return {
    frame: Uint8Array.of(sequenceId),
    sequenceId,
    highestSequenceId: sequenceId,
    startedAtMs,
    schema: undefined,
    schemaVersion: undefined,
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

function queueOf(...ids: number[]): PendingQueue {
  const queue = new PendingQueue();
  queue.attach(connection);
  for (const id of ids) queue.push(op(id, id));
  return queue;
}

let connection: FakeConnection;
beforeEach(() => {
  connection = new FakeConnection();
});

/** Returns the ids of the entries that this call wrote. */
function writeAll(queue: PendingQueue): number[] {
  queue.write();
  return connection.frames.splice(0).flatMap((frame) => [...frame]);
}

describe("PendingQueue", () => {
  it("writes each entry once, and again after a rewind", () => {
    const queue = queueOf(1, 2, 3);
    expect(writeAll(queue)).toEqual([1, 2, 3]);
    expect(writeAll(queue)).toEqual([]);
    queue.rewind();
    expect(writeAll(queue)).toEqual([1, 2, 3]);
  });

  it.for([
    [2, [1, 2], 3],
    [0, [1], 2],
  ] as const)("waits for a receipt once a window of %i bytes is full", ([windowBytes, first, next]) => {
    const queue = queueOf(1, 2, 3, 4);
    queue.windowBytes = windowBytes;
    expect(writeAll(queue)).toEqual(first);
    queue.takeForReceipt(1);
    queue.resume();
    expect(connection.frames.flatMap((frame) => [...frame])).toEqual([next]);
  });

  it("matches receipts with the oldest entry", () => {
    const queue = queueOf(1, 2, 3);
    writeAll(queue);
    expect(queue.takeForReceipt(0)).toBe("stale");
    expect(queue.takeForReceipt(2)).toBe("ahead");
    expect(queue.takeForReceipt(1)).toMatchObject({ sequenceId: 1 });
    expect(queue.takeForReceipt(1)).toBe("stale");
    expect(queue.length).toBe(2);
  });

  it("compares sequence ids beyond 2^53 exactly", () => {
    const queue = queueOf();
    queue.push({ ...op(0), sequenceId: 2n ** 53n + 1n });
    writeAll(queue);
    expect(queue.takeForReceipt(2n ** 53n)).toBe("stale");
    expect(queue.takeForReceipt(2n ** 53n + 2n)).toBe("ahead");
    expect(queue.takeForReceipt(2n ** 53n + 1n)).toMatchObject({ sequenceId: 2n ** 53n + 1n });
  });

  it("ignores a receipt for an unwritten entry", () => {
    const queue = queueOf(1);
    expect(queue.takeForReceipt(1)).toBe("stale");
    expect(queue.length).toBe(1);
  });

  it("keeps its write cursor when entries on either side are removed", () => {
    const queue = queueOf(1, 2);
    writeAll(queue);
    for (const id of [3, 4, 5]) queue.push(op(id, id));
    expect(queue.takeUnwrittenIf((entry) => entry.sequenceId === 4)).toHaveLength(1);
    expect(queue.takeWritten(2)).toMatchObject({ sequenceId: 2 });
    expect(queue.takeWritten(3)).toBeUndefined();
    expect(queue.takeIf((entry) => entry.sequenceId === 1)).toHaveLength(1);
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
    queue.takeForReceipt(1);
    queue.notifySettled();
    expect(settled).toBe(1);
    queue.takeAll();
    queue.notifySettled();
    expect(settled).toBe(1);
  });
});
