import { Writable } from "node:stream";
import { expect, it } from "vitest";
import { CorkedSocket } from "../../src/internal/corked-socket.ts";

/** Records the number of chunks in each write. */
function recordingSocket(): { readonly socket: Writable; readonly pieces: number[] } {
  const pieces: number[] = [];
  const socket = new Writable({
    writev: (chunks, callback) => {
      pieces.push(chunks.length);
      callback();
    },
  });
  return { socket, pieces };
}

it("coalesces writes within a tick and flushes large ones early", async () => {
  const { socket, pieces } = recordingSocket();
  const corked = new CorkedSocket(socket);
  const write = (length: number): void => {
    corked.cork(length);
    socket.write("x".repeat(length));
  };
  for (let index = 0; index < 100; index++) write(10);
  expect(pieces).toEqual([]);
  await new Promise(setImmediate);
  expect(pieces).toEqual([100]);
  for (let index = 0; index < 5; index++) write(8192);
  expect(pieces).toEqual([100, 2, 2]);
  await new Promise(setImmediate);
  expect(pieces).toEqual([100, 2, 2, 1]);
  expect(socket.writableCorked).toBe(0);
});
