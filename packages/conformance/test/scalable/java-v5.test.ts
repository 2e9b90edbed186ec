import { checkRequirements, isStrict, prepare } from "@pulsewire/apache-pulsar";
import { type Consumer, type Producer, Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { Peer } from "../../src/interop/peer.ts";
import { buildJava } from "../../src/interop/peer-recipes.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { groupFixture, onEachBroker } from "../../src/suite/on-each-broker.ts";
import { createScalable } from "../../src/suite/scalable-traffic.ts";

interface Note {
  readonly key: string;
  readonly payload: string;
}

const schema = Schema.avro<Pick<Note, "payload">>({
  type: "record",
  name: "Note",
  namespace: "Peer",
  fields: [{ name: "payload", type: ["null", "string"], default: null }],
});
const KEYS = Array.from({ length: 20 }, (_, index) => `Zürich-${index}`);
const ROUND = 100;
const TIMEOUT_MS = 40_000;

/** Returns the notes of one round, numbered throughout. */
const notesOf = (round: number): Note[] =>
  Array.from({ length: ROUND }, (_, at) => ({ key: KEYS[at % KEYS.length] ?? "", payload: `${round * ROUND + at}` }));
const notesUpTo = (rounds: number): Note[] => Array.from({ length: rounds }, (_, round) => notesOf(round)).flat();
const byKey = (notes: readonly { readonly key?: string; readonly payload: string | null }[]): unknown =>
  KEYS.map((key) => notes.filter((note) => note.key === key).map(({ payload }) => payload));

async function send(producer: Producer<Pick<Note, "payload">>, round: number): Promise<void> {
  await Promise.all(notesOf(round).map(({ key, payload }) => producer.send({ key, value: { payload } })));
}

async function receiveInto(notes: Note[], consumer: Consumer<Pick<Note, "payload">>): Promise<void> {
  for await (const message of consumer) {
    notes.push({ key: message.key ?? "", payload: message.value?.payload ?? "" });
    await consumer.acknowledge(message);
  }
}

// An external broker needs no Java on this machine.
const { problems } = await checkRequirements({ version: "5.0" });

onEachBroker(
  "scalable topics with Java's V5 client",
  (behaviour, broker) => {
    const java = groupFixture(
      async () => {
        const pulsar = await prepare({ version: "5.0", useClassArchive: false });
        return await Peer.start(await buildJava("java-v5", ["Peer.java"], "Peer", pulsar), broker.serviceUrl);
      },
      (peer) => peer[Symbol.asyncDispose](),
    );
    const sendFromJava = (topic: string, round: number) =>
      java().produce({ topic, batching: true, compression: "NONE", messages: notesOf(round) });

    behaviour("both clients see each key in order when they take turns across a split and a merge", async (context) => {
      const { scalableTopics } = context.admin;
      const topic = await createScalable(context.admin, context.topic);
      const client = context.connect();
      const ours: Note[] = [];
      const receiving = receiveInto(ours, await client.subscribe({ topic, subscription: "ours", schema }));
      const theirs = await java().subscribe({ topic, subscription: "theirs", type: "Exclusive" });
      const producer = await client.createProducer({ topic, schema, batchingEnabled: true });
      // A key is in order only if both producers choose the same segment for it.
      const changes = [
        async () => {},
        () => scalableTopics.splitSegment(topic, 0),
        () => scalableTopics.mergeSegments(topic, 1, 2),
      ];
      let round = 0;
      for (const change of changes) {
        await change();
        for (const _ of [1, 2]) {
          await sendFromJava(topic, round++);
          await send(producer, round++);
        }
      }
      const expected = byKey(notesUpTo(round));
      // Java's consumer can receive a sealed segment's messages twice, so only its first deliveries count.
      const firsts = new Map<string, Note>();
      while (firsts.size < round * ROUND) {
        const notes = (await theirs.receive(round * ROUND - firsts.size, TIMEOUT_MS)) as readonly Note[];
        expect(notes).not.toEqual([]);
        for (const note of notes) firsts.set(note.payload, note);
      }
      expect(byKey([...firsts.values()])).toEqual(expected);
      await eventually(async () => expect(byKey(ours)).toEqual(expected), TIMEOUT_MS);
      await theirs.close();
      await client.close();
      await receiving;
    });

    behaviour("a Java producer on the topic:// name hides a classic topic", async ({ admin, topic }) => {
      await admin.topics.createPartitionedTopic(topic, 2);
      await admin.topics.createSubscription(topic, "s", "earliest");
      await sendFromJava(topic.replace("persistent:", "topic:"), 0);
      expect((await admin.topics.getPartitionedStats(topic)).msgInCounter).toBe(0);
      expect((await admin.scalableTopics.getStats(topic)).subscriptions).toEqual({});
      await expect(admin.scalableTopics.migrateToScalable(topic)).rejects.toMatchObject({ code: "CONFLICT" });
    });

    behaviour("a Java producer that keeps the persistent:// name follows a migration", async (context) => {
      const { admin, topic } = context;
      await admin.topics.createPartitionedTopic(topic, 2);
      await admin.topics.createSubscription(topic, "s", "earliest");
      await sendFromJava(topic, 0);
      await admin.scalableTopics.migrateToScalable(topic);
      await sendFromJava(topic, 1);
      const client = context.connect();
      const ours: Note[] = [];
      const options = { topic: topic.replace("persistent:", "topic:"), subscription: "s", schema };
      const receiving = receiveInto(ours, await client.subscribe(options));
      await eventually(async () => expect(byKey(ours)).toEqual(byKey(notesUpTo(2))), TIMEOUT_MS);
      await client.close();
      await receiving;
    });

    behaviour("a stream consumer of each client shares one segment, with batches from both", async (context) => {
      const topic = await createScalable(context.admin, context.topic);
      const client = context.connect();
      const ours: Note[] = [];
      const options = { topic, subscription: "s", subscriptionType: "Key_Shared", schema } as const;
      const receiving = receiveInto(ours, await client.subscribe(options));
      const consumer = await java().subscribe({ topic, subscription: "s", type: "Key_Shared" });
      await eventually(async () => {
        const { subscriptions } = await context.admin.scalableTopics.getStats(topic);
        expect(subscriptions["s"]?.segments).toMatchObject({ 0: { consumerCount: 2 } });
      });
      await send(await client.createProducer({ topic, schema, batchingEnabled: true }), 0);
      await sendFromJava(topic, 1);
      const theirs: Note[] = [];
      await eventually(async () => {
        theirs.push(...((await consumer.receive(2 * ROUND, 100)) as readonly Note[]));
        expect(ours.length + theirs.length).toBe(2 * ROUND);
      });
      expect(byKey([...ours, ...theirs])).toEqual(byKey(notesUpTo(2)));
      expect(ours.filter(({ key }) => theirs.some((other) => other.key === key))).toEqual([]);
      await consumer.close();
      await client.close();
      await receiving;
    });
  },
  { minVersion: "5.0", skipReason: isStrict() ? undefined : problems[0] },
);
