import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, it } from "vitest";
import { choosePorts } from "../../src/process/free-ports.ts";

it("picks distinct free ports across concurrent calls", async () => {
  const all = await Promise.all([choosePorts({ a: 0, b: 0 }), choosePorts({ a: 0, b: 0 })]);
  const ports = all.flatMap(({ a, b }) => [a, b]);
  expect(new Set(ports).size).toBe(4);
  expect(Math.min(...ports)).toBeGreaterThan(0);
  // Linux's ephemeral port range starts at 32768.
  expect(Math.max(...ports)).toBeLessThan(32_768);
});

it("reports which requested port is in use", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await expect(choosePorts({ a: 0, http: port })).rejects.toMatchObject({
    code: "INVALID_OPTION",
    message: `cannot listen on http port ${port}: EADDRINUSE`,
  });
  server.close();
});

it.each([-1, 1.5, 65_536])("rejects port %d", async (port) => {
  await expect(choosePorts({ http: port })).rejects.toMatchObject({ code: "INVALID_OPTION" });
});
