import { describe, expect, it } from "vitest";
import { AuthorizationError, TimeoutError, TopicNotFoundError } from "../../src/errors.ts";
import { TOPIC } from "../test-kit.ts";
import { FakeConsumerBroker } from "./consumer-fixture.ts";
import { batch } from "./entries.ts";

async function start(serverVersion = "Pulsar Server4.0.7", subscription = "s") {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ subscription, subscriptionType: "Shared", acknowledgmentGroupTimeMs: 0 });
  const { connection } = broker;
  Object.assign(connection, { serverVersion, features: { supportsGetPartitionedMetadataWithoutAutoCreation: true } });
  const log: { error: Error | undefined; lookups: unknown[] } = { error: new TopicNotFoundError(""), lookups: [] };
  connection.answers.set("PARTITIONED_METADATA", (body) => {
    log.lookups.push(body);
    if (log.error !== undefined) throw log.error;
    return {};
  });
  /** Delivers and acknowledges the second of two messages. */
  const handleRest = async (entry: number): Promise<void> => {
    connection.deliver(batch(entry, ["a", "b"], { ackSet: [2] }));
    await consumer.acknowledge(await consumer.receive());
  };
  return { broker, connection, consumer, log, handleRest };
}

describe("the rest of a batch", () => {
  it("completes its entry only until the subscription uses transactions", async () => {
    const { connection, log, handleRest } = await start();
    await handleRest(0);
    log.error = undefined;
    await handleRest(1);
    expect(connection.acked).toEqual(["1:0", "1:1[1]"]);
  });

  it("does not complete its entry after a failed check, which is repeated a minute later", async () => {
    const { broker, connection, log, handleRest } = await start();
    log.error = new AuthorizationError("denied");
    await handleRest(0);
    log.error = new TopicNotFoundError("");
    await handleRest(1);
    await broker.clock.advance(60_000);
    await handleRest(2);
    expect(connection.acked).toEqual(["1:0[1]", "1:1[1]", "1:2"]);
  });

  it("completes its entry if the first lookup times out", async () => {
    const { broker, connection, log, handleRest } = await start();
    log.error = new TimeoutError("no answer");
    const handled = handleRest(0);
    await broker.clock.advance(10);
    log.error = new TopicNotFoundError("");
    await broker.clock.advance(1000);
    await handled;
    expect([connection.acked, log.lookups.length]).toEqual([["1:0"], 2]);
  });

  it("does not complete its entry on an unknown broker", async () => {
    const { connection, handleRest } = await start("Pulsar Server6.0.0");
    await handleRest(0);
    expect(connection.acked).toEqual(["1:0[1]"]);
  });

  it("needs no check if this consumer acknowledged the other messages", async () => {
    const { connection, consumer, log, handleRest } = await start();
    connection.deliver(batch(0, ["a", "b"]));
    await consumer.acknowledge(await consumer.receive());
    await consumer.receive();
    await handleRest(0);
    expect([connection.acked, log.lookups]).toEqual([["1:0[2]", "1:0"], []]);
  });

  it("is checked under both names of the log, without creating a topic", async () => {
    const { log, handleRest } = await start(undefined, "a b/~*");
    await handleRest(0);
    expect(log.lookups).toEqual(
      ["a+b%2F%7E*", "a b/~*"].map((name) => ({
        topic: `${TOPIC}-${name}__transaction_pending_ack`,
        metadataAutoCreationEnabled: false,
      })),
    );
  });
});
