import fc from "fast-check";
import { expect, it } from "vitest";
import type { Message } from "../../src/message.ts";
import { FakeConsumerBroker, takeAll } from "./consumer-fixture.ts";
import { chunk } from "./entries.ts";
import type { FakeConsumerConnection } from "./fake-consumer-connection.ts";

const EXPIRY_MS = 1000;

/** The chunk ids that a producer stores for a message of three chunks: whole, resent or abandoned. */
const attempts = fc.constantFrom([0, 1, 2], [0, 0, 1, 2], [0, 1, 0, 1, 2], [0, 1, 2, 2], [0], [0, 1], [1, 2]);
const picks = fc.array(fc.nat(2), { minLength: 1, maxLength: 8 });
const step = fc.oneof(
  { weight: 2, arbitrary: fc.record({ publish: fc.array(attempts, { minLength: 1, maxLength: 3 }), picks }) },
  { weight: 6, arbitrary: fc.record({ dispatch: picks }) },
  { weight: 3, arbitrary: fc.record({ passMs: fc.constantFrom(200, EXPIRY_MS, 5 * EXPIRY_MS) }) },
  { weight: 3, arbitrary: fc.record({ call: fc.constantFrom("acknowledge", "negativeAcknowledge") }) },
  { weight: 1, arbitrary: fc.record({ call: fc.constantFrom("redeliver", "disconnect") }) },
);

interface StoredChunk {
  readonly entry: number;
  readonly uuid: string;
  readonly chunkId: number;
  state: "available" | "dispatched" | "acknowledged";
}

/** A subscription whose broker dispatches only on demand, and reorders entries unless it is ordered. */
class Subscription {
  readonly broker = new FakeConsumerBroker();
  /** Uuids of the messages that were stored in full, and that the application has yet to acknowledge. */
  readonly owed: Set<string> = new Set();
  readonly #chunks: StoredChunk[] = [];
  readonly #isOrdered: boolean;

  constructor(isOrdered: boolean) {
    this.#isOrdered = isOrdered;
    this.broker.prepare = (connection) => this.#onConnected(connection);
  }

  /** Stores the messages of several producers, interleaved. */
  publish(messages: readonly (readonly number[])[], picks: readonly number[]): void {
    const producers = messages.map((ids, index) => ({ uuid: `${this.#chunks.length}-${index}`, ids: [...ids] }));
    for (const { uuid, ids } of producers) if (new Set(ids).size === 3) this.owed.add(uuid);
    for (let turn = 0; producers.some(({ ids }) => ids.length > 0); turn++) {
      const producer = producers[(picks[turn] ?? turn) % producers.length];
      const chunkId = producer?.ids.shift();
      if (producer === undefined || chunkId === undefined) continue;
      this.#chunks.push({ entry: this.#chunks.length, uuid: producer.uuid, chunkId, state: "available" });
    }
  }

  dispatch(pick: number): void {
    const available = this.#backlog().filter(({ state }) => state === "available");
    const next = available[this.#isOrdered ? 0 : pick % available.length];
    if (next === undefined) return;
    next.state = "dispatched";
    this.broker.connection.deliver(chunk(next.entry, next.uuid, next.chunkId, [next.uuid, ":", "end"]));
  }

  #onConnected({ answers }: FakeConsumerConnection): void {
    for (const stored of this.#chunks) if (stored.state === "dispatched") stored.state = "available";
    answers.set("CONSUMER_STATS", () => ({ msgBacklog: this.#backlog().length }));
    answers.set("GET_LAST_MESSAGE_ID", () => ({
      lastMessageId: { ledgerId: 1, entryId: this.#chunks.length - 1 },
      consumerMarkDeletePosition: { ledgerId: 1, entryId: (this.#backlog()[0]?.entry ?? this.#chunks.length) - 1 },
    }));
  }

  /** Returns the owed messages that have lost every copy of a chunk. */
  lost(): string[] {
    const backlog = this.#backlog();
    const chunksLeft = (uuid: string) => new Set(backlog.filter((c) => c.uuid === uuid).map((c) => c.chunkId)).size;
    return [...this.owed].filter((uuid) => chunksLeft(uuid) < 3);
  }

  /** Applies the consumer's commands, and returns the unacknowledged chunks. */
  #backlog(): StoredChunk[] {
    for (const { acks, redeliveries } of this.broker.connections) {
      const acknowledged = acks.splice(0).flatMap(({ messageId = [] }) => messageId);
      const requests = redeliveries.splice(0).map(({ messageIds = [] }) => messageIds);
      for (const stored of this.#chunks) {
        const isListed = (ids: Readonly<typeof acknowledged>) => ids.some(({ entryId }) => entryId === stored.entry);
        if (isListed(acknowledged)) stored.state = "acknowledged";
        const isRequested = requests.some((ids) => ids.length === 0 || isListed(ids));
        if (isRequested && stored.state === "dispatched") stored.state = "available";
      }
    }
    return this.#chunks.filter(({ state }) => state !== "acknowledged");
  }
}

it.each(["Exclusive", "Shared", "Key_Shared"] as const)(
  "keeps the chunks of a message that can be completed until the application acknowledges it: %s",
  async (subscriptionType) => {
    let received = 0;
    const steps = fc.array(step, { minLength: 10, maxLength: 60, size: "max" });
    const property = fc.asyncProperty(fc.constantFrom(1, 2, 10), steps, async (maxPendingChunkedMessages, steps) => {
      const subscription = new Subscription(subscriptionType === "Exclusive");
      const { broker } = subscription;
      const consumer = await broker.subscribe({
        subscriptionType,
        maxPendingChunkedMessages,
        expireTimeOfIncompleteChunkedMessageMs: EXPIRY_MS,
        negativeAckRedeliveryDelayMs: 100,
        acknowledgmentGroupTimeMs: 0,
      });
      const held: Message<string>[] = [];
      for (const step of steps) {
        if ("publish" in step) subscription.publish(step.publish, step.picks);
        else if ("dispatch" in step) for (const pick of step.dispatch) subscription.dispatch(pick);
        else if ("passMs" in step) await broker.clock.advance(step.passMs);
        else if (step.call === "redeliver") consumer.redeliverUnacknowledgedMessages();
        else if (step.call === "disconnect") broker.connection.close();
        else {
          const message = held.shift();
          if (message === undefined) continue;
          if (step.call === "acknowledge") subscription.owed.delete(String(message.value?.split(":")[0]));
          await consumer[step.call](message);
        }
        await broker.clock.advance(1);
        // The consumer also resubscribes on its own.
        if (!broker.connection.isOpen || !broker.connection.hasConsumer) await broker.reconnect();
        received += consumer.queuedMessages;
        held.push(...(await takeAll(consumer)));
        expect(subscription.lost()).toEqual([]);
      }
      await consumer.close();
    });
    await fc.assert(property, { seed: 1, numRuns: 150 });
    expect(received).toBeGreaterThan(150);
  },
  60_000,
);
