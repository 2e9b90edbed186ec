// @module-tag long-on-pulsar
import { ProducerAccessMode } from "@pulsewire/protocol";
import { expect } from "vitest";
import { lookUp } from "../../../src/raw/look-up.ts";
import { createProducer, producerError } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const { Shared, Exclusive, WaitForExclusive, ExclusiveWithFencing } = ProducerAccessMode;

onEachBroker("protocol: producer access modes", (behaviour) => {
  behaviour("assigns no topic epoch to a Shared producer", async ({ connectRaw, topic }) => {
    const { success } = await createProducer(await connectRaw(), topic, { producerAccessMode: Shared });
    expect(success.topicEpoch).toBeUndefined();
  });

  behaviour("increments the topic epoch for each Exclusive producer", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const epochs: unknown[] = [];
    for (let round = 0; round < 3; round++) {
      const producer = await createProducer(client, topic, { producerAccessMode: Exclusive });
      epochs.push(producer.success.topicEpoch);
      await producer.close();
    }
    expect(epochs).toEqual([0, 1, 2]);
  });

  behaviour("fences a second Exclusive producer", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { producerAccessMode: Exclusive });
    expect(await producerError(client, topic, { producerAccessMode: Exclusive })).toBe("ProducerFenced");
  });

  behaviour("fences an Exclusive producer when Shared ones are connected", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic);
    expect(await producerError(client, topic, { producerAccessMode: Exclusive })).toBe("ProducerFenced");
  });

  behaviour("rejects a Shared producer with ProducerBusy during exclusive access", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { producerAccessMode: Exclusive });
    expect(await producerError(client, topic)).toBe("ProducerBusy");
  });

  behaviour("responds to WaitForExclusive when queued and again when ready", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const holder = await createProducer(client, topic, { producerAccessMode: Exclusive });
    const other = await connectRaw();
    await lookUp(other, topic);
    const wanted = { topic, producerId: 9, producerAccessMode: WaitForExclusive };
    const requestId = other.sendRequest("PRODUCER", wanted);
    const waiting = (await other.expect("PRODUCER_SUCCESS")).body;
    expect(waiting).toMatchObject({ requestId, producerReady: false });
    await holder.close();
    const ready = (await other.expect("PRODUCER_SUCCESS")).body;
    expect(ready).toMatchObject({ requestId, topicEpoch: 1, producerName: waiting.producerName });
    expect(ready.producerReady).not.toBe(false);
  });

  behaviour("grants WaitForExclusive immediately on an unused topic", async ({ connectRaw, topic }) => {
    const { success } = await createProducer(await connectRaw(), topic, { producerAccessMode: WaitForExclusive });
    expect(success.producerReady).not.toBe(false);
    expect(success.topicEpoch).toBe(0);
  });

  behaviour("grants access to waiting producers in order", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const holder = await createProducer(client, topic, { producerAccessMode: Exclusive });
    const waiting = { topic, producerAccessMode: WaitForExclusive };
    const first = client.sendRequest("PRODUCER", { ...waiting, producerId: 901 });
    await client.answer(first);
    const second = client.sendRequest("PRODUCER", { ...waiting, producerId: 902 });
    await client.answer(second);
    await holder.close();
    await client.answer(first);
    await client.expectNone("PRODUCER_SUCCESS");
    await client.ask("CLOSE_PRODUCER", { producerId: 901 }, "SUCCESS");
    await client.answer(second);
  });

  behaviour("does not notify a fenced producer and disconnects on its next SEND", async (context) => {
    const { connectRaw, topic } = context;
    const client = await connectRaw();
    const holder = await createProducer(client, topic, { producerAccessMode: Exclusive });
    const fencer = await createProducer(await connectRaw(), topic, { producerAccessMode: ExclusiveWithFencing });
    expect(fencer.success.topicEpoch).toBe(1);
    await client.expectNone("CLOSE_PRODUCER");
    holder.write("x");
    await client.untilClosed();
    await fencer.send("y");
  });

  behaviour("fences Shared producers with ExclusiveWithFencing", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic);
    await createProducer(await connectRaw(), topic, { producerAccessMode: ExclusiveWithFencing });
    expect(await producerError(client, topic, { producerName: "another" })).toBe("ProducerBusy");
  });

  behaviour("accepts a returning producer whose epoch is still current", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const mine = { producerName: "p", producerAccessMode: Exclusive };
    const first = await createProducer(client, topic, mine);
    await first.close();
    const again = await createProducer(client, topic, { ...mine, topicEpoch: first.success.topicEpoch });
    expect(again.success.topicEpoch).toBe(0);
  });

  behaviour("fences a producer with a stale epoch", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const mine = { producerName: "p", producerAccessMode: Exclusive };
    const first = await createProducer(client, topic, mine);
    await first.close();
    await (await createProducer(client, topic, { producerAccessMode: Exclusive })).close();
    const topicEpoch = first.success.topicEpoch;
    expect(await producerError(client, topic, { ...mine, topicEpoch })).toBe("ProducerFenced");
  });

  behaviour("keeps the epoch across a topic unload", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { producerAccessMode: Exclusive });
    await admin.topics.unload(topic);
    await client.expect("CLOSE_PRODUCER");
    const { success } = await createProducer(client, topic, { producerAccessMode: Exclusive });
    expect(success.topicEpoch).toBe(1);
  });
});
