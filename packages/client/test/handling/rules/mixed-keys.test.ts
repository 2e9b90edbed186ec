import { expect, it, vi } from "vitest";
import { batch } from "../../consumer/entries.ts";
import { start } from "../../worker/worker-fixture.ts";

it.each([
  ["two keys", { partitionKey: "a" }, { partitionKey: "b" }],
  ["two ordering keys", { orderingKey: Buffer.from("a") }, { orderingKey: Buffer.from("b") }],
  ["a key and none", {}, { partitionKey: "b" }],
])("warns once of batches with %s", async (_, first, second) => {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const { connection, advance } = await start([], { ordering: "key", handler() {} });
  const deliver = (entry: number, singles: object[]): Promise<void> => {
    connection.deliver(batch(entry, ["x", "y"], { singles }));
    return advance(10);
  };
  await deliver(0, [first, first]);
  await deliver(1, [second, second]);
  expect(emit).not.toHaveBeenCalled();
  await deliver(2, [first, second]);
  await deliver(3, [first, second]);
  const remedies = expect.stringMatching(/key-based.*ordering: "topic"/);
  expect(emit.mock.calls).toMatchObject([[remedies, { code: "PULSEWIRE_MIXED_KEYS" }]]);
});
