import { expect, it, vi } from "vitest";
import { batch } from "../../consumer/entries.ts";
import { fail, type Options, start } from "../../worker/worker-fixture.ts";

/** Fills the limit in bytes with one key's messages, and returns the warnings of the next 50 seconds. */
async function warningsOf(key: string, handler: NonNullable<Options["handler"]>): Promise<unknown[]> {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const consumer = { receiverQueueSizeBytes: 20_000 };
  const { connection, advance } = await start([], { ordering: "key", concurrency: 2, consumer, handler });
  for (let entry = 0; entry < 14; entry++) {
    connection.deliver(batch(entry, ["x".repeat(1000)], { singles: [{ partitionKey: key }] }));
    await advance(1);
  }
  await advance(50_000);
  return emit.mock.calls.map(([text]) => text);
}

it.each([
  ["acme", '"acme"'],
  ['\x1b[2J\n\x9b\u202e"', String.raw`"\u001b[2J\n\x9b\u{202e}\""`],
  ["k".repeat(101), `"${"k".repeat(100)}…"`],
])("names the failing key that stops all keys once, as plain text (%#)", async (key, shown) => {
  const warnings = await warningsOf(key, fail);
  expect(warnings).toEqual([expect.stringContaining(`wait behind the failing key ${shown}: `)]);
  expect(warnings[0]).toContain("topicPer");
});

it("does not blame a key that is only slow", async () => {
  expect(await warningsOf("acme", () => new Promise(() => {}))).toEqual([]);
});
