import { once } from "node:events";
import { Agent, createServer as createHttpServer } from "node:http";
import { type AddressInfo, createConnection, createServer, type Server, type Socket } from "node:net";
import { inspect } from "node:util";
import { afterEach, expect, it, vi } from "vitest";
import { WebSocketServer } from "ws";
import { PulsarWebSocketClient } from "../../src/index.ts";
import { explainFailure } from "../../src/socket/explain-failure.ts";
import { nodeSockets } from "../../src/socket/node-socket.ts";

const closing: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

async function listen(server: Server): Promise<string> {
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  closing.push(() => server.close());
  return `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Starts a raw TCP server. */
async function startPeer(onSocket: (socket: Socket) => void): Promise<string> {
  return await listen(
    createServer((socket) => {
      socket.on("error", () => undefined);
      closing.push(() => socket.destroy());
      onSocket(socket);
    }),
  );
}

function connect(serviceUrl: string, operationTimeoutMs = 300): PulsarWebSocketClient {
  const client = new PulsarWebSocketClient({ serviceUrl, operationTimeoutMs });
  closing.push(() => client.close({ drain: false }));
  return client;
}

it("reports the reason from the service's error page", async () => {
  const server = createHttpServer();
  const page = `<html><body><h2>HTTP ERROR 409</h2><table><tr><th>URI:</th><td>/ws/v2</td></tr>
    <tr><th>MESSAGE:</th><td>Failed to create producer/consumer: {&quot;errorMsg&quot;:&quot;Exclusive consumer&quot;}</td></tr></table></body></html>`;
  server.on("upgrade", (_request, socket: Socket) => {
    socket.end(`HTTP/1.1 409 Conflict\r\nContent-Length: ${page.length}\r\nContent-Type: text/html\r\n\r\n${page}`);
  });
  const client = connect(await listen(server), 30_000);
  await expect(client.subscribe({ topic: "t", subscription: "s" })).rejects.toMatchObject({
    code: "CONSUMER_BUSY",
    httpStatus: 409,
    message: expect.stringContaining('Failed to create producer/consumer: {"errorMsg":"Exclusive consumer"}') as string,
  });
});

it.each([
  ["never responds", () => {}],
  ["disconnects immediately", (socket: Socket) => socket.destroy()],
  ["truncates its response", (socket: Socket) => socket.once("data", () => socket.end("HTTP/1.1 101 Swit"))],
  ["speaks another protocol", (socket: Socket) => socket.end(Buffer.alloc(64, 0xff))],
  [
    "accepts with a wrong key",
    (socket: Socket) => {
      socket.write(
        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: x\r\n\r\n",
      );
    },
  ],
])("fails after the operation timeout when the peer %s", async (_, onSocket) => {
  const client = connect(await startPeer(onSocket));
  await expect(client.createProducer({ topic: "t" })).rejects.toMatchObject({
    code: expect.stringMatching(/^(CONNECT|TIMEOUT)$/) as string,
    retryable: true,
  });
});

it("fails after the operation timeout when nothing is listening", async () => {
  const url = await startPeer(() => {});
  await closing.shift()?.();
  await expect(connect(url).createProducer({ topic: "t" })).rejects.toMatchObject({ code: "CONNECT", retryable: true });
});

it("ignores binary frames and reconnects when the service closes", async () => {
  const server = createHttpServer();
  const service = new WebSocketServer({ server });
  closing.push(() => service.close());
  const texts: string[] = [];
  service.on("connection", (socket) => {
    socket.send(Buffer.from("{"));
    socket.on("message", (data: Buffer) => {
      texts.push(data.toString());
      // Closes instead of responding to the first message.
      if (texts.length === 1) socket.close(1001, "idle");
      else
        socket.send(
          JSON.stringify({ result: "ok", messageId: "CAoQAjAA", context: JSON.parse(texts[1] ?? "").context }),
        );
    });
  });
  const producer = await connect(await listen(server)).createProducer({ topic: "t" });
  const states: unknown[] = [];
  producer.on("stateChange", (change) => states.push(change));
  expect(await producer.send({ value: Buffer.from("a") })).toBe("CAoQAjAA");
  expect(texts[0]).toBe(texts[1]);
  expect(states).toMatchObject([
    { state: "reconnecting", error: { code: "NOT_CONNECTED", closeCode: 1001 } },
    { state: "ready" },
  ]);
});

it("connects through the given agent", async () => {
  const server = createHttpServer();
  new WebSocketServer({ server });
  const { port } = new URL(await listen(server));
  const agent = Object.assign(new Agent(), { createConnection: () => createConnection(Number(port), "127.0.0.1") });
  const client = new PulsarWebSocketClient({ serviceUrl: await startPeer((socket) => socket.destroy()), agent });
  closing.push(() => client.close());
  expect((await client.createProducer({ topic: "t" })).state).toBe("ready");
});

it("counts an unfinished message as a sign of life", async () => {
  const server = createHttpServer();
  new WebSocketServer({ server }).on("connection", (socket) => socket.send("{", { fin: false }));
  const events = { onOpen: vi.fn(), onText: vi.fn(), onPong: vi.fn(), onEnd: vi.fn() };
  const socket = nodeSockets.open({ url: await listen(server), headers: {}, tls: {} }, events);
  closing.push(() => socket.terminate());
  await vi.waitUntil(() => events.onPong.mock.calls.length > 0, { timeout: 30_000, interval: 5 });
  expect(events.onText).not.toHaveBeenCalled();
});

it("leaves a proxy's password out of Node's error", () => {
  const error = Object.assign(new Error("no tunnel via http://otto:hunter2@proxy:3128"), { code: "ERR_PROXY_TUNNEL" });
  const explained = explainFailure(error, true);
  expect(explained.message).toBe("no tunnel via http://proxy:3128");
  expect(inspect(explained)).not.toContain("hunter2");
});

it("reconnects at the header of a frame over 100 MiB", async () => {
  const server = createHttpServer();
  const service = new WebSocketServer({ server });
  closing.push(() => service.close());
  const connecting = once(service, "connection");
  const producer = await connect(await listen(server), 30_000).createProducer({ topic: "t" });
  const states: string[] = [];
  producer.on("stateChange", ({ state }) => states.push(state));
  const header = Buffer.from("817f0000000000000000", "hex");
  header.writeUInt32BE(100 * 1024 ** 2 + 1, 6);
  const [socket, request] = await connecting;
  request.socket.write(header);
  expect((await once(socket, "close"))[0]).toBe(1009);
  await expect.poll(() => states, { timeout: 30_000 }).toEqual(["reconnecting", "ready"]);
});
