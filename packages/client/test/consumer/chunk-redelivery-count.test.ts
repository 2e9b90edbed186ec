import { describe, expect, it, vi } from "vitest";
import { FakeConsumerBroker, takeAll } from "./consumer-fixture.ts";
import { chunk } from "./entries.ts";

const PARTS = ["ab", "cd", "e"];

describe.each(["Shared", "Key_Shared"] as const)(
  "the redelivery count of a chunked message on %s",
  (subscriptionType) => {
    async function setUp() {
      const broker = new FakeConsumerBroker();
      // A dead letter starts with a schema lookup.
      const onDeadLetter = vi.fn(() => new Promise(() => {}));
      Object.assign(broker.context.lookup, { schema: onDeadLetter });
      const consumer = await broker.subscribe({
        subscriptionType,
        deadLetterPolicy: { maxRedeliverCount: 2 },
        negativeAckRedeliveryDelayMs: 100,
        maxPendingChunkedMessages: 1,
      });
      /** Delivers chunks with the number of times that each was requested, as a broker does. */
      const deliver = async (...ids: number[]): Promise<void> => {
        const requested = broker.connection.redeliveries.flatMap(({ messageIds = [] }) => messageIds);
        for (const id of ids) {
          const redeliveryCount = requested.filter(({ entryId }) => entryId === id).length;
          const metadata = { schemaVersion: new Uint8Array(8) };
          broker.connection.deliver(chunk(id, "u", id, PARTS, { redeliveryCount, metadata }));
        }
        await broker.clock.advance(400);
      };
      const evict = async (): Promise<void> => {
        await deliver(0);
        broker.connection.deliver(chunk(9, "v", 0, PARTS));
        await deliver(1, 2);
      };
      return { broker, consumer, deliver, evict, onDeadLetter };
    }

    it("excludes requests for a chunk that arrived early", async () => {
      const { consumer, deliver, onDeadLetter } = await setUp();
      for (const id of [0, 2, 2, 2, 1, 2]) await deliver(id);
      expect(await takeAll(consumer)).toMatchObject([{ value: "abcde", redeliveryCount: 0 }]);
      expect(onDeadLetter).not.toHaveBeenCalled();
    });

    it("stays 0 for a queued message whose last chunk arrives twice", async () => {
      const { broker, consumer, deliver } = await setUp();
      await deliver(0, 1, 2, 2);
      expect(broker.connection.redeliveries).toMatchObject([{ messageIds: [{ entryId: 2 }] }]);
      expect(await takeAll(consumer)).toMatchObject([{ value: "abcde", redeliveryCount: 0 }]);
    });

    it("does not end a final delivery when the last chunk arrives twice", async () => {
      const { broker, consumer, deliver, onDeadLetter } = await setUp();
      for (let round = 0; round < 2; round++) {
        await deliver(0, 1, 2);
        consumer.negativeAcknowledge(await takeAll(consumer));
        await broker.clock.advance(400);
      }
      await deliver(0, 1, 2);
      const messages = await takeAll(consumer);
      await deliver(2);
      expect(onDeadLetter).not.toHaveBeenCalled();
      consumer.negativeAcknowledge(messages);
      await broker.clock.advance(400);
      expect(onDeadLetter).toHaveBeenCalledOnce();
    });

    it("excludes an eviction", async () => {
      const { consumer, deliver, evict } = await setUp();
      await evict();
      await deliver(0, 1, 2);
      expect(await takeAll(consumer)).toMatchObject([{ value: "abcde", redeliveryCount: 0 }]);
    });

    it.each([false, true])("allows exactly maxRedeliverCount redeliveries (evicted: %s)", async (isEvicted) => {
      const { broker, consumer, deliver, evict, onDeadLetter } = await setUp();
      if (isEvicted) await evict();
      for (const redeliveryCount of [0, 1, 2]) {
        await deliver(0, 1, 2);
        const messages = await takeAll(consumer);
        expect(messages).toMatchObject([{ redeliveryCount }]);
        expect(onDeadLetter).not.toHaveBeenCalled();
        consumer.negativeAcknowledge(messages);
        await broker.clock.advance(400);
      }
      expect(onDeadLetter).toHaveBeenCalledOnce();
    });
  },
);
