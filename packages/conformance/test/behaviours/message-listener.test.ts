import type { Consumer, Message } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, sendAll } from "../../src/suite/receiving.ts";

const textOf = (message: Message<Uint8Array>): string => message.data.toString();
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

onEachBroker("a message listener", (behaviour) => {
  behaviour("is called sequentially with every message in order", async ({ connect, topic }) => {
    const client = connect();
    const texts: string[] = [];
    let inFlight = 0;
    let maxInFlight = 0;
    const messageListener = async (message: Message<Uint8Array>, self: Consumer<Uint8Array>): Promise<void> => {
      maxInFlight = Math.max(maxInFlight, ++inFlight);
      await sleep(1);
      texts.push(textOf(message));
      await self.acknowledge(message);
      inFlight -= 1;
    };
    const consumer = await client.subscribe({ topic, subscription: "s", messageListener, receiverQueueSize: 10 });
    await sendAll(await client.createProducer({ topic }), numbered(200));
    await expect.poll(() => texts.length, { timeout: 20_000 }).toBe(200);
    expect(texts).toEqual(numbered(200));
    expect(maxInFlight).toBe(1);
    await expect(consumer.receive()).rejects.toMatchObject({ code: "NOT_ALLOWED" });
    await expect(consumer.batchReceive()).rejects.toMatchObject({ code: "NOT_ALLOWED" });
    expect(() => consumer.messages()).toThrow(/messageListener/);
  });

  behaviour("preserves per-key order across concurrent calls", async ({ connect, topic }) => {
    const client = connect();
    const byKey = new Map<string, number[]>();
    let inFlight = 0;
    let maxInFlight = 0;
    let count = 0;
    await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Key_Shared",
      listenerConcurrency: 8,
      messageListener: async (message, self) => {
        maxInFlight = Math.max(maxInFlight, ++inFlight);
        const [key = "", number] = textOf(message).split(" ");
        await sleep(Math.random() * 5);
        byKey.set(key, [...(byKey.get(key) ?? []), Number(number)]);
        await self.acknowledge(message);
        inFlight -= 1;
        count += 1;
      },
    });
    const producer = await client.createProducer({ topic, batchingType: "KeyBased" });
    const sends: Promise<unknown>[] = [];
    for (let i = 0; i < 300; i++) {
      sends.push(producer.send({ value: Buffer.from(`k${i % 10} ${i}`), key: `k${i % 10}` }));
    }
    await Promise.all(sends);
    await expect.poll(() => count, { timeout: 20_000 }).toBe(300);
    expect(maxInFlight).toBeGreaterThan(1);
    for (const numbers of byKey.values()) expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
  });

  behaviour("continues after an error and receives the failed message again", async ({ connect, topic }) => {
    const client = connect();
    const calls: string[] = [];
    const errors: unknown[] = [];
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 200,
      messageListener: (message, self) => {
        calls.push(textOf(message));
        if (message.redeliveryCount === 0 && textOf(message) === "bad") throw new Error("not today");
        if (message.redeliveryCount === 0 && textOf(message) === "worse") return Promise.reject(new Error("nor now"));
        return self.acknowledge(message);
      },
    });
    consumer.on("listenerError", ({ error }) => errors.push((error as Error).message));
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    await sendAll(producer, ["bad", "worse", "good"]);
    await expect.poll(() => calls.length, { timeout: 10_000 }).toBe(5);
    expect(calls.slice(0, 3)).toEqual(["bad", "worse", "good"]);
    expect(calls.slice(3).toSorted()).toEqual(["bad", "worse"]);
    expect(errors).toEqual(["not today", "nor now"]);
  });

  behaviour("can close its own consumer and is not called again", async ({ connect, topic, newTopic }) => {
    const client = connect();
    const otherTopic = newTopic();
    for (const name of [topic, otherTopic]) {
      let calls = 0;
      let onClosed = (): void => {};
      const closed = new Promise<void>((resolve) => {
        onClosed = resolve;
      });
      await client.subscribe({
        ...(name === topic ? { topic } : { topics: [name, newTopic()] }),
        subscription: "s",
        messageListener: async (message, self) => {
          calls += 1;
          await self.acknowledge(message);
          await self.close();
          onClosed();
        },
      });
      await sendAll(await client.createProducer({ topic: name }), numbered(10));
      await closed;
      await sleep(100);
      expect(calls).toBe(1);
    }
  });

  behaviour("applies backpressure when slow, leaving the backlog to other consumers", async ({ connect, topic }) => {
    const client = connect();
    const options = { topic, subscription: "s", subscriptionType: "Shared", receiverQueueSize: 5 } as const;
    let onEnd = (): void => {};
    const ended = new Promise<void>((resolve) => {
      onEnd = resolve;
    });
    const slow = await client.subscribe({ ...options, messageListener: () => ended });
    await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(200));
    const next = await client.subscribe(options);
    for (let received = 0; received < 195; received++) {
      await next.acknowledge(await next.receive({ timeoutMs: 10_000 }));
    }
    expect(slow.queuedMessages).toBeLessThan(5);
    onEnd();
  });

  behaviour("finishes and acknowledges its current message before close resolves", async ({ connect, topic }) => {
    const client = connect();
    let isDone = false;
    let onCalled = (): void => {};
    const called = new Promise<void>((resolve) => {
      onCalled = resolve;
    });
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      messageListener: async (message, self) => {
        onCalled();
        await sleep(300);
        await self.acknowledge(message);
        isDone = true;
      },
    });
    await sendAll(await client.createProducer({ topic, batchingEnabled: false }), ["a", "b"]);
    await called;
    await consumer.close();
    expect(isDone).toBe(true);
    const next = await client.subscribe({ topic, subscription: "s" });
    expect(textOf(await next.receive({ timeoutMs: 10_000 }))).toBe("b");
  });
});

onEachBroker("batchReceive", (behaviour) => {
  behaviour("stops at maxNumMessages or maxNumBytes", async ({ connect, topic }) => {
    const client = connect();
    const options = { topic, subscriptionType: "Shared" } as const;
    const batchReceivePolicy = { maxNumMessages: 7, timeoutMs: 10_000 };
    const byNumber = await client.subscribe({ ...options, subscription: "n", batchReceivePolicy });
    const byBytes = await client.subscribe({
      ...options,
      subscription: "b",
      batchReceivePolicy: { maxNumBytes: 10, timeoutMs: 10_000 },
    });
    await sendAll(await client.createProducer({ topic }), ["aaaa", "bbbb", "cccc", "d", "e", "f", "g", "h"]);
    const batch = await byNumber.batchReceive();
    expect(batch.map(textOf)).toEqual(["aaaa", "bbbb", "cccc", "d", "e", "f", "g"]);
    await byNumber.acknowledge(batch);
    expect((await byBytes.batchReceive()).map(textOf)).toEqual(["aaaa", "bbbb", "cccc"]);
  });

  behaviour("returns at the timeout, even with no messages", async ({ connect, newTopic }) => {
    const client = connect();
    const consumer = await client.subscribe({ topics: [newTopic(), newTopic()], subscription: "s" });
    expect(await consumer.batchReceive()).toEqual([]);
    const [first = ""] = consumer.topics.keys();
    await sendAll(await client.createProducer({ topic: first }), ["a", "b"]);
    const texts: string[] = [];
    while (texts.length < 2) texts.push(...(await consumer.batchReceive()).map(textOf));
    expect(texts).toEqual(["a", "b"]);
  });

  behaviour("returns batches larger than the receiver queue", async ({ connect, topic }) => {
    const client = connect();
    const batchReceivePolicy = { maxNumMessages: 300, timeoutMs: 20_000 };
    const consumer = await client.subscribe({ topic, subscription: "s", receiverQueueSize: 50, batchReceivePolicy });
    const batches = Promise.all([consumer.batchReceive(), consumer.batchReceive()]);
    await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(600));
    expect((await batches).flat().map(textOf)).toEqual(numbered(600));
  });

  behaviour("resolves concurrent calls in order", async ({ connect, topic }) => {
    const client = connect();
    const batchReceivePolicy = { maxNumMessages: 2, timeoutMs: 10_000 };
    const consumer = await client.subscribe({ topic, subscription: "s", batchReceivePolicy });
    const batches = Promise.all([consumer.batchReceive(), consumer.batchReceive(), consumer.batchReceive()]);
    await sendAll(await client.createProducer({ topic }), numbered(6));
    const texts = numbered(6);
    const pairs = [texts.slice(0, 2), texts.slice(2, 4), texts.slice(4)];
    expect((await batches).map((batch) => batch.map(textOf))).toEqual(pairs);
  });

  behaviour("rejects on abort and when the consumer or client closes", async (context) => {
    const { connect, newTopic } = context;
    const client = connect();
    const batchReceivePolicy = { timeoutMs: 0, maxNumMessages: 10 };
    const options = { subscription: "s", batchReceivePolicy };
    const one = await client.subscribe({ ...options, topic: newTopic() });
    const other = await client.subscribe({ ...options, topics: [newTopic(), newTopic()] });
    const signal = AbortSignal.timeout(100);
    await expect(one.batchReceive({ signal })).rejects.toMatchObject({ name: "TimeoutError" });
    const [byConsumer, byClient] = [one.batchReceive(), other.batchReceive()];
    await one.close();
    await expect(byConsumer).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    await client.close();
    await expect(byClient).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  });
});
