import { expect, it } from "vitest";
import { batch } from "../../consumer/entries.ts";
import { keyed, startManual } from "../../worker/worker-fixture.ts";

it("acknowledges a key's later entry only after all of its earlier batch", async () => {
  const { deliver, succeed, connection } = await startManual({ ordering: "key", concurrency: 4 });
  await deliver(keyed(0, ["a1", "b1"]), keyed(1, ["a2", "c1"]), keyed(2, ["c2"]), keyed(3, ["d1"]));
  for (const value of ["a1", "a2", "c1", "c2", "d1"]) await succeed(value);
  expect(connection.acked).toEqual(["1:0[2]", "1:3"]);
  await succeed("b1");
  expect(connection.acked.slice(2)).toEqual(["1:0", "1:1", "1:2"]);
});

it("also waits for a batch whose message of that key another consumer has acknowledged", async () => {
  const { deliver, succeed, connection } = await startManual({ ordering: "key", concurrency: 2 });
  await deliver(keyed(0, ["a1", "b1"], { ackSet: [2] }), keyed(1, ["a2"]));
  await succeed("a2");
  // These are the check for batch index acknowledgement, on its temporary subscription.
  expect(connection.acked).toEqual(["1:0[1]", "1:0[2]"]);
  await succeed("b1");
  expect(connection.acked).toContain("1:1");
});

it.each([
  ["x1", "y1"],
  ["y1", "x1"],
])("acknowledges an entry only after both earlier batches of its keys, if %s ends before %s", async (first, last) => {
  const { deliver, succeed, connection } = await startManual({ ordering: "key", concurrency: 6 });
  await deliver(keyed(0, ["a1", "x1"]), keyed(1, ["b1", "y1"]), keyed(2, ["a2", "b2"]));
  for (const value of ["a1", "b1", "a2", "b2", first]) await succeed(value);
  expect(connection.acked.filter((id) => id.startsWith("1:2"))).toEqual([]);
  await succeed(last);
  expect(connection.acked).toContain("1:2");
});

it("acknowledges a key's entry at once if its earlier batch has finished", async () => {
  const { deliver, succeed, connection } = await startManual({ ordering: "key", concurrency: 4 });
  await deliver(keyed(0, ["a1", "a2"]), keyed(1, ["b1"]));
  for (const value of ["a1", "a2"]) await succeed(value);
  await deliver(keyed(2, ["a3"]));
  await succeed("a3");
  expect(connection.acked.at(-1)).toBe("1:2");
});

it("still waits for a key's second batch after its first one has finished", async () => {
  const { deliver, succeed, connection } = await startManual({ ordering: "key", concurrency: 6 });
  await deliver(keyed(0, ["a1", "a2"]), keyed(1, ["a3", "b1"]), keyed(2, ["c1"]));
  for (const value of ["a1", "a2", "a3"]) await succeed(value);
  await deliver(keyed(3, ["a4"]));
  await succeed("a4");
  expect(connection.acked).not.toContain("1:3");
  await succeed("b1");
  expect(connection.acked).toContain("1:3");
});

it("waits for a partly acknowledged batch whose messages have plain keys", async () => {
  const { deliver, succeed, connection } = await startManual({ ordering: "key", concurrency: 2 });
  const keys = (...names: string[]) => names.map((partitionKey) => ({ partitionKey }));
  await deliver(
    batch(0, ["a1", "b1"], { singles: keys("a", "b"), ackSet: [2] }),
    batch(1, ["a2"], { singles: keys("a") }),
  );
  await succeed("a2");
  expect(connection.acked).not.toContain("1:1");
  await succeed("b1");
  expect(connection.acked).toContain("1:1");
});
