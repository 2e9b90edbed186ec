// @module-tag long-on-pulsar
import { setTimeout } from "node:timers/promises";
import { SubType } from "@pulsewire/protocol";
import { INT64_MAX } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { errorName } from "../../../src/raw/error-name.ts";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const earliest = { ledgerId: -1, entryId: -1 };
const latest = { ledgerId: INT64_MAX, entryId: INT64_MAX };

onEachBroker("protocol: seek", (behaviour) => {
  behaviour("closes the consumer, then succeeds", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    client.sendRequest("SEEK", { consumerId: consumer.consumerId, messageId: earliest });
    const [first, second] = [await client.next(), await client.next()];
    expect([first.type, second.type]).toEqual(["CLOSE_CONSUMER", "SUCCESS"]);
    expect(first.body).toMatchObject({ consumerId: consumer.consumerId, requestId: -1 });
  });

  behaviour("includes the message at the target id", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    await consumer.ackCumulative(ids[2] ?? earliest);
    await consumer.seek({ messageId: ids[1] });
    consumer.flow(10);
    expect(await consumer.receiveTexts(2)).toEqual(["b", "c"]);
  });

  behaviour("delivers everything after a seek to earliest", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await (await createProducer(client, topic)).sendAll(["a", "b"]);
    const consumer = await subscribe(client, topic);
    await consumer.seek({ messageId: earliest });
    consumer.flow(10);
    expect(await consumer.receiveTexts(2)).toEqual(["a", "b"]);
  });

  behaviour("delivers only new messages after a seek to latest", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const producer = await createProducer(client, topic);
    await producer.sendAll(["a", "b"]);
    await consumer.seek({ messageId: latest });
    consumer.flow(10);
    await producer.send("c");
    expect(await consumer.receiveTexts(1)).toEqual(["c"]);
  });

  behaviour("seeks by broker timestamp, not publish time", async (context) => {
    const client = await context.connectRaw();
    const consumer = await subscribe(client, context.topic);
    const producer = await createProducer(client, context.topic);
    const times: number[] = [];
    for (const text of ["a", "b", "c"]) {
      await setTimeout(30);
      times.push(Date.now());
      await setTimeout(30);
      await producer.send(text, { metadata: { publishTime: 1000 } });
    }
    await consumer.seek({ messagePublishTime: times[1] });
    consumer.flow(10);
    expect(await consumer.receiveTexts(2)).toEqual(["b", "c"]);
  });

  behaviour("delivers only new messages after a seek to a future time", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const producer = await createProducer(client, topic);
    await producer.send("a");
    await consumer.seek({ messagePublishTime: Date.now() + 3_600_000 });
    consumer.flow(10);
    await producer.send("b");
    expect(await consumer.receiveTexts(1)).toEqual(["b"]);
  });

  behaviour(
    "delivers the whole entry with the requested ack set after a seek into a batch",
    async ({ connectRaw, topic }) => {
      const client = await connectRaw();
      const consumer = await subscribe(client, topic);
      const id = await (await createProducer(client, topic)).sendBatch(["a", "b", "c", "d"]);
      await consumer.seek({ messageId: { ...id, ackSet: [0b1100] } });
      consumer.flow(10);
      const { texts, ackSet } = await consumer.next();
      expect([texts, ackSet]).toEqual([["a", "b", "c", "d"], [0b1100]]);
    },
  );

  behaviour("ignores a batch index without an ack set", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const id = await (await createProducer(client, topic)).sendBatch(["a", "b", "c", "d"]);
    await consumer.seek({ messageId: { ...id, batchIndex: 2 } });
    consumer.flow(10);
    const { texts, ackSet } = await consumer.next();
    expect([texts, ackSet]).toEqual([["a", "b", "c", "d"], []]);
  });

  behaviour("clears acknowledgements after the target", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    await consumer.ack(ids.slice(1));
    await consumer.seek({ messageId: ids[0] });
    consumer.flow(10);
    expect((await consumer.receiveTexts(3)).toSorted()).toEqual(["a", "b", "c"]);
  });

  behaviour("closes the other consumers of the subscription too", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const shared = { subType: SubType.Shared };
    const consumer = await subscribe(client, topic, shared);
    const other = await connectRaw();
    const cut = await subscribe(other, topic, shared);
    await consumer.seek({ messageId: earliest });
    expect((await other.expect("CLOSE_CONSUMER")).body.consumerId).toBe(cut.consumerId);
  });

  behaviour("rejects a seek without a target", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const { consumerId } = await subscribe(client, topic);
    expect(await errorName(client.request("SEEK", { consumerId }))).toBe("MetadataError");
  });

  behaviour("rejects an unknown consumer", async ({ connectRaw }) => {
    const client = await connectRaw();
    const refused = errorName(client.request("SEEK", { consumerId: 4711, messageId: earliest }));
    expect(await refused).toBe("MetadataError");
  });
});
