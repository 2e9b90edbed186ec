import type { TcpSocketConnectOpts } from "node:net";
import { afterEach, expect, it, vi } from "vitest";
import { createSocketDialer } from "../../src/connection/socket-dialer.ts";
import { RawPeer } from "../fault/raw-peer.ts";

const given = vi.hoisted((): TcpSocketConnectOpts[] => []);
vi.mock("node:net", async (original) => {
  const net = await original<typeof import("node:net")>();
  const connect = (options: TcpSocketConnectOpts): import("node:net").Socket => {
    given.push(options);
    return net.connect(options);
  };
  return { ...net, connect };
});

afterEach(() => {
  given.length = 0;
});

it("allows each resolved address 2000 ms instead of Node's 250 ms", async () => {
  const peer = await RawPeer.listen(() => {});
  await peer.close();
  const events = { onData: () => {}, onDrain: () => {}, onClose: () => {} };
  const abort = new AbortController();
  const dialled = createSocketDialer(undefined)({ host: "127.0.0.1", port: peer.port }, events, abort.signal);
  await expect(dialled).rejects.toMatchObject({ code: "ECONNREFUSED" });
  expect(given[0]?.autoSelectFamilyAttemptTimeout).toBe(2000);
});
