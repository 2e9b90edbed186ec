import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { FrameDecoder } from "../../src/frame/frame-decoder.ts";
import { encodeFrame } from "../../src/frame/frame-encoder.ts";
import { DEFAULT_MAX_MESSAGE_SIZE_BYTES, FRAME_OVERHEAD_BYTES } from "../../src/frame/limits.ts";
import { fuzzBudget } from "../fuzz-budget.ts";
import { accepts, catchProtocolError } from "../protocol-errors.ts";

function sizes(total: number, command: number): Buffer {
  const head = Buffer.alloc(8);
  head.writeUInt32BE(total, 0);
  head.writeUInt32BE(command, 4);
  return head;
}

const ignore = (): void => undefined;

describe("frame size validation", () => {
  it.each([
    ["total size 0", 0, 0, "INVALID_SIZE", 0],
    ["a total size without room for the command size", 3, 0, "INVALID_SIZE", 0],
    ["a command size above the total size", 10, 7, "INVALID_SIZE", 4],
    ["a command size with the sign bit", 10, 0x80000000, "INVALID_SIZE", 4],
    ["a total size with the sign bit", 0x80000004, 0, "FRAME_TOO_LARGE", 0],
    ["the largest total size", 0xffffffff, 0xffffffff, "FRAME_TOO_LARGE", 0],
    ["one byte above the limit", DEFAULT_MAX_MESSAGE_SIZE_BYTES + FRAME_OVERHEAD_BYTES + 1, 10, "FRAME_TOO_LARGE", 0],
  ])("rejects %s before allocating", (_, total, command, code, offset) => {
    for (const splitAt of [0, 1, 4, 7]) {
      const decoder = new FrameDecoder();
      const before = decoder.allocatedBytes;
      const bytes = sizes(total, command);
      const protocolError = catchProtocolError(() => {
        decoder.decode(bytes.subarray(0, splitAt), ignore);
        decoder.decode(bytes.subarray(splitAt), ignore);
      });
      expect(protocolError).toMatchObject({ code, offset });
      expect(decoder.allocatedBytes).toBe(before);
    }
  });

  it("accepts a frame at the limit", () => {
    const decoder = new FrameDecoder({ maxMessageSizeBytes: 100 });
    const frames: number[] = [];
    const frame = encodeFrame(Buffer.alloc(100 + FRAME_OVERHEAD_BYTES - 4));
    decoder.decode(frame, ({ commandEnd, end }) => frames.push(commandEnd, end));
    expect(frames).toEqual([frame.length, frame.length]);
    expect(
      catchProtocolError(() => decoder.decode(encodeFrame(Buffer.alloc(100 + FRAME_OVERHEAD_BYTES - 3)), ignore)).code,
    ).toBe("FRAME_TOO_LARGE");
  });

  it("applies a limit that changes between chunks", () => {
    const decoder = new FrameDecoder({ maxMessageSizeBytes: 10 });
    decoder.maxMessageSizeBytes = 1_000_000;
    let end = 0;
    decoder.decode(encodeFrame(Buffer.alloc(500_000)), (frame) => {
      end = frame.end;
    });
    expect(end).toBe(500_008);
  });

  it("accepts an empty command", () => {
    let seen = 0;
    new FrameDecoder().decode(sizes(4, 0), ({ commandStart, commandEnd, end }) => {
      expect([commandStart, commandEnd, end]).toEqual([8, 8, 8]);
      seen++;
    });
    expect(seen).toBe(1);
  });

  it("reports the offset from the start of the stream", () => {
    const decoder = new FrameDecoder();
    decoder.decode(encodeFrame(Buffer.alloc(20)), ignore);
    expect(
      catchProtocolError(() => decoder.decode(Buffer.concat([encodeFrame(Buffer.alloc(1)), sizes(2, 0)]), ignore))
        .offset,
    ).toBe(37);
  });
});

describe("a failed decoder", () => {
  it("rejects further input with the same error", () => {
    const decoder = new FrameDecoder();
    const protocolError = catchProtocolError(() => decoder.decode(sizes(1, 0), ignore));
    expect(catchProtocolError(() => decoder.decode(encodeFrame(Buffer.alloc(3)), ignore))).toBe(protocolError);
  });

  it("rejects further input after onFrame throws", () => {
    const decoder = new FrameDecoder();
    const failure = new Error("caller");
    const frame = encodeFrame(Buffer.alloc(3));
    expect(() =>
      decoder.decode(frame, () => {
        throw failure;
      }),
    ).toThrow(failure);
    expect(catchProtocolError(() => decoder.decode(frame, ignore))).toMatchObject({
      code: "INVALID_ARGUMENT",
      cause: failure,
    });
  });
});

it("copies frames with a payload when chunks are reused", () => {
  const frame = Buffer.concat([sizes(12, 2), Buffer.from("abPAYLOAD").subarray(0, 8)]);
  const decoder = new FrameDecoder({ reusesChunks: true });
  let kept: Buffer = Buffer.alloc(0);
  decoder.decode(frame, ({ buffer, commandEnd, end }) => {
    kept = buffer.subarray(commandEnd, end);
  });
  frame.fill(0);
  expect(kept.toString()).toBe("PAYLOA");
});

it("copies neighbouring small frames together, without the bytes of an incomplete or large one", () => {
  const payloads = [10, 0, 20, 5000, 30, 40, 50].map((length, index) => Buffer.alloc(length, index + 1));
  const frames = payloads.map((payload) => Buffer.concat([sizes(6 + payload.length, 2), Buffer.from("ab"), payload]));
  const chunk = Buffer.concat(frames).subarray(0, -1);
  const kept: Buffer[] = [];
  const copies = new Set<Buffer>();
  new FrameDecoder({ reusesChunks: true }).decode(chunk, ({ buffer, commandEnd, end }) => {
    kept.push(buffer.subarray(commandEnd, end));
    copies.add(buffer);
  });
  chunk.fill(0);
  expect(kept).toEqual(payloads.slice(0, -1));
  expect(Array.from(copies, ({ length }) => length)).toEqual([60, 5010, 90]);
});

it("stays within the frame limit and throws only ProtocolError for any input", () => {
  const limit = 2000 + FRAME_OVERHEAD_BYTES;
  // Bias the input towards sizes near the limit.
  const head = fc.tuple(fc.nat(limit + 20), fc.nat(limit + 20)).map(([total, command]) => sizes(total, command));
  const chunk = fc.oneof(fc.uint8Array({ maxLength: 200 }), head, fc.constant(encodeFrame(Buffer.alloc(30))));
  fc.assert(
    fc.property(fc.array(chunk, { maxLength: 30 }), fc.boolean(), (chunks, reusesChunks) => {
      const decoder = new FrameDecoder({ maxMessageSizeBytes: 2000, reusesChunks });
      for (const bytes of chunks) {
        const accepted = accepts(() =>
          decoder.decode(bytes, ({ buffer, commandStart, commandEnd, end }) => {
            expect(commandStart).toBeLessThanOrEqual(commandEnd);
            expect(commandEnd).toBeLessThanOrEqual(end);
            expect(end).toBeLessThanOrEqual(buffer.length);
          }),
        );
        expect(decoder.allocatedBytes).toBeLessThanOrEqual(limit + 4 + 8);
        expect(decoder.bufferedBytes).toBeLessThanOrEqual(decoder.allocatedBytes);
        if (!accepted) return;
      }
    }),
    fuzzBudget(2),
  );
});

it("grows its buffer with the bytes received, up to the frame size", () => {
  const decoder = new FrameDecoder();
  const frame = Buffer.alloc(5 * 1024 * 1024, 7);
  frame.writeUInt32BE(frame.length - 4, 0);
  frame.writeUInt32BE(1, 4);
  let seen: Buffer | undefined;
  for (let at = 0; at < frame.length; at += 10_000) {
    decoder.decode(frame.subarray(at, at + 10_000), ({ buffer, end }) => {
      seen = buffer;
      expect(end).toBe(frame.length);
    });
    expect(decoder.allocatedBytes).toBeLessThanOrEqual(Math.max(64 * 1024, 4 * (at + 10_000)) + 8);
  }
  expect(seen?.length).toBe(frame.length);
  expect(seen?.equals(frame)).toBe(true);
});
