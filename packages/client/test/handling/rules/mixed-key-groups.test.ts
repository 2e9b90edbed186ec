import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it, vi } from "vitest";
import { groupOrderingKey } from "../../../src/key-groups.ts";
import { Schema } from "../../../src/schema/schema.ts";
import { batch } from "../../consumer/entries.ts";
import { TOPIC } from "../../test-kit.ts";
import { start } from "../../worker/worker-fixture.ts";

/** A batch from a publisher with this number of groups. Each letter is a key, and the first one routes the batch. */
type Published = readonly [keys: string, keyGroups: number];

const defined = (keyGroups: number | undefined) => ({
  topic: defineTopic({ name: TOPIC, schema: Schema.string, key: (value) => value, keyGroups }),
  schema: undefined,
});

async function warningsOf(options: object, ...batches: Published[]): Promise<unknown[]> {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const { connection, advance } = await start([], { ...options, ordering: "key", handler() {} });
  for (const [entry, [keys, keyGroups]] of batches.entries()) {
    const singles = keys.split("").map((key) => ({ partitionKey: key, orderingKey: groupOrderingKey(key, keyGroups) }));
    connection.deliver(batch(entry, keys.split(""), { singles, metadata: singles[0] ?? {} }));
  }
  await advance(10);
  return emit.mock.calls.map(([text, details]) => `${Object(details).code} ${text}`);
}

it.each<[string, object, Published[], string]>([
  [
    "another number",
    defined(2),
    [
      ["ag", 2],
      ["a", 4],
      ["a", 4],
    ],
    "with keyGroups: 4, but the topic definition has keyGroups: 2",
  ],
  ["no groups", defined(2), [["a", 0]], "with no keyGroups, but the topic definition has keyGroups: 2"],
  ["groups that its definition lacks", defined(undefined), [["a", 2]], "the topic definition has no keyGroups"],
  [
    "a change, without a definition",
    {},
    [
      ["ag", 2],
      ["a", 0],
    ],
    "with no keyGroups, but earlier messages had keyGroups: 2",
  ],
  ["a batch that mixes groups", defined(2), [["agc", 2]], "is in the wrong key group"],
])("warns once of %s", async (_, options, batches, text) => {
  expect(await warningsOf(options, ...batches)).toEqual([
    expect.stringMatching(`^PULSEWIRE_MIXED_KEY_GROUPS .*the producer ".+" .*${text}`),
  ]);
});

it.each([defined(2), {}])("does not warn of the keys that share a group: %#", async (options) => {
  expect(await warningsOf(options, ["ag", 2], ["cd", 2])).toEqual([]);
});
