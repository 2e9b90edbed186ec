import { describe, expect, it } from "vitest";
import { type FrameSink, WriteQueue } from "../../src/server/write-queue.ts";

class FakeSink implements FrameSink {
  readonly chunks: Buffer[] = [];
  corked = 0;
  writableLength = 0;
  readonly #taken: (() => void)[] = [];

  write(chunk: Buffer, onWritten: () => void): boolean {
    this.chunks.push(chunk);
    this.writableLength += chunk.length;
    this.#taken.push(onWritten);
    return false;
  }

  cork(): void {
    this.corked++;
  }

  uncork(): void {
    this.corked--;
  }

  take(): void {
    this.writableLength = 0;
    for (const onWritten of this.#taken.splice(0)) onWritten();
  }
}

const tick = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));

describe("a write queue", () => {
  it("writes once per tick, joining small frames and not copying large ones", async () => {
    const sink = new FakeSink();
    const queue = new WriteQueue(sink, 1_000_000, () => {});
    const large = Buffer.alloc(10_000, 7);
    for (const frame of [Buffer.from("a"), Buffer.from("bc"), large, Buffer.from("d")]) queue.push(frame);
    expect(sink.chunks).toEqual([]);
    await tick();
    expect(sink.chunks.map(String)).toEqual(["abc", String(large), "d"]);
    expect(sink.chunks[1]).toBe(large);
    expect(sink.corked).toBe(0);
  });

  it("gives each waiting sender a turn, although any of them fills the queue", async () => {
    const sink = new FakeSink();
    const queue = new WriteQueue(sink, 1, () => {});
    const send = (name: string): void => {
      if (queue.isWritable) queue.push(Buffer.from(name));
      queue.onceWritable(() => send(name));
    };
    for (const name of "abc") send(name);
    while (sink.chunks.length < 6) {
      sink.take();
      await new Promise(setImmediate);
    }
    expect(sink.chunks.join("")).toBe("abcabc");
  });

  it("preserves order and content across ticks and frame sizes", async () => {
    const sink = new FakeSink();
    const queue = new WriteQueue(sink, 1_000_000, () => {});
    const sizes = [1, 4096, 4097, 3000, 0, 50_000, 4095, 7, 4096, 1];
    const expected: Buffer[] = [];
    for (let round = 0; round < 60; round++) {
      for (const [i, size] of sizes.entries()) {
        const piece = Buffer.alloc(size, round + i);
        expected.push(Buffer.from(piece));
        queue.push(piece);
      }
      await tick();
    }
    expect(Buffer.concat(sink.chunks).equals(Buffer.concat(expected))).toBe(true);
  });

  it("is writable below the high-water mark and notifies after a drain", async () => {
    const sink = new FakeSink();
    const queue = new WriteQueue(sink, 4, () => {});
    const reported: string[] = [];
    queue.push(Buffer.from("abc"));
    expect(queue.isWritable).toBe(true);
    queue.push(Buffer.from("d"));
    expect(queue.isWritable).toBe(false);
    queue.onceWritable(() => reported.push("writable"));
    await tick();
    expect(reported).toEqual([]);
    sink.take();
    await tick();
    expect(reported).toEqual(["writable"]);
    sink.take();
    expect(reported).toHaveLength(1);
  });

  it("flushes and notifies on close, then ignores writes", async () => {
    const sink = new FakeSink();
    const queue = new WriteQueue(sink, 1, () => {});
    const reported: string[] = [];
    queue.push(Buffer.from("last"));
    queue.onceWritable(() => reported.push("ended"));
    queue.close();
    queue.push(Buffer.from("late"));
    await tick();
    expect(sink.chunks.map(String)).toEqual(["last"]);
    expect(reported).toEqual(["ended"]);
  });

  it("writes nothing while held", async () => {
    const sink = new FakeSink();
    const queue = new WriteQueue(sink, 100, () => {});
    queue.hold();
    queue.push(Buffer.from("a"));
    await tick();
    expect(sink.chunks).toEqual([]);
    queue.release();
    expect(sink.chunks.map(String)).toEqual(["a"]);
  });
});
