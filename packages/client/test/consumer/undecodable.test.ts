import { decodeEntry } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { ProducerMessage } from "../../src/producer-message.ts";
import { nth } from "../test-kit.ts";
import { type Options, start } from "../worker/worker-fixture.ts";
import { FakeConsumerBroker } from "./consumer-fixture.ts";
import { chunk, damaged, single } from "./entries.ts";

const PARTS = ["ab", "cd", "e"];
const badBatch = single(0, "x", { metadata: { numMessagesInBatch: 3, partitionKey: "k" }, charged: 3 });
const keyed = (entry: number, key: string) => single(entry, key, { metadata: { partitionKey: key } });

/** Starts a worker whose dead letters are stored when the test resolves their receipts. */
async function startWorker(options: Options = {}) {
  const warnings = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warnings.mockRestore());
  const handled: unknown[] = [];
  const sends: { readonly bytes: Uint8Array; readonly receipt: Deferred<void> }[] = [];
  const fixture = await start([], { ...options, handler: (value: unknown) => void handled.push(value) });
  const send = ({ value }: ProducerMessage<Uint8Array>): Promise<void> => {
    const receipt = new Deferred<void>();
    sends.push({ bytes: value as Uint8Array, receipt });
    return receipt.promise;
  };
  Object.assign(fixture.broker.context, { createProducer: async () => ({ send, close: async () => {} }) });
  await fixture.advance(1);
  return { ...fixture, handled, sends };
}

describe("a worker with an undecodable entry", () => {
  it.each([
    ["key", ["other"], ["1:2"]],
    ["topic", [], []],
  ] as const)("holds up its %s until the dead letter is stored", async (ordering, early, acked) => {
    const { connection, advance, handled, sends } = await startWorker({ ordering });
    connection.deliver(badBatch, keyed(1, "k"), keyed(2, "other"));
    await advance(5000);
    nth(sends, 0).receipt.reject(new Error("no space"));
    await advance(5000);
    expect([handled, connection.acked]).toEqual([early, acked]);
    expect(nth(sends, 1).bytes).toEqual(badBatch.frame.subarray(badBatch.start));
    nth(sends, 1).receipt.resolve();
    await advance(100);
    expect(handled).toHaveLength(2);
    expect(connection.acked.sort()).toEqual(["1:0", "1:1", "1:2"]);
  });

  it.each([true, false])("acknowledges it while closing only if it is stored in time: %s", async (isStored) => {
    const { worker, connection, advance, sends } = await startWorker();
    connection.deliver(badBatch);
    await advance(100);
    const closed = worker.close({ timeoutMs: 1000 });
    await advance(500);
    if (isStored) nth(sends, 0).receipt.resolve();
    await advance(2000);
    await closed;
    expect(connection.acked).toEqual(isStored ? ["1:0"] : []);
  });

  it.each(["retry", "ack"] as const)("follows onExhausted: %s without dead letters", async (onExhausted) => {
    const retry = { mode: "inline", onExhausted } as const;
    const { connection, advance, handled, sends } = await startWorker({ deadLetter: false, retry });
    connection.deliver(badBatch);
    await advance(100_000);
    expect([handled, sends, connection.acked]).toEqual([[], [], onExhausted === "ack" ? ["1:0"] : []]);
  });

  it.each([true, false])("reads a damaged entry again before it stores it (intact: %s)", async (isIntact) => {
    const { broker, connection, advance, handled, sends } = await startWorker({ concurrency: 2 });
    const entry = single(0, "a");
    connection.deliver(damaged(entry), single(1, "b"));
    await advance(1000);
    expect([handled, sends]).toEqual([[], []]);
    broker.connection.deliver(isIntact ? entry : damaged(entry), single(1, "b"));
    await advance(100);
    expect([handled, sends.length]).toEqual(isIntact ? [["a", "b"], 0] : [["b"], 1]);
  });

  it.each([undefined, 3, 9])(
    "stores all chunks of a message that declares %s of 5 bytes",
    async (totalChunkMsgSize) => {
      const { connection, advance, sends } = await startWorker();
      connection.deliver(...PARTS.map((_, id) => chunk(id, "u", id, PARTS, { metadata: { totalChunkMsgSize } })));
      await advance(100);
      expect([decodeEntry(nth(sends, 0).bytes).payload.toString(), connection.acked]).toEqual(["abcde", []]);
      nth(sends, 0).receipt.resolve();
      await advance(100);
      expect(connection.acked).toEqual(["1:0", "1:1", "1:2"]);
    },
  );
});

describe.each(["Exclusive", "Shared"] as const)("a consumer on %s", (subscriptionType) => {
  const faults = {
    "a wrong checksum": (id: number) => damaged(chunk(id, "u", id, PARTS)),
    "a wrong total": (id: number) => chunk(id, "u", id, PARTS, { metadata: { totalChunkMsgSize: 9 } }),
    "an invalid id": (id: number) => chunk(id, "u", -1, PARTS),
  };
  for (const [name, fault] of Object.entries(faults)) {
    it.each([0, 1, 2])(`keeps all chunks if number %i has ${name}`, async (bad) => {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe({ subscriptionType });
      const events: unknown[] = [];
      consumer.on("unreadableMessage", (event) => events.push(event));
      broker.connection.answers.set("GET_LAST_MESSAGE_ID", () => ({
        lastMessageId: { ledgerId: 1, entryId: 2 },
        consumerMarkDeletePosition: { ledgerId: 1, entryId: -1 },
      }));
      broker.connection.deliver(...PARTS.map((_, id) => (id === bad ? fault(id) : chunk(id, "u", id, PARTS))));
      await broker.clock.advance(300_000);
      expect([broker.connection.acked, events]).toMatchObject([[], [{ isAcknowledged: false }]]);
    });
  }
});
