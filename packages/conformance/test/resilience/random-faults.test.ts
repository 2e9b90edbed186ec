// @module-tag long
import { randomInt } from "node:crypto";
import type { Consumer, Message, Producer, PulsarClient } from "@pulsewire/client";
import { expect } from "vitest";
import { randomFault, seededRandom } from "../../src/fault-proxy/random-faults.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { watchReorderedKeys } from "../../src/suite/reordered-keys.ts";

const ROUNDS = 200;
const MESSAGES = 50_000;
const KEYS = 50;
const SEED = Number(process.env["PULSEWIRE_SEED"] ?? randomInt(2 ** 31));
/** Beside other files that use the embedded broker, a run takes ten times as long as alone. */
const TIMEOUT_MS = 600_000;

/** Sends numbered messages from one producer to one subscription and tracks what arrives. */
class Stream {
  readonly name: string;
  readonly producer: Producer<Uint8Array>;
  readonly consumers: readonly Consumer<Uint8Array>[];
  receipts = 0;
  readonly failures: string[] = [];
  /** Numbers in order of first arrival. */
  readonly arrivals: number[] = [];
  /** The message id of each number. */
  readonly messageIds: Map<number, string> = new Map();
  /** Numbers that are stored twice. */
  readonly duplicates: number[] = [];

  constructor(name: string, producer: Producer<Uint8Array>, consumers: readonly Consumer<Uint8Array>[]) {
    this.name = name;
    this.producer = producer;
    this.consumers = consumers;
  }

  /** Sends every number, pausing whenever it reaches `allowed()`. */
  async send(allowed: () => number): Promise<void> {
    const open = new Set<Promise<void>>();
    for (let number = 0; number < MESSAGES; number++) {
      const sent = this.producer.send({ value: Buffer.from(String(number)), key: `k${number % KEYS}` }).then(
        () => {
          this.receipts += 1;
        },
        (error: unknown) => void this.failures.push(String(error)),
      );
      open.add(sent);
      void sent.finally(() => open.delete(sent));
      // A race of all open sends would add 1,000 callbacks for each send.
      if (open.size >= 1000) await open.values().next().value;
      while (number >= allowed()) await new Promise((resolve) => setTimeout(resolve, 1));
      if (number % 50 === 0) await new Promise((resolve) => setTimeout(resolve, 1));
    }
    await Promise.all(open);
  }

  /** Receives until every number has arrived. */
  async receive(): Promise<void> {
    const done = new AbortController();
    const take = async (consumer: Consumer<Uint8Array>): Promise<void> => {
      for await (const message of consumer.messages({ signal: done.signal })) {
        this.#record(message);
        void consumer.acknowledge(message).catch((error: unknown) => this.failures.push(String(error)));
        if (this.arrivals.length === MESSAGES) done.abort();
      }
    };
    await Promise.all(this.consumers.map(take));
  }

  #record(message: Message<Uint8Array>): void {
    const number = Number(message.data.toString());
    const id = message.messageId.toString();
    const known = this.messageIds.get(number);
    if (known === undefined) {
      this.messageIds.set(number, id);
      this.arrivals.push(number);
    } else if (known !== id) this.duplicates.push(number);
  }
}

/** Returns the numbers that arrived after a larger number with the same key. */
function outOfOrder(arrivals: readonly number[], keyOf: (number: number) => number): number[] {
  const last = new Map<number, number>();
  return arrivals.filter((number) => {
    const key = keyOf(number);
    const before = last.get(key) ?? -1;
    last.set(key, Math.max(before, number));
    return number < before;
  });
}

/** Creates a namespace with deduplication enabled. */
async function deduplicatingNamespace({ admin, newTopic }: BehaviourContext<BehaviourBroker>): Promise<string> {
  const namespace = `public/${newTopic().split("/").at(-1) ?? "faults"}`;
  await admin.namespaces.createNamespace(namespace);
  await admin.namespaces.setDeduplicationStatus(namespace, true);
  return namespace;
}

async function streams(
  { newTopic, admin }: BehaviourContext<BehaviourBroker>,
  client: PulsarClient,
  namespace: string,
): Promise<Stream[]> {
  const options = { sendTimeoutMs: 0 } as const;
  const [plain, partitioned, shared, keyShared] = [0, 1, 2, 3].map(() => newTopic(namespace)) as [
    string,
    string,
    string,
    string,
  ];
  await admin.topics.createPartitionedTopic(partitioned, 3);
  const subscribe = (topic: string, subscriptionType: "Exclusive" | "Shared" | "Key_Shared") =>
    client.subscribe({ topic, subscription: "s", subscriptionType });
  return [
    new Stream("plain, batched", await client.createProducer({ ...options, topic: plain }), [
      await subscribe(plain, "Exclusive"),
    ]),
    new Stream(
      "partitioned, compressed",
      await client.createProducer({ ...options, topic: partitioned, compressionType: "ZSTD" }),
      [await subscribe(partitioned, "Exclusive")],
    ),
    new Stream(
      "shared, compressed",
      await client.createProducer({ ...options, topic: shared, compressionType: "LZ4" }),
      [await subscribe(shared, "Shared"), await subscribe(shared, "Shared")],
    ),
    new Stream(
      "key-shared, batched by key",
      await client.createProducer({ ...options, topic: keyShared, batchingType: "KeyBased" }),
      [await subscribe(keyShared, "Key_Shared"), await subscribe(keyShared, "Key_Shared")],
    ),
  ];
}

onEachBroker("a connection with random faults", (behaviour) => {
  behaviour(
    `survives ${ROUNDS} faults without losing, duplicating or reordering ${4 * MESSAGES} messages (PULSEWIRE_SEED=${SEED})`,
    async (context) => {
      const namespace = await deduplicatingNamespace(context);
      const proxy = await context.startProxy();
      const reorderedByBroker = watchReorderedKeys(context.broker, [proxy]);
      const client = context.connect({ serviceUrl: proxy.serviceUrl });
      const all = await streams(context, client, namespace);
      const random = seededRandom(SEED);
      let rounds = 0;
      const faults = (async (): Promise<void> => {
        for (; rounds < ROUNDS; rounds++) {
          await randomFault(proxy, random);
          await new Promise((resolve) => setTimeout(resolve, 20 + random() * 80));
        }
        // The last split would otherwise slow the whole backlog, down to one byte per write.
        for (const connection of proxy.connections) {
          for (const direction of ["toBroker", "toClient"] as const) connection.shape(direction, {});
        }
      })();
      // Spread the sends over all rounds.
      const allowed = (): number => Math.ceil((MESSAGES * (rounds + 1)) / ROUNDS);
      await Promise.all([faults, ...all.flatMap((stream) => [stream.send(allowed), stream.receive()])]);
      for (const stream of all) {
        const { name, failures, receipts, arrivals, duplicates } = stream;
        expect([name, failures, receipts, arrivals.length, duplicates]).toEqual([name, [], MESSAGES, MESSAGES, []]);
        expect(stream.producer.statistics().pendingQueueSize).toBe(0);
      }
      const [plain, partitioned, , keyShared] = all;
      expect(outOfOrder(plain?.arrivals ?? [], () => 0)).toEqual([]);
      // Partitioned topics and Key_Shared guarantee order only per key.
      const sentInOrder = keyShared?.arrivals.filter((number) => !reorderedByBroker.has(`k${number % KEYS}`));
      for (const arrivals of [partitioned?.arrivals ?? [], sentInOrder ?? []]) {
        expect(outOfOrder(arrivals, (number) => number % KEYS)).toEqual([]);
      }
    },
    TIMEOUT_MS,
  );
});
