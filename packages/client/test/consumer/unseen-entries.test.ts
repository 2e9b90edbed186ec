import { compressionRegistry, MessageId, ProtocolError } from "@pulsewire/protocol";
import { afterEach, describe, expect, it, vi } from "vitest";
import { nth, outcome } from "../test-kit.ts";
import { FakeConsumerBroker, takeAll } from "./consumer-fixture.ts";
import { batch, chunk, single } from "./entries.ts";

const ENCRYPTED = { metadata: { encryptionKeys: [{ key: "k", value: new Uint8Array(1) }] } };
const PARTS = ["x", "y"];

async function setUp() {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ acknowledgmentGroupTimeMs: 0, ackTimeoutMs: 5000 });
  return { broker, consumer, connection: broker.connection };
}

afterEach(() => vi.restoreAllMocks());

describe("a cumulative acknowledgement", () => {
  it("leaves out an undecryptable entry, which the ack timeout still redelivers", async () => {
    const { broker, consumer, connection } = await setUp();
    connection.deliver(single(0, "a"));
    await consumer.receive();
    connection.deliver(single(1, "?", ENCRYPTED), single(2, "b"), batch(3, ["c", "d"]));
    for (const message of (await takeAll(consumer)).slice(1)) await consumer.acknowledgeCumulative(message);
    expect(connection.acked).toEqual(["<=1:0", "1:2", "1:3[2]", "1:3"]);
    await broker.clock.advance(7000);
    expect(connection.redeliveries).toHaveLength(1);
  });

  it("leaves it out after a reconnect, until the application has received it", async () => {
    const { broker, consumer, connection } = await setUp();
    connection.deliver(single(0, "?", ENCRYPTED), single(1, "b"));
    const b = await consumer.receive();
    connection.close();
    const next = await broker.reconnect();
    await consumer.acknowledgeCumulative(b);
    next.deliver(single(0, "a"), single(2, "c"));
    await consumer.acknowledgeCumulative(nth(await takeAll(consumer), 1));
    expect(next.acked).toEqual(["1:1", "<=1:2"]);
  });

  it("leaves out the first chunk of a later message", async () => {
    const { consumer, connection } = await setUp();
    connection.deliver(chunk(0, "u", 0, PARTS), single(1, "a"), chunk(2, "u", 1, PARTS));
    for (const message of await takeAll(consumer)) await consumer.acknowledgeCumulative(message);
    expect(connection.acked).toEqual(["1:1", "<=1:2"]);
  });

  it("skips everything up to an id that the application has not received", async () => {
    const { consumer, connection } = await setUp();
    connection.deliver(chunk(0, "u", 0, PARTS));
    await consumer.acknowledgeCumulative(new MessageId(1, 50));
    expect(connection.acked).toEqual(["<=1:50"]);
  });
});

describe("an entry stays on the subscription", () => {
  const failures = {
    "its codec fails to load": () => {
      vi.spyOn(compressionRegistry, "get").mockReturnValue(undefined);
      vi.spyOn(compressionRegistry, "load").mockRejectedValue(new ProtocolError("DECOMPRESSION_FAILED", "no codec"));
    },
    "decoding throws unexpectedly": () => {
      vi.spyOn(compressionRegistry, "get").mockImplementation(() => {
        throw new RangeError("allocation failed");
      });
    },
  };
  it.each(Object.entries(failures))("when %s", async (_, fail) => {
    const { broker, consumer, connection } = await setUp();
    const entry = single(0, "a", { compression: "LZ4" });
    const reported = new Promise((resolve) => consumer.on("unreadableMessage", resolve));
    fail();
    connection.deliver(entry);
    expect(await reported).toMatchObject({ isAcknowledged: false });
    await broker.clock.advance(100);
    expect(connection.acked).toEqual([]);
  });
});

it("bounds the ids that are acknowledged while disconnected", async () => {
  const { broker, consumer, connection } = await setUp();
  connection.deliver(single(0, "a"));
  const message = await consumer.receive();
  connection.close();
  await consumer.acknowledge(Array.from({ length: 100_000 }, (_, entry) => new MessageId(2, entry)));
  expect(await outcome(consumer.acknowledge(new MessageId(3, 0)))).toBe("NOT_CONNECTED");
  await consumer.acknowledge(message);
  expect((await broker.reconnect()).acked).toHaveLength(100_001);
});
