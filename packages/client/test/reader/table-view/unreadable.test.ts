import { describe, expect, it } from "vitest";
import type { TableView, UnreadableTableMessage } from "../../../src/reader/table-view/table-view.ts";
import { Schema } from "../../../src/schema/schema.ts";
import { chunk, damaged, single } from "../../consumer/entries.ts";
import { outcome } from "../../test-kit.ts";
import { keyed, TableFixture } from "./table-view-fixture.ts";

/** Fails to decode strings that start with `!`. */
const schema: Schema<string> = {
  ...Schema.string,
  decode: (data) => {
    if (data[0] === 33) throw new Error("too loud");
    return Schema.string.decode(data);
  },
};

type Reads = Readonly<Record<string, (view: TableView<string>) => unknown>>;

const READS_OF_VALUES: Reads = {
  get: (view) => view.get("a"),
  values: (view) => [...view.values()],
  entries: (view) => [...view.entries()],
  iteration: (view) => [...view],
  forEach: (view) => view.forEach(() => {}),
  forEachAndListen: (view) => view.forEachAndListen(({ value }) => value),
};
const READS_OF_KEYS: Reads = {
  has: (view) => view.has("a"),
  size: (view) => view.size,
  keys: (view) => [...view.keys()],
};

const withCode = (code: string): Error => expect.objectContaining({ code });
const encryptionKeys = [{ key: "k", value: Buffer.alloc(8) }];
const encrypted = single(1, "?", { metadata: { partitionKey: "a", encryptionKeys } });
const invalidChunk = chunk(1, "u", 0, ["x", "y"], { metadata: { totalChunkMsgSize: -1 } });

describe("a key whose newest value is unreadable", () => {
  const entries = [keyed(0, "a", "1"), keyed(1, "a", "!"), keyed(2, "b", "2")];

  it.each(Object.entries(READS_OF_VALUES))("throws from %s until it has another value", async (_, read) => {
    const fixture = new TableFixture();
    const view = await fixture.open(entries, { schema });
    expect(() => read(view)).toThrow(withCode("SCHEMA_SERIALIZATION"));
    await fixture.deliver(keyed(3, "a", "3"));
    expect(() => read(view)).not.toThrow();
  });

  it("still counts, and leaves the other keys readable", async () => {
    const fixture = new TableFixture();
    const view = await fixture.open(entries, { schema });
    expect(Object.values(READS_OF_KEYS).map((read) => read(view))).toEqual([true, 2, ["a", "b"]]);
    expect(view.get("b")).toBe("2");
    await fixture.deliver(keyed(3, "a", null));
    expect([...view]).toEqual([["b", "2"]]);
  });

  it("is a change whose value throws, and is reported", async () => {
    const fixture = new TableFixture();
    const events: UnreadableTableMessage[] = [];
    const view = await fixture.open(entries, { schema, unreadableMessageListener: (event) => events.push(event) });
    const heard = new Promise<{ key: string; value: unknown }>((resolve) => view.listen(resolve));
    const next = view.changes().next();
    await fixture.deliver(keyed(3, "b", "!"));
    for (const change of [await heard, (await next).value]) {
      expect(change.key).toBe("b");
      expect(() => change.value).toThrow(withCode("SCHEMA_SERIALIZATION"));
    }
    expect(events).toMatchObject([
      { key: "a", messageId: { entry: 1 }, error: { code: "SCHEMA_SERIALIZATION" } },
      { key: "b", messageId: { entry: 3 } },
    ]);
  });
});

describe.each([
  ["cannot be decrypted", encrypted, "CRYPTO", { cryptoFailureAction: "DISCARD" }],
  ["is damaged", damaged(keyed(1, "a", "2")), "INVALID_MESSAGE", { unreadableMessageListener: () => {} }],
  ["is an invalid chunk", invalidChunk, "INVALID_MESSAGE", { unreadableMessageListener: () => {} }],
] as const)("an entry that %s", (_, entry, code, skipping) => {
  const [remedy = ""] = Object.keys(skipping);

  it("rejects a new view, and names the remedy", async () => {
    const fixture = new TableFixture();
    fixture.lastEntry = 2;
    const failure = fixture.create().catch((error: unknown) => error);
    await fixture.deliver(keyed(0, "a", "1"), entry, keyed(2, "b", "1"));
    expect(await failure).toMatchObject({ code, message: expect.stringContaining(remedy) });
    expect(fixture.broker.connection.hasConsumer).toBe(false);
    expect(fixture.broker.clock.pendingTimers).toBe(0);
  });

  it("makes every read of an open view throw", async () => {
    const fixture = new TableFixture();
    const view = await fixture.open([keyed(0, "a", "1")]);
    await fixture.deliver(entry);
    for (const read of Object.values({ ...READS_OF_VALUES, ...READS_OF_KEYS })) {
      expect(() => read(view)).toThrow(withCode(code));
    }
    expect(await outcome(view.refresh())).toBe(code);
  });

  it(`is skipped with ${remedy}`, async () => {
    expect([...(await new TableFixture().open([keyed(0, "a", "1"), entry], skipping))]).toEqual([["a", "1"]]);
  });
});

it.each([{}, { skipListener() {} }, { autoAckOldestChunkedMessageOnQueueFull: true }])(
  "rejects a view that evicts a chunked message, with %o",
  async (options) => {
    const fixture = new TableFixture();
    fixture.lastEntry = 2;
    const created = fixture.create({ maxPendingChunkedMessages: 1, ...options }).catch((error: unknown) => error);
    await fixture.deliver(chunk(0, "u", 0, ["x", "y"]), chunk(1, "v", 0, ["x", "y"]), chunk(2, "v", 1, ["x", "y"]));
    expect(await created).toMatchObject({ code: "INVALID_MESSAGE", message: expect.stringContaining("evicted") });
  },
);

it("opens a view whose topic begins with the last chunk of a deleted message", async () => {
  expect([...(await new TableFixture().open([chunk(0, "u", 1, ["x", "y"]), keyed(1, "a", "1")]))]).toEqual([
    ["a", "1"],
  ]);
});

it("rejects a view that lacks its private key, even with a listener", async () => {
  const fixture = new TableFixture();
  fixture.lastEntry = 1;
  const failure = fixture.create({ unreadableMessageListener: () => {} }).catch((error: unknown) => error);
  await fixture.deliver(keyed(0, "a", "1"), encrypted);
  expect(await failure).toMatchObject({ code: "CRYPTO" });
});
