import type { ServerResponse } from "node:http";
import { describe, expect, it, vi } from "vitest";
import { adminOf, type FakeService, reply, serve } from "./fake-service.ts";

function countConnections({ server }: FakeService): () => number {
  let count = 0;
  server.on("connection", () => void count++);
  return () => count;
}

const times = <T>(count: number, call: () => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, call));

it.each([
  [undefined, 16],
  [3, 3],
  [0, 100],
])("with maxConnectionsPerHost %s, opens %i connections for 100 calls", async (maxConnectionsPerHost, expected) => {
  const service = await serve(reply(200, "[]"));
  const connections = countConnections(service);
  const admin = adminOf(service.url, { maxConnectionsPerHost });
  await times(100, () => admin.tenants.getTenants());
  expect(connections()).toBe(expected);
});

it("keeps the limit on hosts that redirect to each other", async () => {
  const redirect = (other: () => FakeService) => (response: ServerResponse) => {
    const hops = Number(response.req.url?.split("hops=")[1] ?? 0);
    if (hops === 3) response.end("[]");
    else response.writeHead(307, { location: `${other().url}/?hops=${hops + 1}` }).end();
  };
  const first: FakeService = await serve(redirect(() => second));
  const second: FakeService = await serve(redirect(() => first));
  const counts = [first, second].map(countConnections);
  const admin = adminOf(first.url, { maxConnectionsPerHost: 1 });
  await times(20, () => admin.tenants.getTenants());
  expect(counts.map((count) => count())).toEqual([1, 1]);
});

it("frees the connection of a request that fails", async () => {
  const { url, requests } = await serve((response) => response.destroy());
  const admin = adminOf(url, { maxConnectionsPerHost: 1 });
  await times(5, () => expect(admin.tenants.getTenants()).rejects.toMatchObject({ code: "CONNECT" }));
  expect(requests).toHaveLength(5);
});

describe("a queued call", () => {
  /** Occupies the only connection until `finish()`, which returns the requests that arrived up to one more call. */
  async function busy() {
    let onHeld: (response: ServerResponse) => void = () => {};
    const held = new Promise<ServerResponse>((resolve) => {
      onHeld = resolve;
    });
    const { url, requests } = await serve((response) =>
      requests.length === 1 ? onHeld(response) : response.end("[]"),
    );
    const admin = adminOf(url, { maxConnectionsPerHost: 1 });
    const first = admin.tenants.getTenants().catch(() => {});
    const response = await held;
    const finish = async (): Promise<string[]> => {
      response.end("[]");
      await first;
      await admin.clusters.getClusters().catch(() => {});
      return requests.map(({ line }) => line);
    };
    return { admin, finish, host: new URL(url).host };
  }

  const OTHERS = ["GET /admin/v2/tenants", "GET /admin/v2/clusters"];

  it("times out, says that it waited for a connection, and is never sent", async () => {
    const { admin, finish, host } = await busy();
    vi.useFakeTimers({ toFake: ["setTimeout"] });
    const queued = admin.tenants.deleteTenant("shop");
    vi.advanceTimersByTime(30_000);
    vi.useRealTimers();
    await expect(queued).rejects.toMatchObject({
      code: "TIMEOUT",
      message: expect.stringContaining(`still waiting for a connection to ${host} (1 in use)`),
    });
    expect(await finish()).toEqual(OTHERS);
  });

  it("rejects with the signal's reason, and is never sent", async () => {
    const { admin, finish } = await busy();
    const abort = new AbortController();
    const queued = admin.tenants.deleteTenant("shop", { signal: abort.signal });
    abort.abort(new Error("no longer needed"));
    await expect(queued).rejects.toBe(abort.signal.reason);
    expect(await finish()).toEqual(OTHERS);
  });

  it("rejects when the admin client closes, and is never sent", async () => {
    const { admin, finish } = await busy();
    const queued = admin.tenants.deleteTenant("shop");
    await admin.close();
    await expect(queued).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    expect(await finish()).toEqual(OTHERS.slice(0, 1));
  });
});
