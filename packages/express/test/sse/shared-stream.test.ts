import { setImmediate } from "node:timers/promises";
import { type Message, MessageId } from "@pulsewire/client";
import { expect, it } from "vitest";
import { LocatedGap } from "../../src/sse/positions/gaps.ts";
import { PartitionKeys } from "../../src/sse/positions/partition-keys.ts";
import { Positions } from "../../src/sse/positions/positions.ts";
import { SharedStream } from "../../src/sse/shared/shared-stream.ts";

const topic = "persistent://public/default/t";
const keys = new PartitionKeys([topic]);
const options = { history: { maxMessages: 4, maxBytes: 1 }, channelsOf: () => undefined };
const client = { channels: undefined, signal: new AbortController().signal };
const messages = [0, 1, 2].flatMap((entryId) =>
  [0, 1].map((partition) => {
    const messageId = MessageId.of({ ledgerId: partition, entryId });
    return { topic: `${topic}-partition-${partition}`, messageId, data: Buffer.alloc(0) } as Message<Uint8Array>;
  }),
);

it("takes over a reader at any position in the history without gaps or duplicates", async () => {
  const [head, unread] = [Positions.parse("0.e_1.e", keys), [...messages]];
  const source = {
    id: head.toString(),
    next: () => {
      const message = unread.shift();
      if (message !== undefined) head.advance(message);
      source.id = head.toString();
      return Promise.resolve(message);
    },
    close: () => Promise.resolve(),
  };
  // Evicts the first message of each partition.
  const shared = new SharedStream(source, options);
  await setImmediate();
  for (const counts of [0, 1, 2, 3].flatMap((one) => [0, 1, 2, 3].map((other) => [one, other]))) {
    const seen = messages.filter(({ messageId }) => messageId.entryId < (counts[Number(messageId.ledgerId)] ?? 0));
    const positions = Positions.parse("1.e_0.e", keys);
    for (const message of seen) positions.advance(message);
    const cursor = shared.joinAt(positions, client);
    expect(cursor === undefined, String(counts)).toBe(counts.includes(0));
    if (cursor === undefined) continue;
    for (const message of messages.filter((each) => !seen.includes(each))) expect(await cursor.next()).toBe(message);
    expect([await cursor.next(), cursor.id]).toEqual([undefined, source.id]);
  }
});

it.each([
  ["0.e", true],
  ["0.4.8.-1", true],
  ["0.5.1.3", true],
  ["0.5.1.-1", false],
  ["0.5.2.-1", false],
])("repeats a deletion only to a client that has not passed it, at %s", async (id, isRepeated) => {
  const message = {
    topic,
    messageId: MessageId.of({ ledgerId: 5, entryId: 2 }),
    data: Buffer.alloc(0),
  } as Message<unknown>;
  const unread = [LocatedGap.before("EXPIRED", message), message];
  const source = {
    get id() {
      return unread.length > 0 ? "0.e" : "0.5.2.-1";
    },
    next: () => Promise.resolve(unread.shift()),
    close: () => Promise.resolve(),
  };
  const shared = new SharedStream(source, options);
  const early = shared.joinLatest(client, Positions.parse(id, keys));
  await setImmediate();
  for (const cursor of [early, shared.joinAt(Positions.parse(id, keys), client)]) {
    expect((await cursor?.next()) instanceof LocatedGap).toBe(isRepeated);
  }
  await shared.close();
});

it("starts a shared reader where it misses nothing for either client", () => {
  const floor = (entryId: number): Positions => {
    const positions = Positions.parse("0.e", keys);
    positions.raiseFloor(topic, MessageId.of({ ledgerId: 5, entryId }));
    return positions;
  };
  const earliest = (one: string, other: string): string =>
    String(Positions.parse(one, keys).earliestWith(Positions.parse(other, keys)));
  expect(earliest("0.5.2.-1_1.6.1.0", "0.5.2.3_1.6.4.-1")).toBe(String(Positions.parse("0.5.2.3_1.6.1.0", keys)));
  // A floor can be after the messages of a transaction that was open.
  expect(String(floor(7).earliestWith(Positions.parse("0.5.2.3", keys)))).toBe(String(floor(1)));
  expect(String(floor(1).earliestWith(Positions.parse("0.5.4.-1", keys)))).toBe(String(floor(1)));
});
