import { EventEmitter } from "node:events";
import { PassThrough } from "node:stream";
import { expect, it, vi } from "vitest";
import { ServerStreams } from "../../src/util/server-streams.ts";

it("ends later streams at once, until the server listens again", async () => {
  const server = new EventEmitter();
  const add = () => {
    const socket = Object.assign(new PassThrough(), { server });
    const end = vi.fn(() => void socket.destroy());
    return { end, remove: ServerStreams.add(socket, end) };
  };
  const [open, removed] = [add(), add()];
  removed.remove();
  await ServerStreams.of(server)?.end(3_600_000);
  const late = add();
  server.emit("listening");
  expect([open, removed, late, add()].map(({ end }) => end.mock.calls.length)).toEqual([1, 0, 1, 0]);
});
