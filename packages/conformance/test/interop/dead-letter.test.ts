// @module-tag long
import { identityOf } from "@pulsewire/client";
import { expect } from "vitest";
import { withPeer } from "../../src/interop/with-peer.ts";

const TIMEOUT_MS = 10_000;

withPeer("java", "retry and dead letter topics shared with the java client", (behaviour, peer) => {
  behaviour("both clients retry a message in turn and receive the same dead letter", async ({ connect, topic }) => {
    const client = connect();
    const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "ours" });
    const theirDead = await peer().subscribe({ topic: `${topic}-s-DLQ`, subscription: "theirs", type: "Exclusive" });
    const subscribe = () =>
      client.subscribe({
        topic,
        subscription: "s",
        subscriptionType: "Shared",
        subscriptionInitialPosition: "Earliest",
        retryEnable: true,
        deadLetterPolicy: { maxRedeliverCount: 3 },
      });
    const theirs = () => peer().subscribe({ topic, subscription: "s", type: "Shared", maxReconsumeTimes: 3 });
    const producer = await client.createProducer({ topic });
    const id = await producer.send({
      value: Buffer.from("x"),
      key: "k",
      eventTime: 1234,
      properties: { orig: "1" },
    });

    const ids: string[] = [];
    for (const times of [0, 1, 2, 3]) {
      const known = times === 0 ? {} : { RECONSUMETIMES: String(times) };
      if (times % 2 === 0) {
        const consumer = await subscribe();
        const message = await consumer.receive({ timeoutMs: TIMEOUT_MS });
        expect(message.properties).toMatchObject({ orig: "1", ...known });
        ids.push(identityOf(message));
        await consumer.reconsumeLater(message, 100);
        await consumer.close();
      } else {
        const consumer = await theirs();
        const message = await consumer.reconsumeLater(100, TIMEOUT_MS);
        expect(message?.properties).toMatchObject({ orig: "1", ...known });
        await consumer.close();
      }
    }

    const origin = `${id.ledgerId}:${id.entryId}:-1`;
    const expected = {
      orig: "1",
      RECONSUMETIMES: "4",
      DELAY_TIME: "100",
      REAL_TOPIC: topic,
      REAL_SUBSCRIPTION: "s",
      ORIGIN_MESSAGE_ID: origin,
      ORIGIN_MESSAGE_IDY_TIME: origin,
      PULSEWIRE_ID: expect.any(String),
    };
    const ours = await dead.receive({ timeoutMs: TIMEOUT_MS });
    expect([ours.data.toString(), ours.key, ours.eventTime, ours.properties]).toEqual(["x", "k", 1234, expected]);
    expect(ids).toEqual([identityOf(ours), identityOf(ours)]);
    const [their] = await theirDead.receive(1, TIMEOUT_MS);
    expect([their?.key, their?.eventTime, their?.properties]).toEqual(["k", 1234, expected]);
    await theirDead.close();
  });

  for (const kind of ["several topics", "one partition"] as const) {
    behaviour(`takes over the pending retries of a Java consumer of ${kind}`, async ({ admin, connect, topic }) => {
      const client = connect();
      if (kind === "one partition") await admin.topics.createPartitionedTopic(topic, 2);
      const [first, ...otherTopics]: [string, ...string[]] =
        kind === "one partition" ? [`${topic}-partition-1`] : [`${topic}-orders`, `${topic}-invoices`];
      const theirs = await peer().subscribe({
        topic: first,
        otherTopics,
        subscription: "s",
        type: "Shared",
        maxReconsumeTimes: 3,
      });
      await (await client.createProducer({ topic: first })).send({ value: Buffer.from("x") });
      await theirs.reconsumeLater(100, TIMEOUT_MS);
      await theirs.close();

      const topics = [first, ...otherTopics];
      const consumer = await client.subscribe({
        topics,
        subscription: "s",
        subscriptionType: "Shared",
        retryEnable: true,
      });
      const pending = await consumer.receive({ timeoutMs: TIMEOUT_MS });
      expect([pending.topic, pending.properties["RECONSUMETIMES"]]).toEqual([`${topics.at(-1)}-s-RETRY`, "1"]);
      await consumer.reconsumeLater(pending, 0);
      const next = await consumer.receive({ timeoutMs: TIMEOUT_MS });
      expect([next.topic, next.properties["RECONSUMETIMES"]]).toEqual([
        `${kind === "one partition" ? topic : first}-s-RETRY`,
        "2",
      ]);
    });
  }
});
