import { expect, it } from "vitest";
import { OPENS_PARTLY, WHILE_DISCONNECTED, type WhileDisconnected } from "../../src/hidden-options/sending.ts";
import { PartitionedProducer } from "../../src/producer/partitioned-producer.ts";
import { resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { TopicProducer } from "../../src/producer/topic-producer.ts";
import { Schema } from "../../src/schema/schema.ts";
import { brokerError, outcome, TOPIC } from "../test-kit.ts";
import { reactions } from "../util/manual-clock.ts";
import { FakeBroker, outcomes, send } from "./producer-fixture.ts";

const LOST = `${TOPIC}-partition-0`;

/** Opens a producer with two partitions. Connecting to the first fails with `fault.error` while that is set. */
function open(error: Error | undefined, options: object = { [OPENS_PARTLY]: true }, maxReconnects = 0) {
  const broker = new FakeBroker();
  const fault = { error };
  const { connector } = broker.context;
  const connect: typeof connector.connect = async (topic, call) => {
    if (topic !== LOST || fault.error === undefined) return connector.connect(topic, call);
    throw fault.error;
  };
  const base = { topic: TOPIC, schema: Schema.string, batchingEnabled: false, autoUpdatePartitions: false };
  const resolved = resolveProducerOptions<string>({ ...base, ...options });
  const context = {
    ...broker.context,
    connector: { connect },
    backoff: { ...broker.context.backoff, maxMs: 60_000, unreachableMaxMs: 60_000, maxReconnects },
  };
  const opening = TopicProducer.open(resolved, context, (settings) => new PartitionedProducer(settings, 2));
  opening.catch(() => {});
  return { broker, fault, opening };
}

it("opens without a lost partition, and keeps trying it beyond the operation timeout", async () => {
  const { broker, fault, opening } = open(brokerError("ServiceNotReady"));
  await reactions();
  await broker.clock.advance(1000);
  const producer = await opening;
  expect(producer.state).toBe("reconnecting");
  await broker.clock.advance(100_000);
  fault.error = undefined;
  await broker.clock.advance(30_000);
  expect([producer.state, broker.connection.producerRequests[0]?.topic]).toEqual(["ready", LOST]);
});

it("does not open if the broker refuses one partition, and closes the other", async () => {
  const { broker, opening } = open(brokerError("AuthorizationError"));
  await reactions();
  expect(await outcome(opening)).toBe("AUTHORIZATION");
  expect(broker.connections.filter(({ hasProducer }) => hasProducer)).toEqual([]);
});

it("sends messages without a key to the partitions that are connected", async () => {
  const { broker, fault, opening } = open(undefined, {});
  const producer = await opening;
  const [first, second] = broker.connections;
  fault.error = brokerError("ServiceNotReady");
  first?.closeProducer();
  for (const value of ["a", "b", "c"]) void send(producer, { value });
  await reactions();
  expect(second?.texts()).toEqual(["a", "b", "c"]);
});

it("does not use up a limited number of reconnects for a waiting message", async () => {
  const { broker, fault, opening } = open(undefined, { messageRouter: () => 0 }, 8);
  const producer = await opening;
  fault.error = brokerError("ServiceNotReady");
  broker.connections[0]?.closeProducer();
  const options = { signal: undefined, [WHILE_DISCONNECTED]: () => () => {} };
  const sent = send(producer, { value: "a" }, options);
  await broker.clock.advance(10_000);
  expect(await outcome(sent)).toBe("pending");
});

it("keeps waiting messages out of the queue, and reconnects sooner for them", async () => {
  // The caller reuses its buffer.
  const buffer = Buffer.alloc(1);
  const schema = { ...Schema.string, encode: (text: string) => buffer.fill(text) };
  const { broker, fault, opening } = open(undefined, { schema, messageRouter: () => 0 });
  const producer = await opening;
  fault.error = brokerError("ServiceNotReady");
  broker.connections[0]?.closeProducer();
  await broker.clock.advance(120_000);
  const withdrawals: ((error: unknown) => void)[] = [];
  const onWait: WhileDisconnected = ({ disconnectedMs, waitingMessages }, withdraw) => {
    expect([disconnectedMs, waitingMessages]).toEqual([120_000, withdrawals.length]);
    withdrawals.push(withdraw);
    return () => {};
  };
  const options = { signal: undefined, [WHILE_DISCONNECTED]: onWait };
  const sends = ["a", "b", "c"].map((value) => send(producer, { value }, options));
  const flushed = producer.flush();
  withdrawals[1]?.("withdrawn");
  fault.error = undefined;
  await broker.clock.advance(500);
  await reactions();
  expect(broker.connection.texts()).toEqual(["a", "c"]);
  expect(await outcome(flushed)).toBe("pending");
  broker.connection.receiptAll();
  expect(await outcomes([...sends, flushed])).toEqual(["sent", "withdrawn", "sent", "resolved"]);
});
