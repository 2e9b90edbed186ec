import type { MessageId } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { ConsumerInterceptor } from "../../src/consumer/interceptors.ts";
import type { Message } from "../../src/message.ts";
import { outcome } from "../test-kit.ts";
import { reactions } from "../util/manual-clock.ts";
import { FakeConsumerBroker } from "./consumer-fixture.ts";
import { batch, single, texts } from "./entries.ts";
import { TopicsFixture } from "./multi-topics/topics-fixture.ts";

/** Returns a copy with a different value and the same id. */
function renamed(message: Message<string>, suffix: string): Message<string> {
  const { messageId, topic, data, value } = message;
  return { ...message, messageId, topic, data, value: `${value}${suffix}` };
}

describe("consumer interceptors", () => {
  it("run before receive(), batchReceive() and iteration", async () => {
    const broker = new FakeConsumerBroker();
    const adding = (suffix: string): ConsumerInterceptor<string> => ({
      beforeConsume: (_consumer, message) => renamed(message, suffix),
    });
    const consumer = await broker.subscribe({
      interceptors: [adding("-x"), adding("-y")],
      batchReceivePolicy: { maxNumMessages: 2 },
    });
    const waiting = consumer.receive();
    broker.connection.deliver(batch(0, texts("m", 6)));
    expect((await waiting).value).toBe("m0-x-y");
    expect((await consumer.receive()).value).toBe("m1-x-y");
    expect((await consumer.batchReceive()).map(({ value }) => value)).toEqual(["m2-x-y", "m3-x-y"]);
    for await (const message of consumer) {
      expect(message.value).toBe("m4-x-y");
      await consumer.acknowledgeCumulative(message);
      break;
    }
    await broker.clock.advance(100);
    // 32: index 5 of 6 is left.
    expect(broker.connection.acked).toEqual(["<=1:0[32]"]);
  });

  it("are notified of acknowledgements, redeliveries and close", async () => {
    const broker = new FakeConsumerBroker();
    const calls: string[] = [];
    const record =
      (name: string) =>
      (_consumer: unknown, ids: MessageId | readonly MessageId[], error?: unknown): void => {
        const list = Array.isArray(ids) ? (ids as readonly MessageId[]) : [ids as MessageId];
        calls.push([name, ...list.map(String), ...(error === undefined ? [] : ["failed"])].join(" "));
      };
    const consumer = await broker.subscribe({
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 1000,
      ackTimeoutMs: 5000,
      interceptors: [
        {
          onAcknowledge: record("acknowledged"),
          onNegativeAcksSend: record("negative"),
          onAckTimeoutSend: record("timeout"),
          close: () => calls.push("closed"),
        },
      ],
    });
    broker.connection.deliver(single(0, "a"), single(1, "b"), single(2, "c"));
    await consumer.acknowledge(await consumer.receive());
    consumer.negativeAcknowledge(await consumer.receive());
    await consumer.receive();
    await broker.clock.advance(10_000);
    await Promise.all([consumer.close(), consumer.close()]);
    expect(calls).toEqual(["acknowledged 1:0:-1", "negative 1:1:-1", "timeout 1:2:-1", "closed"]);
  });

  it("do not affect the consumer when they throw or reject", async () => {
    const broker = new FakeConsumerBroker();
    const fail = (): never => {
      throw new Error("broken");
    };
    const reject = (async () => fail()) as unknown as () => never;
    const interceptors = [fail, reject].map((method) => ({
      beforeConsume: method,
      onAcknowledge: method,
      close: method,
    }));
    const consumer = await broker.subscribe({ interceptors });
    broker.connection.deliver(single(0, "a"));
    const message = await consumer.receive();
    expect(message.value).toBe("a");
    await consumer.acknowledge(message);
    const waiting = consumer.receive();
    await consumer.close();
    expect(await outcome(waiting)).toBe("ALREADY_CLOSED");
  });

  it("receive the parent of a partitioned consumer and are closed once", async () => {
    const fixture = new TopicsFixture();
    fixture.partitions.set("persistent://public/default/t", 2);
    const seen: unknown[] = [];
    const consumer = await fixture.subscribe({
      topic: "t",
      interceptors: [
        {
          beforeConsume: (of, message) => {
            seen.push(of);
            return message;
          },
          onAcknowledge: (of) => void seen.push(of),
          close: () => seen.push("closed"),
        },
      ],
    });
    fixture.of("t-partition-1").deliver(single(0, "a"));
    await consumer.acknowledge(await consumer.receive());
    await reactions();
    await consumer.close();
    expect(seen).toEqual([consumer, consumer, "closed"]);
  });
});
