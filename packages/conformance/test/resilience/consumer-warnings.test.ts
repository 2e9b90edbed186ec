// @module-tag long-on-pulsar
import type { Logger } from "@pulsewire/client";
import { expect, vi } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker, onOwnBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, sendAll } from "../../src/suite/receiving.ts";

const spyLogger = () => ({ debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() }) satisfies Logger;

onOwnBroker("the unacknowledged limit", { config: { maxUnackedMessagesPerConsumer: 10 } }, (behaviour) => {
  behaviour("causes a warning when it stops delivery", async ({ connect, topic }) => {
    const logger = spyLogger();
    const client = connect({ logger });
    const consumer = await client.subscribe({
      topic,
      subscription: "billing",
      subscriptionType: "Shared",
      receiverQueueSize: 4,
    });
    await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(30));
    // Waits for more than the broker will deliver.
    receive(consumer, 30).catch(() => {});
    await eventually(async () => {
      expect(logger.warn).toHaveBeenCalledExactlyOnceWith(
        expect.stringMatching(/"billing".*call acknowledge\(\)/),
        expect.objectContaining({ code: "PULSEWIRE_UNACKED_LIMIT", topic }),
      );
    });
  });
});

onEachBroker("a dead letter", (behaviour) => {
  for (const retryEnable of [false, true]) {
    behaviour(`is logged, with retryEnable ${retryEnable}`, async ({ connect, topic }) => {
      const logger = spyLogger();
      const client = connect({ logger });
      const consumer = await client.subscribe({
        topic,
        subscription: "s",
        subscriptionType: "Shared",
        retryEnable,
        deadLetterPolicy: { maxRedeliverCount: 1, initialSubscriptionName: "kept" },
      });
      await sendAll(await client.createProducer({ topic }), ["bad"]);
      let messageId = "";
      for (let delivery = 0; delivery < 2; delivery++) {
        const message = await consumer.receive();
        messageId = message.messageId.toString();
        if (retryEnable) await consumer.reconsumeLater(message, 0);
        else consumer.negativeAcknowledge(message, { delayMs: 0 });
      }
      await eventually(async () => {
        expect(logger.warn).toHaveBeenCalledExactlyOnceWith(
          expect.stringContaining(`${topic}-s-DLQ`),
          expect.objectContaining({ code: "PULSEWIRE_DEAD_LETTER", messageId }),
        );
      });
    });
  }
});
