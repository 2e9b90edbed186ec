// @module-tag long
import { execFile } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { polling, postOrder, scriptPath, startScript } from "./processes.ts";

it("bills repeated requests once on PGlite and the embedded broker", { timeout: 180_000 }, async () => {
  const demo = await startScript("dist/esm/demo.js", [], { PORT: "0" });
  const billed = () =>
    demo
      .output()
      .match(/(?<=billed order ).+/g)
      ?.sort();
  const orders = Array.from({ length: 20 }, (_, index) => ({ id: `A${index}`, cents: 500 }));

  const statuses = await Promise.all(
    orders.map((order) => Promise.all([postOrder(demo, order), postOrder(demo, order)])),
  );
  for (const pair of statuses) expect(new Set(pair)).toEqual(new Set([200, 201]));
  expect(await postOrder(demo, { id: "A1", cents: 600 })).toBe(409);
  for (const invalid of [undefined, { cents: 1 }, { id: "B", cents: -1 }, { id: "B", cents: 2 ** 31 }]) {
    expect(await postOrder(demo, invalid)).toBe(400);
  }
  await postOrder(demo, { id: "last", cents: 1 });

  await expect.poll(billed, polling).toContain("last");
  expect(await demo.stop("SIGINT")).toBe(0);
  expect(billed()).toEqual([...orders.map(({ id }) => id), "last"].sort());
});

it("reports a port conflict and suggests another port", { timeout: 180_000 }, async () => {
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const demo = promisify(execFile)(process.execPath, [scriptPath("dist/esm/demo.js")], { env: { PORT: String(port) } });
  await expect(demo).rejects.toMatchObject({
    code: 1,
    stderr: `Port ${port} is in use. Stop the process using it, or choose another port: PORT=${port + 1}\n`,
  });
});
