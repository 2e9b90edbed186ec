import { setImmediate } from "node:timers/promises";
import { type Message, MessageId } from "@pulsewire/client";
import { expect, it } from "vitest";
import { Gap } from "../../src/sse/gaps.ts";
import { PartitionKeys } from "../../src/sse/partition-keys.ts";
import { Positions } from "../../src/sse/positions.ts";
import { SharedStream } from "../../src/sse/shared-stream.ts";
import type { ReaderFeed } from "../../src/sse/stream-feed.ts";

const topic = "persistent://public/default/t";
const keys = new PartitionKeys([topic]);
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
  const shared = new SharedStream(source, { maxMessages: 4, maxBytes: 1 });
  await setImmediate();
  for (const counts of [0, 1, 2, 3].flatMap((one) => [0, 1, 2, 3].map((other) => [one, other]))) {
    const seen = messages.filter(({ messageId }) => messageId.entryId < (counts[Number(messageId.ledgerId)] ?? 0));
    const positions = Positions.parse("1.e_0.e", keys);
    for (const message of seen) positions.advance(message);
    const own = { positions, id: positions.toString(), isAtEnd: () => Promise.resolve(false) } as ReaderFeed;
    const cursor = await shared.takeOver(own, new AbortController().signal);
    expect(cursor === undefined, String(counts)).toBe(counts.includes(0));
    if (cursor === undefined) continue;
    for (const message of messages.filter((each) => !seen.includes(each))) expect(await cursor.next()).toBe(message);
    expect([await cursor.next(), cursor.id]).toEqual([undefined, source.id]);
  }
});

it.each([
  ["0.e", new Gap("EXPIRED")],
  ["0.0.0.-1", undefined],
])("repeats a deletion only to a reader that has not passed it, at %s", async (id, expected) => {
  const unread = [new Gap("EXPIRED"), messages[0]];
  const source = {
    get id() {
      return unread.length > 0 ? "0.e" : "0.0.0.-1";
    },
    next: () => Promise.resolve(unread.shift()),
    close: () => Promise.resolve(),
  };
  const shared = new SharedStream(source, { maxMessages: 4, maxBytes: 1 });
  await setImmediate();
  const own = { positions: Positions.parse(id, keys), id } as ReaderFeed;
  expect(await (await shared.takeOver(own, new AbortController().signal))?.next()).toEqual(expected);
  await shared.close();
});
