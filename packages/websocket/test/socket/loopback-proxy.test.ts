import { once } from "node:events";
import { Agent, createServer, type Server } from "node:http";
import { type AddressInfo, createConnection, type Socket } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { WebSocketServer } from "ws";
import { nodeSockets } from "../../src/socket/node-socket.ts";
import * as proxyAgent from "../../src/socket/proxy-agent.ts";

const page = (status: string, reason: string): string =>
  `HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n<th>MESSAGE:</th><td>${reason}</td>`;

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** Opens a socket to a local service, with a proxy in the environment that answers as `respond` does. */
async function open(respond: (socket: Socket) => void) {
  const service = createServer();
  const { clients } = new WebSocketServer({ server: service });
  const proxyPort = await listen(createServer().on("upgrade", (_, socket: Socket) => respond(socket)));
  const url = `ws://127.0.0.1:${await listen(service)}`;
  const agent = Object.assign(new Agent(), { createConnection: () => createConnection(proxyPort, "127.0.0.1") });
  using _spy = vi.spyOn(proxyAgent, "proxyAgent").mockReturnValue(agent);
  const events = { onOpen: vi.fn(), onText() {}, onPong() {}, onEnd: vi.fn() };
  const socket = nodeSockets.open({ url, headers: {}, tls: {} }, events);
  onTestFinished(() => socket.terminate());
  return { socket, events, clients };
}

it.each([
  ["refuses it", (socket: Socket) => socket.end("HTTP/1.1 502 Bad Gateway\r\n\r\n")],
  ["hangs up", (socket: Socket) => socket.destroy()],
  ["drops the Upgrade header", (socket: Socket) => socket.end(page("405 Method Not Allowed", "no Upgrade header"))],
])("connects directly to a loopback address if the environment's proxy %s", async (_, respond) => {
  const { socket, events, clients } = await open(respond);
  await vi.waitUntil(() => events.onOpen.mock.calls.length === 1, { timeout: 30_000, interval: 2 });
  const received = Promise.all([...clients].map((client) => once(client, "message")));
  socket.send("text");
  expect([String((await received)[0]?.[0]), events.onEnd.mock.calls]).toEqual(["text", []]);
});

it("does not repeat a request that the service has refused through the proxy", async () => {
  const { events } = await open((socket) => socket.end(page("401 Unauthorized", "the ticket is used")));
  await vi.waitUntil(() => events.onEnd.mock.calls.length === 1, { timeout: 30_000, interval: 2 });
  expect([events.onEnd.mock.calls[0]?.[0].status, events.onOpen.mock.calls]).toEqual([401, []]);
});

it("does not connect directly once it is terminated", async () => {
  const { socket, events } = await open(() => {});
  socket.terminate();
  await vi.waitUntil(() => events.onEnd.mock.calls.length === 1, { timeout: 30_000, interval: 2 });
  expect(events.onOpen).not.toHaveBeenCalled();
});

it("takes only this machine's addresses for loopback addresses", () => {
  const local = ["localhost:8080", "app.localhost", "127.0.0.2", "[::1]:80"];
  const remote = ["pulsar:8080", "127.example.com", "localhost.example.com", "notlocalhost", "10.0.0.1"];
  expect([...local, ...remote].filter((host) => proxyAgent.isLoopback(`ws://${host}/ws`))).toEqual(local);
});
