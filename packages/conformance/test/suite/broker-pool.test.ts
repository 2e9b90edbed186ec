import { expect, it, onTestFinished, vi } from "vitest";
import { EmbeddedInstance } from "../../src/broker/embedded-instance.ts";
import { borrowBroker, startBrokerPool } from "../../src/run/broker-pool.ts";

async function setUp() {
  const start = vi.fn(() => EmbeddedInstance.start({}));
  const pool = await startBrokerPool(start);
  onTestFinished(() => pool.close());
  return { start, port: pool.port };
}

it("starts a profile once for all borrowers, and refuses to stop it", async () => {
  const { start, port } = await setUp();
  const [first, second] = await Promise.all([borrowBroker(port, "secured"), borrowBroker(port, "secured")]);
  await expect(first.kill()).rejects.toThrow("cannot kill the secured broker");
  await first.close();
  expect(await second.admin.tenants.getTenants()).toContain("public");
  await second.close();
  expect(start).toHaveBeenCalledOnce();
});

it("lends the restartable broker in turns, and starts it for the next borrower", async () => {
  const { start, port } = await setUp();
  const first = await borrowBroker(port, "restartable");
  const waiting = borrowBroker(port, "restartable");
  expect(await Promise.race([waiting, first.kill().then(() => "still waiting")])).toBe("still waiting");
  await first.close();
  const second = await waiting;
  expect(await second.admin.tenants.getTenants()).toContain("public");
  await second.close();
  expect(start).toHaveBeenCalledOnce();
});

it("reports a failed start to every borrower", async () => {
  const { start, port } = await setUp();
  start.mockRejectedValue(new Error("no Java"));
  await expect(borrowBroker(port, "restartable")).rejects.toThrow("no Java");
  await expect(borrowBroker(port, "restartable")).rejects.toThrow("no Java");
});
