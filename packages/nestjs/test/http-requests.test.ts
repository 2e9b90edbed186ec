// @module-tag each-node
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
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

it("waits for a later request only if asked to", async (test) => {
  const responses: ServerResponse[] = [];
  const server = createServer((_, response) => responses.push(response));
  test.onTestFinished(() => server.close().closeAllConnections());
  const requests = new HttpRequests();
  requests.watch(server);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const request = (): Promise<unknown> => {
    fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`).catch(() => {});
    return once(server, "request");
  };
  await request();
  const [earlier, all] = [requests.wait(60_000), requests.wait(60_000, true).then(() => responses[1]?.headersSent)];
  await request();
  responses[0]?.end();
  await earlier;
  await sleep(30);
  responses[1]?.end();
  expect(await all).toBe(true);
});
