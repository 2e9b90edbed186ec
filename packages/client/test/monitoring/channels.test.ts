import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { LookupType } from "@pulsewire/protocol";
import { afterEach, describe, expect, it } from "vitest";
import { PulsarClient } from "../../src/client.ts";
import type { SendDiagnostics } from "../../src/monitoring/channels.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { single } from "../consumer/entries.ts";
import { LookupFixture } from "../lookup/lookup-fixture.ts";
import { FakeBroker as FakeProducerBroker } from "../producer/producer-fixture.ts";
import { reactions } from "../util/manual-clock.ts";

const TOPIC = "persistent://public/default/t";
const undo: (() => void)[] = [];

afterEach(() => {
  for (const action of undo.splice(0)) action();
});

/** Records everything published on a channel. */
function listen<T>(name: string, onMessage: (message: T) => void = () => {}): T[] {
  const published: T[] = [];
  const listener = (message: unknown): void => {
    published.push(message as T);
    onMessage(message as T);
  };
  subscribe(name, listener);
  undo.push(() => unsubscribe(name, listener));
  return published;
}

describe("pulsewire:send", () => {
  it("publishes start and end, and lets subscribers replace the message", async () => {
    const starts = listen<SendDiagnostics>("pulsewire:send:start", (send) => {
      send.message = { ...send.message, properties: { traceparent: "00-1" } };
    });
    const ends = listen<SendDiagnostics>("pulsewire:send:end");
    const broker = new FakeProducerBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sent = producer.send({ value: "a" });
    expect([starts.length, ends.length]).toEqual([1, 0]);
    broker.connection.receiptAll();
    const messageId = await sent;
    expect(ends).toEqual(starts);
    expect(ends[0]).toMatchObject({ topic: producer.topic, producerName: producer.name, messageId });
    expect(Buffer.from(broker.connection.frames[0] ?? []).includes("traceparent")).toBe(true);
  });

  it("publishes a failure", async () => {
    const ends = listen<SendDiagnostics>("pulsewire:send:end");
    const producer = await new FakeProducerBroker().create();
    await producer.close();
    const error = await producer.send({ value: "a" }).catch((reason: unknown) => reason);
    expect(ends).toEqual([{ topic: producer.topic, producerName: producer.name, message: { value: "a" }, error }]);
  });
});

describe("pulsewire:message", () => {
  it("publishes receives, acknowledgements and negative acknowledgements", async () => {
    const received = listen("pulsewire:message:received");
    const acknowledged = listen("pulsewire:message:acknowledged");
    const refused = listen("pulsewire:message:negatively-acknowledged");
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const of = { topic: consumer.topic, subscription: "s", consumerName: consumer.name };
    broker.connection.deliver(single(0, "a"), single(1, "b"), single(2, "c"), single(3, "d"));
    expect(received).toEqual([]);
    const [a, b, c, d] = [
      await consumer.receive(),
      await consumer.receive(),
      await consumer.receive(),
      await consumer.receive(),
    ];
    expect(received).toEqual([a, b, c, d].map((message) => ({ ...of, message })));
    await consumer.acknowledge([a, b.messageId]);
    await consumer.acknowledgeCumulative(c);
    consumer.negativeAcknowledge(d);
    expect(acknowledged).toEqual([
      { ...of, message: a, isCumulative: false },
      { ...of, message: b.messageId, isCumulative: false },
      { ...of, message: c, isCumulative: true },
    ]);
    expect(refused).toEqual([{ ...of, message: d, isCumulative: false }]);
  });
});

it("publishes connections on pulsewire:connection", async () => {
  const opened = listen("pulsewire:connection:opened");
  const closed = listen<{ readonly error: Error }>("pulsewire:connection:closed");
  const { broker, clock } = new LookupFixture();
  const events: string[] = [];
  const client = new PulsarClient({ serviceUrl: "pulsar://entry" }, { clock, dialer: broker.dialer });
  client.on("connected", () => void events.push("opened"));
  client.on("disconnected", () => void events.push("closed"));
  await client.getPartitionsForTopic(TOPIC);
  expect(opened).toEqual([{ connectionId: 1, remote: "entry:6650" }]);
  broker.peer.close();
  expect(closed).toMatchObject([{ connectionId: 1, remote: "entry:6650", error: { code: "NOT_CONNECTED" } }]);
  await reactions();
  expect(events).toEqual(["opened", "closed"]);
  await client.close();
});

it("publishes lookups on pulsewire:lookup", async () => {
  const starts = listen("pulsewire:lookup:start");
  const ends = listen("pulsewire:lookup:end");
  const fixture = new LookupFixture();
  const connector = fixture.link;
  const { signal } = new AbortController();
  fixture.onLookup = () => ({ response: LookupType.Connect, brokerServiceUrl: "pulsar://b1:6650" });
  await connector.connect(TOPIC, { signal });
  expect(ends).toEqual([{ topic: TOPIC, broker: "b1:6650" }]);
  expect(starts[0]).toBe(ends[0]);
  fixture.onLookup = () => ({ response: LookupType.Failed, message: "no" });
  await connector.connect(TOPIC, { signal }).catch(() => {});
  expect(ends[1]).toMatchObject({ topic: TOPIC, error: { code: "LOOKUP" } });
});
