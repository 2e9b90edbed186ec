// @module-tag each-node
import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { expect, it, vi } from "vitest";
import { HttpRequests } from "../src/module/http-requests.ts";

it("stops waiting for pipelined requests once their connection is cut", async (test) => {
  const closed: Promise<unknown>[] = [];
  const server = createServer(({ socket }) => closed.push(new Promise((resolve) => socket.on("close", resolve))));
  test.onTestFinished(() => void server.close());
  const requests = new HttpRequests();
  requests.watch(server);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  socket.write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(3));
  await vi.waitFor(() => expect(closed).toHaveLength(3), 5000);
  expect(await requests.wait(0)).toBe(false);

  socket.destroy();
  await Promise.all(closed);
  expect(await requests.wait(0)).toBe(true);
});
