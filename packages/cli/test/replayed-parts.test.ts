import { MessageId } from "@pulsewire/client";
import { expect, it } from "vitest";
import type { DeadLetter } from "../src/commands/dead-letters/failure.ts";
import { ReplayedParts } from "../src/commands/dead-letters/replayed-parts.ts";
import type { Context } from "../src/context.ts";
import { Cursor } from "../src/messages/cursor.ts";

function batch(entryId: number): [DeadLetter, DeadLetter] {
  const at = (batchIndex: number) => ({ messageId: MessageId.of({ ledgerId: 3, entryId, batchIndex }) }) as DeadLetter;
  return [at(0), at(1)];
}

function partsWith(subscriptionProperties: object, put: (body: unknown) => Promise<unknown>): Promise<ReplayedParts> {
  const admin = {
    topics: { getStats: async () => ({ subscriptions: { hold: { subscriptionProperties } } }) },
    request: async (method: string, _path: string, options?: { body: unknown }) =>
      method === "GET" ? subscriptionProperties : await put(options?.body),
  };
  const cursor = new Cursor({ markDeletePosition: "3:0", individuallyDeletedMessages: "[]" });
  return ReplayedParts.fetch({ admin } as unknown as Context, "orders-DLQ", "hold", cursor);
}

it("refuses part of a batch that it cannot record, but not a whole batch", async () => {
  const parts = await partsWith({}, () => Promise.reject(new Error("not found")));
  const group = batch(1);
  await expect(parts.prepare(group, [group[0]])).rejects.toThrow("cannot record the replay of part of a batch");
  await parts.prepare(group, group);
  await parts.record(group, group);
});

it("refuses more partly replayed batches than the properties should hold", async () => {
  const parts = await partsWith({}, async () => {});
  const batches = Array.from({ length: 10_000 }, (_, index) => batch(index + 1));
  const planned = batches.map(([first]) => first);
  await expect(parts.prepare(batches.flat(), planned)).rejects.toThrow("too many batches");
});

it("keeps other properties, and drops the records of acknowledged batches", async () => {
  const bodies: unknown[] = [];
  const parts = await partsWith({ team: "shop", "pulsewire.replayed.3:0": "1" }, async (body) => bodies.push(body));
  const group = batch(1);
  await parts.record(group, [group[1]]);
  expect(bodies).toEqual([{ team: "shop", "pulsewire.replayed.3:1": "1" }]);
});

it.each([
  ["records a replay after a conflict with the broker's own write", "BadVersionException", 1, 2, "recorded"],
  ["gives up on a conflict that persists", "BadVersionException", 99, 5, "BadVersionException"],
  ["does not repeat a write that has failed for another reason", "not found", 1, 1, "not found"],
])("%s", async (_, reason, failures, expectedWrites, expected) => {
  let writes = 0;
  const parts = await partsWith({}, async () => {
    if (++writes <= failures) throw new Error(reason);
  });
  const group = batch(1);
  const result = await parts.record(group, [group[0]]).then(
    () => "recorded",
    (error: Error) => error.message,
  );
  expect([result, writes]).toEqual([expected, expectedWrites]);
});
