// @module-tag long
import { expect, it } from "vitest";
import { polling, postOrder, startScript } from "./processes.ts";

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
