// @module-tag quick
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import { ServerConnections } from "../../src/util/server-connections.ts";

it("stops waiting for pipelined requests once their connection is cut", async (test) => {
  const closed: Promise<unknown>[] = [];
  const server = createServer(({ socket }) => closed.push(new Promise((resolve) => socket.on("close", resolve))));
  test.onTestFinished(() => void server.close());
  const requests = new ServerConnections();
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
  const requests = new ServerConnections();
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

it("answers every pipelined request before it ends the connection", async (test) => {
  const responses: ServerResponse[] = [];
  const server = createServer((_, response) => responses.push(response));
  test.onTestFinished(() => server.close().closeAllConnections());
  const requests = new ServerConnections();
  requests.watch(server);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  const request = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";
  socket.write(request.repeat(2));
  await vi.waitFor(() => expect(responses).toHaveLength(2), 5000);
  requests.endKeepAlive();
  socket.write(request);
  await once(server, "request");
  expect(requests.unanswered()).toHaveLength(3);

  for (const response of responses) response.end();
  expect((await text(socket)).match(/(?<=Connection: )\S+/g)).toEqual(["keep-alive", "keep-alive", "close"]);
});
