import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, it } from "vitest";
import { dumpSessions, hasNode } from "../../src/cluster/ephemeral-nodes.ts";

const dump = `SessionTracker dump:
ephemeral nodes dump:
Sessions with Ephemerals (1):
0x1000:
\t/ledgers/available/127.0.0.1:3181
`;

it("matches a node by its full path", () => {
  expect(hasNode(dump, "/ledgers/available/127.0.0.1:3181")).toBe(true);
  expect(hasNode(dump, "/ledgers/available/127.0.0.1:318")).toBe(false);
});

it("requests a dump and reads the whole response", async () => {
  const server = createServer((socket) => {
    socket.once("data", (command) => socket.end(`${command.toString()}: ${dump}`));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  expect(await dumpSessions(port, AbortSignal.timeout(10_000))).toBe(`dump: ${dump}`);
  server.close();
  await once(server, "close");
  expect(await dumpSessions(port, AbortSignal.timeout(10_000))).toBeUndefined();
});

it("returns undefined while ZooKeeper is listening but not ready", async () => {
  const server = createServer((socket) => {
    socket.once("data", () => socket.end("This ZooKeeper instance is not currently serving requests\n"));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  expect(await dumpSessions(port, AbortSignal.timeout(10_000))).toBeUndefined();
  server.close();
});
