import { MessageId } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { ConsumerSettings } from "../../src/consumer/options/consumer-options.ts";
import type { Invalidation } from "../../src/consumer/receiving/message-taker.ts";
import { outcome } from "../test-kit.ts";
import { FakeCoordinators, openTransaction } from "../transaction/transaction-fixture.ts";
import { FakeConsumerBroker, takeAll } from "./consumer-fixture.ts";
import { batch, chunk, type Entry, single } from "./entries.ts";

const PARTS = ["x", "y", "z"];
const chunks = (...ids: number[]) => ids.map((id) => chunk(id, "u", id, PARTS));
/** With a schema version, a dead letter waits for a lookup that never ends. */
const metadata = { schemaVersion: new Uint8Array(8) };
const deadLetterPolicy = { maxRedeliverCount: 1 };

async function setUp(options: Partial<ConsumerSettings<string>> = {}) {
  const broker = new FakeConsumerBroker();
  let clusterEpoch = 0;
  Object.assign(broker.context, { clusterEpoch: () => clusterEpoch });
  Object.assign(broker.context.lookup, { schema: () => new Promise(() => {}) });
  const consumer = await broker.subscribe({
    acknowledgmentGroupTimeMs: 0,
    negativeAckRedeliveryDelayMs: 1000,
    ...options,
  });
  const disconnect = (): Promise<unknown> => {
    broker.connection.close();
    return broker.reconnect();
  };
  const events: Record<Exclude<Invalidation, "standby">, () => unknown> = {
    rewind: () => consumer.redeliverUnacknowledgedMessages(),
    disconnect,
    seek: () => consumer.seek("earliest"),
    clusterSwitch: () => {
      clusterEpoch += 1;
      return disconnect();
    },
    close: () => consumer.close(),
  };
  const receive = (...entries: Entry[]) => {
    broker.connection.deliver(...entries);
    return consumer.receive();
  };
  const requestsRedelivery = async (): Promise<boolean> => {
    const before = broker.connection.redeliveries.length;
    await broker.clock.advance(5000);
    return broker.connection.redeliveries.length > before;
  };
  return { broker, consumer, events, receive, requestsRedelivery };
}

interface Row {
  readonly state: string;
  readonly survives: readonly Invalidation[];
  readonly options?: Partial<ConsumerSettings<string>>;
  /** Creates the state, awaits the event, and returns whether the state is still there. */
  readonly probe: (kit: Awaited<ReturnType<typeof setUp>>, event: () => unknown) => Promise<boolean>;
}

const ROWS: readonly Row[] = [
  {
    state: "a negative acknowledgement",
    survives: [],
    async probe({ consumer, receive, requestsRedelivery }, event) {
      consumer.negativeAcknowledge(await receive(single(0, "a")));
      await event();
      return requestsRedelivery();
    },
  },
  {
    state: "an ack timeout",
    survives: [],
    options: { ackTimeoutMs: 1000 },
    async probe({ receive, requestsRedelivery }, event) {
      await receive(single(0, "a"));
      await event();
      return requestsRedelivery();
    },
  },
  {
    state: "the mark of a final delivery",
    survives: [],
    options: { subscriptionType: "Shared", deadLetterPolicy },
    async probe({ consumer, receive, requestsRedelivery }, event) {
      await receive(single(0, "a", { metadata, redeliveryCount: 1 }));
      await event();
      consumer.negativeAcknowledge(new MessageId(1, 0));
      return !(await requestsRedelivery());
    },
  },
  {
    state: "an incomplete chunked message",
    survives: [],
    async probe({ broker, consumer }, event) {
      broker.connection.deliver(...chunks(0, 1));
      await event();
      broker.connection.deliver(...chunks(2));
      return consumer.queuedMessages > 0;
    },
  },
  {
    state: "a sent acknowledgement within a batch",
    survives: ["rewind"],
    async probe({ consumer, receive }, event) {
      await consumer.acknowledge(await receive(batch(0, ["a", "b"])));
      await event();
      return (await receive(batch(0, ["a", "b"]))).value === "b";
    },
  },
  {
    state: "the right to acknowledge a message",
    survives: ["rewind", "disconnect"],
    async probe({ broker, consumer, receive }, event) {
      const message = await receive(single(0, "a"));
      await event();
      await consumer.acknowledge(message);
      return broker.connection.acked.includes("1:0");
    },
  },
  {
    state: "a redelivery count",
    survives: ["rewind", "disconnect"],
    options: { deadLetterPolicy },
    async probe({ consumer, receive, requestsRedelivery }, event) {
      consumer.negativeAcknowledge(await receive(single(0, "a")));
      await requestsRedelivery();
      await event();
      consumer.negativeAcknowledge(await receive(single(0, "a", { metadata })));
      return !(await requestsRedelivery());
    },
  },
  {
    state: "the protection of an unseen entry",
    survives: ["rewind", "disconnect"],
    async probe({ broker, consumer, receive }, event) {
      broker.connection.deliver(...chunks(0));
      await event();
      await consumer.acknowledgeCumulative(await receive(single(1, "a")));
      return !broker.connection.acked.includes("<=1:1");
    },
  },
  {
    state: "the protection of a received message's last chunk",
    survives: ["rewind", "disconnect"],
    async probe({ broker, receive }, event) {
      await receive(...chunks(0, 1, 2));
      await event();
      broker.connection.deliver(...chunks(2));
      await broker.clock.advance(60_000);
      return !broker.connection.acked.includes("1:2");
    },
  },
  {
    state: "an unsent acknowledgement",
    survives: ["rewind", "disconnect", "seek"],
    options: { acknowledgmentGroupTimeMs: 1000 },
    async probe({ broker, consumer, receive }, event) {
      await consumer.acknowledge(await receive(single(0, "a")));
      await event();
      // It must precede a REDELIVER or SEEK, and so cannot wait for its timer.
      return broker.connection.acked.includes("1:0");
    },
  },
  {
    state: "the list of a message's chunks",
    survives: ["rewind", "disconnect", "seek"],
    async probe({ broker, consumer, receive }, event) {
      await receive(...chunks(0, 1, 2));
      await event();
      await consumer.acknowledge(new MessageId(1, 2));
      return broker.connection.acked.includes("1:1");
    },
  },
  {
    state: "a transaction's claim",
    survives: ["rewind", "disconnect", "seek"],
    async probe({ broker, consumer, receive }, event) {
      const acknowledge = async (): Promise<unknown> => {
        const transaction = openTransaction(broker.clock, new FakeCoordinators());
        return outcome(consumer.acknowledge(await receive(single(0, "a")), { transaction }));
      };
      await acknowledge();
      await event();
      return (await acknowledge()) !== "resolved";
    },
  },
  {
    state: "an entry to redeliver if a transaction aborts",
    survives: ["rewind", "disconnect", "seek"],
    async probe({ broker, consumer, receive }, event) {
      const transaction = openTransaction(broker.clock, new FakeCoordinators());
      await consumer.acknowledge(await receive(single(0, "a")), { transaction });
      await event();
      const before = broker.connection.redeliveries.length;
      await transaction.abort();
      return broker.connection.redeliveries.length > before;
    },
  },
  {
    state: "the mark of a delivery that the application never saw",
    survives: ["rewind", "disconnect", "seek"],
    options: { subscriptionType: "Shared", deadLetterPolicy },
    async probe({ broker, consumer }, event) {
      broker.connection.deliver(single(0, "a", { redeliveryCount: 1 }));
      consumer.redeliverUnacknowledgedMessages();
      await event();
      broker.connection.deliver(single(0, "a", { metadata, redeliveryCount: 2 }));
      return consumer.queuedMessages > 0;
    },
  },
  {
    state: "the end of the topic",
    survives: ["rewind", "disconnect"],
    async probe({ broker, consumer }, event) {
      broker.connection.reachEndOfTopic();
      await event();
      return consumer.hasReachedEndOfTopic;
    },
  },
];

describe.each(ROWS)("$state", ({ survives, options, probe }) => {
  it(`survives ${survives.join(", ") || "no event"}`, async () => {
    const survived: Invalidation[] = [];
    for (const cause of ["rewind", "disconnect", "seek", "clusterSwitch"] as const) {
      const kit = await setUp(options);
      if (await probe(kit, kit.events[cause])) survived.push(cause);
    }
    expect(survived).toEqual(survives);
  });

  if (survives.length === 0) {
    it("remains without an event", async () => {
      expect(await probe(await setUp(options), () => {})).toBe(true);
    });
  }
});

it("keeps an end of topic that the new cluster reports while the consumer subscribes", async () => {
  const { broker, consumer, events } = await setUp();
  broker.prepare = (connection) => connection.answers.set("SUBSCRIBE", () => connection.reachEndOfTopic());
  await events.clusterSwitch();
  expect([consumer.state, consumer.hasReachedEndOfTopic]).toEqual(["ready", true]);
});

it("redelivers nothing on the new cluster for a transactional acknowledgement that fails after the switch", async () => {
  const { broker, consumer, events, receive } = await setUp({ subscriptionType: "Shared" });
  const coordinators = new FakeCoordinators();
  coordinators.autoRespond = false;
  const transaction = openTransaction(broker.clock, coordinators);
  const acknowledged = consumer.acknowledge(await receive(single(0, "a")), { transaction });
  await events.clusterSwitch();
  coordinators.autoRespond = true;
  coordinators.answer();
  await expect(acknowledged).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
  await transaction.abort();
  expect(broker.connection.redeliveries).toEqual([]);
});

it("sends pending acknowledgements and leaves no timer on close", async () => {
  const { broker, consumer, events, receive } = await setUp({ ackTimeoutMs: 1000, acknowledgmentGroupTimeMs: 1000 });
  await consumer.acknowledge(await receive(single(0, "a")));
  consumer.negativeAcknowledge(await receive(single(1, "b")));
  await receive(single(2, "c"), chunk(3, "u", 0, PARTS));
  await events.close();
  expect([broker.connection.acked, broker.clock.pendingTimers]).toEqual([["1:0"], 0]);
});

it.each([
  ["an unbatched message", [single(0, "a")]],
  ["a batch of one", [batch(0, ["a"])]],
  ["a chunked message", chunks(0, 1, 2)],
])("cancels the negative acknowledgement of %s that is then acknowledged", async (_, entries) => {
  const { broker, consumer, requestsRedelivery } = await setUp();
  broker.connection.deliver(...entries);
  const messages = await takeAll(consumer);
  consumer.negativeAcknowledge(messages);
  await consumer.acknowledge(messages);
  expect([broker.connection.acked.length, await requestsRedelivery()]).toEqual([entries.length, false]);
});
