import { TokenAuthentication } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, vi } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

const WAIT = { timeout: 20_000, interval: 10 };

/** Tests for the permissions that dead letters need. */
export function deadLetterGrants(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("needs no grant on the Java client's name for the retry topic", async (context) => {
    const { admin, broker, connect, topic } = context;
    const topics = [`${topic}-b`, `${topic}-a`];
    const granted = [...topics, `${topic}-b-billing-RETRY`];
    for (const name of [...granted, `${topic}-a-billing-RETRY`]) await admin.topics.createNonPartitionedTopic(name);
    for (const name of granted) await admin.topics.grantPermission(name, "billing", ["consume"]);
    const authentication = new TokenAuthentication(broker.token("billing"));
    const deadLetterPolicy = { maxRedeliverCount: 1 };
    const logger = { ...silentLogger, warn: vi.fn() };
    for (const serviceUrl of [broker.serviceUrl, broker.adminUrl]) {
      const client = connect({ serviceUrl, authentication, logger });
      const consumer = await client.subscribe({ topics, subscription: "billing", retryEnable: true, deadLetterPolicy });
      expect([consumer.state, [...consumer.topics.keys()]]).toEqual(["ready", granted]);
      await consumer.close();
    }
    expect(logger.warn).not.toHaveBeenCalled();
  });

  behaviour("names the permission that a dead letter topic lacks, and succeeds once it is granted", async (context) => {
    const { admin, broker, connect, topic } = context;
    const deadLetterTopic = context.newTopic();
    for (const name of [topic, deadLetterTopic]) {
      await admin.topics.createNonPartitionedTopic(name);
      await admin.topics.createSubscription(name, "billing", "earliest");
    }
    await admin.topics.grantPermission(topic, "billing", ["consume"]);
    await admin.topics.grantPermission(deadLetterTopic, "billing", ["produce"]);
    const operator = connect({ authentication: new TokenAuthentication(broker.token("admin")) });
    await (await operator.createProducer({ topic })).send({ value: Buffer.from("unusable") });
    const advice = `grant the role both "produce" and "consume" on ${deadLetterTopic}; it needs "consume" because of the initial subscription "billing"`;

    const logged: string[] = [];
    const log = (text: string, fields?: Readonly<Record<string, unknown>>): void =>
      void logged.push(`${text} ${String(fields?.["error"])}`);
    const logger = { ...silentLogger, warn: log, error: log };
    const authentication = new TokenAuthentication(broker.token("billing"));
    const deadLetterPolicy = { maxRedeliverCount: 1, deadLetterTopic };
    const consumer = await connect({ authentication }).subscribe({
      topic,
      subscription: "billing",
      deadLetterPolicy,
      negativeAckRedeliveryDelayMs: 100,
    });
    const message = await consumer.receive();
    await expect(consumer.deadLetter(message)).rejects.toMatchObject({
      code: "AUTHORIZATION",
      message: expect.stringContaining(advice),
    });
    // Without a logger, the failure of an automatic dead letter is a process warning.
    const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
    context.onEnd(async () => warn.mockRestore());
    consumer.negativeAcknowledge(message);
    consumer.negativeAcknowledge(await consumer.receive());
    await expect.poll(() => warn.mock.calls.map(([text]) => text).join("\n"), WAIT).toContain(advice);
    await consumer.close();

    const retry = { mode: "inline", maxAttempts: 1, minDelayMs: 100, maxDelayMs: 100 } as const;
    const handler = (): Promise<void> => Promise.reject(new Error("unusable"));
    await connect({ authentication, logger }).createWorker({
      topic,
      subscription: "billing",
      retry,
      deadLetter: { topic: deadLetterTopic },
      handler,
    });
    await expect.poll(() => logged.join("\n"), WAIT).toContain(advice);
    await admin.topics.grantPermission(deadLetterTopic, "billing", ["produce", "consume"]);
    const deadLetters = await operator.subscribe({ topic: deadLetterTopic, subscription: "billing" });
    expect((await deadLetters.receive()).data.toString()).toBe("unusable");
  });
}
