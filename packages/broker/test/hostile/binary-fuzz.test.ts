import { TopicName } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { EmbeddedBroker } from "../../src/embedded-broker.ts";
import { FUZZ_SEED, fuzzBudgetMs, Random } from "../fixtures/random.ts";
import { clientFrames } from "../server/handmade-frames.ts";
import { RawClient } from "../server/raw-client.ts";
import { absurdCommand, absurdSend, HOSTILE_TOPICS } from "./absurd-commands.ts";
import { Bystander, connectTo, nextOf, portOf, sendFrame } from "./bystander.ts";
import { startWatched, usedBytes } from "./watched-broker.ts";

const BUDGET_MS = fuzzBudgetMs(4);
const MIB = 1024 * 1024;
const frames = clientFrames();

/** Returns a frame that is bit-flipped, truncated, spliced or has wrong sizes. */
function mutated(random: Random): Buffer {
  const frame = Buffer.from(random.pick(frames));
  switch (random.below(6)) {
    case 0:
      return frame.subarray(0, random.below(frame.length));
    case 1: {
      const other = random.pick(frames);
      return Buffer.concat([frame.subarray(0, random.below(frame.length)), other.subarray(random.below(other.length))]);
    }
    case 2:
      frame.writeUInt32BE(random.below(random.once(2) ? 2 ** 32 : frame.length), random.once(2) ? 0 : 4);
      return frame;
    case 3:
      return frame;
    default:
      for (let flips = random.below(4); flips >= 0; flips--) {
        const at = 8 + random.below(Math.max(frame.length - 8, 1));
        if (at < frame.length) frame[at] = (frame[at] ?? 0) ^ (1 << random.below(8));
      }
      return frame;
  }
}

/** Opens a client with a producer, a consumer and unacknowledged messages. `isOpen` is false if either was rejected. */
async function openHostile(broker: EmbeddedBroker, random: Random): Promise<{ client: RawClient; isOpen: boolean }> {
  const client = await connectTo(broker.serviceUrl);
  const topic = random.pick(HOSTILE_TOPICS);
  const subType = random.below(4);
  const subscription = `s${subType}`;
  client.send("LOOKUP", { topic, requestId: 1 });
  client.send("PRODUCER", { topic, producerId: 1, requestId: 2 });
  client.send("SUBSCRIBE", { topic, subscription, subType, consumerId: 1, requestId: 3, initialPosition: 1 });
  let isOpen = true;
  for (let answers = 0; answers < 3;) {
    const { type } = await nextOf(client);
    if (type === "ERROR") isOpen = false;
    if (type !== "ACTIVE_CONSUMER_CHANGE") answers++;
  }
  if (!isOpen) return { client, isOpen };
  client.send("FLOW", { consumerId: 1, messagePermits: 1 + random.below(20) });
  client.send("NEW_TXN", { requestId: 4, txnTtlSeconds: 1000 });
  for (let i = 0; i < 5; i++) client.sendBytes(sendFrame(i, Buffer.from("x")));
  return { client, isOpen };
}

async function attack(random: Random, nextFrame: () => Buffer): Promise<void> {
  const { broker, reasons, expectNoErrors } = await startWatched({ maxMemoryBytes: 64 * MIB });
  const bystander = await Bystander.start(broker.serviceUrl, TopicName.parse("bystander").toString());
  await bystander.exchange(10);
  const before = usedBytes();
  let rounds = 0;
  let opened = 0;
  for (const end = performance.now() + BUDGET_MS; rounds < 3 || performance.now() < end; rounds++) {
    const { client: hostile, isOpen } = await openHostile(broker, random);
    if (isOpen) opened++;
    for (let count = random.below(60); count >= 0; count--) {
      const frame = nextFrame();
      for (let times = random.once(10) ? 3 : 1; times > 0; times--) hostile.sendBytes(frame);
    }
    hostile.socket.end();
    await bystander.exchange(5);
    await hostile.closed;
    hostile.end();
    expectNoErrors();
  }
  await expect.poll(() => broker.connections.length, { timeout: 20_000 }).toBe(2);
  for (const name of broker.topics.list()) {
    if (name.endsWith("/bystander")) continue;
    const { producers, waitingProducers, consumers } = broker.topics.get(name);
    expect([name, producers.length, waitingProducers.length, consumers.length]).toEqual([name, 0, 0, 0]);
  }
  expect(reasons()).toHaveLength(rounds);
  // The test proves nothing if every client was rejected.
  expect(opened).toBeGreaterThan(0);
  expect(usedBytes() - before).toBeLessThan(64 * MIB + 200 * MIB);
  bystander.end();
}

describe("fuzzing connections that have producers and consumers", () => {
  const timeout = BUDGET_MS + 60_000;

  it(`keeps serving and leaks nothing on mutated frames (seed ${FUZZ_SEED})`, {
    timeout,
  }, () => {
    const random = new Random(FUZZ_SEED);
    return attack(random, () => mutated(random));
  });

  it(`keeps serving and leaks nothing on nonsensical commands (seed ${FUZZ_SEED})`, { timeout }, () => {
    const random = new Random(FUZZ_SEED);
    return attack(random, () => absurdCommand(random));
  });

  it(`keeps serving and leaks nothing on inconsistent messages (seed ${FUZZ_SEED})`, { timeout }, () => {
    const random = new Random(FUZZ_SEED);
    return attack(random, () => (random.once(3) ? absurdCommand(random) : absurdSend(random)));
  });
});

describe("the binary port", () => {
  it(`closes connections that send random bytes (seed ${FUZZ_SEED})`, { timeout: BUDGET_MS + 60_000 }, async () => {
    const random = new Random(FUZZ_SEED);
    const { broker, expectNoErrors } = await startWatched();
    const bystander = await Bystander.start(broker.serviceUrl, TopicName.parse("bystander").toString());
    for (const end = performance.now() + BUDGET_MS; performance.now() < end;) {
      const clients = await Promise.all(Array.from({ length: 10 }, () => RawClient.connect(portOf(broker.serviceUrl))));
      for (const client of clients) {
        client.sendBytes(random.bytes(1 + random.below(3000)));
        client.socket.end();
      }
      await bystander.exchange(2);
      await Promise.all(clients.map((client) => client.closed));
      expectNoErrors();
    }
    await expect.poll(() => broker.connections.length, { timeout: 20_000 }).toBe(2);
    bystander.end();
  });
});
