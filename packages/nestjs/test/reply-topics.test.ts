import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { retriedRefusalOf } from "@pulsewire/client/internal";
import { finalize, firstValueFrom, interval, lastValueFrom, of, toArray } from "rxjs";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { createProxy, createServer, listen } from "./support.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

it("sends a stream to one partition, which keeps its replies in order", async (test) => {
  const [topic, replyTopic] = [pulsar.topic(), pulsar.topic()];
  await using admin = new PulsarAdmin({ serviceUrl: pulsar.webServiceUrl });
  await admin.topics.createPartitionedTopic(replyTopic, 3);
  await using client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
  const observer = await client.subscribe({ topic: replyTopic, subscription: "observer" });
  await listen(createServer(test, { client }, topic, () => of(1, 2, 3)));
  const values = await lastValueFrom(createProxy(test, { client, replyTopic }).send(topic, 0).pipe(toArray()));
  expect(values).toEqual([1, 2, 3]);
  const replies = await Promise.all(values.map(() => observer.receive()));
  expect(new Set(replies.map(({ messageId }) => messageId.partitionIndex)).size).toBe(1);
});

it.for(["NotAllowedError", "AuthorizationError"] as const)(
  "uses only the durable subscription after a %s for sharing",
  async (error, test) => {
    const [topic, replyTopic] = [pulsar.topic(), pulsar.topic()];
    await using admin = new PulsarAdmin({ serviceUrl: pulsar.webServiceUrl });
    const client = { serviceUrl: pulsar.serviceUrl };
    await listen(createServer(test, { client }, topic, () => 1));
    pulsar.faults.incoming("SUBSCRIBE", { topic: replyTopic }).refuse(error);
    expect(
      await firstValueFrom(createProxy(test, { client, replyTopic, declareTopics: { admin } }).send(topic, 0)),
    ).toBe(1);
    expect((await admin.topics.getStats(replyTopic)).subscriptions).toEqual({
      caller: expect.objectContaining({ type: "Exclusive" }),
    });
  },
);

it("puts replies in order and drops duplicates", async (test) => {
  const topic = pulsar.topic();
  await using client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
  const service = await client.subscribe({ topic, subscription: "s" });
  const values = lastValueFrom(createProxy(test, { client }).send(topic, 0).pipe(toArray()));
  const { "pw-id": id = "", "pw-reply-to": replyTopic = "" } = (await service.receive()).properties;
  const producer = await client.createProducer({ topic: replyTopic });
  for (const n of ["3", "1", "1", "0", "0", "2"]) {
    const properties = { "pw-id": id, "pw-run": "a", "pw-seq": n, ...(n === "3" && { "pw-end": "1" }) };
    await producer.send({ value: Buffer.from(n), properties });
  }
  expect(await values).toEqual([0, 1, 2, 3]);
});

it.for([
  ["requests", "PRODUCER"],
  ["replies", "PRODUCER"],
  ["replies", "PARTITIONED_METADATA"],
] as const)("explains a timeout while the broker refuses %s on %s", async ([kind, command], test) => {
  const topics = { requests: pulsar.topic(), replies: pulsar.topic() };
  await using client = new PulsarClient({ serviceUrl: pulsar.serviceUrl, backoff: { initialMs: 5 } });
  const fault = pulsar.faults
    .incoming(command, { topic: topics[kind], times: Number.POSITIVE_INFINITY })
    .refuse("MetadataError", "a policy");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  test.onTestFinished(() => void vi.useRealTimers());
  const proxy = createProxy(test, { client, replyTopic: topics.replies });
  const error = lastValueFrom(proxy.send(topics.requests, 0)).catch(String);
  await fault.hit(2);
  vi.advanceTimersByTime(30_000);
  vi.useRealTimers();
  expect(await error).toContain(`the broker refuses ${kind}: a policy`);
  fault.remove();
  await expect.poll(() => retriedRefusalOf(client, topics[kind]), { interval: 5, timeout: 10_000 }).toBeUndefined();
});

it("ends an abandoned stream where non-persistent topics are disabled", { tags: "long" }, async (test) => {
  const [topic, controlTopic] = [pulsar.topic(), `non-${pulsar.topic()}`];
  // The answer of Apache Pulsar with enableNonPersistentTopics=false.
  pulsar.faults
    .incoming("PARTITIONED_METADATA", { topic: controlTopic, times: Number.POSITIVE_INFINITY })
    .refuse("ServiceNotReady", "Broker is unable to load persistent topic");
  const client = { serviceUrl: pulsar.serviceUrl };
  const onEnd = vi.fn();
  await listen(
    createServer(test, { client, controlTopic, drainTimeoutMs: 0 }, topic, () => interval(50).pipe(finalize(onEnd))),
  );
  await firstValueFrom(createProxy(test, { client }).send(topic, 0));
  await expect.poll(() => onEnd, { timeout: 20_000 }).toHaveBeenCalled();
});
