import { MessageId } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { BrokerMetadataError, NotAllowedError } from "../../src/errors.ts";
import { reactions } from "../util/manual-clock.ts";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { chunk, single } from "./entries.ts";

const PARTS = ["a", "b"];

async function seekToEntry9() {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ startMessageIdInclusive: true });
  await consumer.seek(new MessageId(1, 9));
  const seeks = (): number => broker.connection.log.filter((type) => type === "SEEK").length;
  return { broker, consumer, seeks };
}

describe("the search for a first chunk", () => {
  it("takes one more seek if the chunks are adjacent, and keeps later messages behind", async () => {
    const { broker, consumer, seeks } = await seekToEntry9();
    broker.connection.deliver(chunk(9, "u", 1, PARTS), single(10, "next"));
    await reactions();
    expect(broker.connection.requests.at(-1)?.body).toMatchObject({ messageId: { ledgerId: 1, entryId: 8 } });
    broker.connection.deliver(chunk(8, "u", 0, PARTS), chunk(9, "u", 1, PARTS), single(10, "next"));
    expect(values(await takeAll(consumer))).toEqual(["ab", "next"]);
    expect(seeks()).toBe(2);
  });

  it("does not rewind a non-durable subscription after an unload has interrupted its seek", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ startMessageIdInclusive: true, subscriptionMode: "NonDurable" });
    await consumer.seek(new MessageId(1, 9));
    const { connection } = broker;
    connection.answers.set("SEEK", () => {
      connection.closeConsumer();
      return Promise.reject(new BrokerMetadataError("Consumer not found"));
    });
    connection.deliver(chunk(9, "u", 1, PARTS));
    await reactions();
    await broker.clock.advance(50);
    broker.connection.deliver(chunk(8, "u", 0, PARTS), chunk(9, "u", 1, PARTS));
    expect(values(await takeAll(consumer))).toEqual(["ab"]);
    await broker.clock.advance(5000);
    expect(broker.connection.log).not.toContain("SEEK");
  });

  it("continues on a durable subscription if an unload makes it retry a wrong guess", async () => {
    const { broker, consumer } = await seekToEntry9();
    const { connection } = broker;
    connection.answers.set("SEEK", () => {
      connection.closeConsumer();
      return Promise.reject(new BrokerMetadataError("Consumer not found"));
    });
    connection.deliver(chunk(9, "u", 1, PARTS));
    await reactions();
    await broker.clock.advance(50);
    broker.connection.deliver(chunk(9, "u", 1, PARTS));
    await broker.clock.advance(5000);
    expect(broker.connection.requests.at(-1)?.body).toMatchObject({ messageId: { ledgerId: 1, entryId: 5 } });
    broker.connection.deliver(chunk(7, "u", 0, PARTS), chunk(9, "u", 1, PARTS), single(10, "next"));
    expect(values(await takeAll(consumer))).toEqual(["ab", "next"]);
  });

  it("does not undo a seek that the application has begun", async () => {
    const { broker, consumer, seeks } = await seekToEntry9();
    const seeking = consumer.seek("earliest");
    broker.connection.deliver(chunk(9, "u", 1, PARTS));
    await seeking;
    await reactions();
    broker.connection.deliver(single(0, "first"));
    expect(values(await takeAll(consumer))).toEqual(["first"]);
    expect(seeks()).toBe(2);
  });

  it("resubscribes for the dropped entries if the broker refuses its seek", async () => {
    const { broker, consumer } = await seekToEntry9();
    const { connection } = broker;
    connection.answers.set("SEEK", () => Promise.reject(new NotAllowedError("refused")));
    broker.connection.deliver(chunk(9, "u", 1, PARTS), single(10, "next"));
    await reactions();
    await broker.clock.advance(5000);
    expect(connection.log).toContain("CLOSE_CONSUMER");
    expect(broker.connection).not.toBe(connection);
    broker.connection.deliver(chunk(9, "u", 1, PARTS), single(10, "next"));
    expect(values(await takeAll(consumer))).toEqual(["next"]);
  });
});
