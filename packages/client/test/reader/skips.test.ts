import { MessageId } from "@pulsewire/protocol";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { Reader } from "../../src/reader/reader.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { chunk, damaged, single } from "../consumer/entries.ts";
import { reactions } from "../util/manual-clock.ts";

const PARTS = ["x", "y"];
const bad = (entry: number) => damaged(single(entry, "b"));
const encrypted = (entry: number) =>
  single(entry, "b", { metadata: { encryptionKeys: [{ key: "k", value: Buffer.from("k") }] } });
const large = (entry: number) => single(entry, "b", { metadata: { compression: 1, uncompressedSize: 2 ** 30 } });
/** With room for one incomplete message, "v" evicts "u". */
const interleaved = [
  chunk(1, "u", 0, PARTS),
  chunk(2, "v", 0, PARTS),
  chunk(3, "v", 1, PARTS),
  chunk(4, "u", 1, PARTS),
];

/** Returns a broker whose topic ends at that entry, and the warnings that its clients print. */
function setUp(entryId: number) {
  const broker = new FakeConsumerBroker();
  broker.prepare = ({ answers }) =>
    answers.set("GET_LAST_MESSAGE_ID", () => ({ lastMessageId: { ledgerId: 1, entryId } }));
  const warnings: string[] = [];
  const spy = vi.spyOn(process, "emitWarning").mockImplementation((text, options) => {
    warnings.push(`${(options as { code?: string }).code} ${String(text)}`);
  });
  onTestFinished(() => spy.mockRestore());
  return { broker, warnings };
}

/** Returns the value or the error's code of each read. */
async function readAll(reader: Reader<string>): Promise<unknown[]> {
  const seen: unknown[] = [];
  while (await reader.hasMessageAvailable()) seen.push(await reader.readNext().then(({ value }) => value, codeOf));
  return seen;
}

const codeOf = (error: unknown): unknown => (error as { code: unknown }).code;

describe("a message that a reader skips", () => {
  it.each([
    ["is damaged", [bad(1), single(2, "c")], ["CHECKSUM", "c"], {}],
    ["is too large", [large(1), single(2, "c")], ["INVALID_MESSAGE", "c"], {}],
    ["cannot be decrypted", [encrypted(1), single(2, "c")], ["CRYPTO", "c"], {}],
    ["ends the topic", [bad(1), large(2)], ["CHECKSUM", "INVALID_MESSAGE"], {}],
    ["is damaged despite DISCARD", [encrypted(1), bad(2)], ["CHECKSUM"], { cryptoFailureAction: "DISCARD" }],
    ["is evicted", interleaved, ["INVALID_MESSAGE", "xy"], { maxPendingChunkedMessages: 1 }],
  ] as const)("rejects one read, in order, if it %s", async (_, entries, expected, options) => {
    const { broker } = setUp(entries.length);
    const reader = await broker.read(options);
    broker.connection.deliver(single(0, "a"), ...entries);
    expect(await readAll(reader)).toEqual(["a", ...expected]);
  });

  it("ends a waiting loop with its id and the remedy, and the iterator continues", async () => {
    const { broker, warnings } = setUp(1);
    const messages = (await broker.read()).messages();
    const next = messages.next();
    broker.connection.deliver(bad(0), single(1, "c"));
    await expect(next).rejects.toThrow(/entry 1:0 .*skipListener/);
    expect([(await messages.next()).value?.value, warnings]).toEqual(["c", []]);
  });

  it("goes to a listener that is added before the read", async () => {
    const { broker } = setUp(3);
    const reader = await broker.read();
    broker.connection.deliver(bad(0), single(1, "a"), bad(2));
    const ids: unknown[] = [];
    reader.on("gap", () => ids.push("gap"));
    reader.on("unreadableMessage", ({ messageId }) => ids.push(messageId.entry));
    broker.connection.deliver(bad(3));
    expect([await readAll(reader), ids]).toEqual([["a"], [0, 2, 3]]);
  });

  describe.each(["before", "after"])("as chunks, with listeners added %s they arrive", (when) => {
    it.each([
      [["unreadableMessage"], "unreadableMessage"],
      [["chunksDiscarded"], "chunksDiscarded"],
      [["chunksDiscarded", "unreadableMessage"], "chunksDiscarded"],
    ] as const)("goes to one of %j", async (names, expected) => {
      const { broker, warnings } = setUp(3);
      const reader = await broker.read({ maxPendingChunkedMessages: 1 });
      const deliver = () => broker.connection.deliver(...interleaved.slice(0, 3));
      const heard: string[] = [];
      if (when === "after") deliver();
      for (const name of names) reader.on(name, () => heard.push(name));
      if (when === "before") deliver();
      expect([await readAll(reader), heard, warnings]).toEqual([["xy"], [expected], []]);
    });
  });

  it.each([
    ["it precedes the start", bad(0), { startMessageId: new MessageId(1, 0) }],
    ["the reader starts between its chunks", chunk(0, "u", 1, PARTS), {}],
    ["its producer never finished it", chunk(0, "u", 0, PARTS), {}],
  ])("is no error if %s", async (_, entry, options) => {
    const { broker, warnings } = setUp(1);
    const reader = await broker.read(options);
    broker.connection.deliver(entry, single(1, "c"));
    await broker.clock.advance(180_000);
    expect([await readAll(reader), warnings]).toEqual([["c"], []]);
  });

  it("rejects once across a reconnect", async () => {
    const { broker } = setUp(2);
    const reader = await broker.read();
    broker.connection.deliver(single(0, "a"), bad(1));
    broker.connection.close();
    (await broker.reconnect()).deliver(bad(1), single(2, "c"));
    expect(await readAll(reader)).toEqual(["a", "CHECKSUM", "c"]);
  });

  it("is forgotten by a seek", async () => {
    const { broker } = setUp(3);
    const reader = await broker.read();
    broker.connection.deliver(bad(0), single(1, "a"), bad(2));
    const seek = reader.seek(new MessageId(1, 2));
    await reactions();
    broker.connection.close();
    const connection = await broker.reconnect();
    await seek;
    connection.deliver(single(3, "c"));
    expect(await readAll(reader)).toEqual(["c"]);
  });

  it("is printed once 100 errors are pending", async () => {
    const { broker, warnings } = setUp(100);
    const reader = await broker.read();
    broker.connection.deliver(...Array.from({ length: 101 }, (_, entry) => bad(entry)));
    expect([(await readAll(reader)).length, warnings]).toEqual([100, [expect.stringContaining("entry 1:100 ")]]);
  });
});

it.each([
  ["a consumer", (broker: FakeConsumerBroker) => broker.subscribe()],
  ["a readerListener", (broker: FakeConsumerBroker) => broker.read({ readerListener() {} })],
])("prints what %s skips, unless a listener gets it", async (_, open) => {
  const { broker, warnings } = setUp(1);
  const source: { on(name: "unreadableMessage", listener: () => void): void } = await open(broker);
  broker.connection.deliver(bad(0));
  source.on("unreadableMessage", () => {});
  broker.connection.deliver(bad(1));
  expect(warnings).toEqual([expect.stringMatching(/^PULSEWIRE_SKIPPED_MESSAGE .*default\/t: .*entry 1:0 /)]);
});
