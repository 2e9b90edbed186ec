// @module-tag long-on-pulsar
// @module-tag each-pulsar
import { encodeCommand, ServerError } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { type FrameHook, pass } from "../../src/fault-proxy/frame-hook.ts";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const LARGE_BYTES = 20_000;
const VERSIONS = Array.from({ length: 20 }, (_, version) => version);
/** A worker keeps the running message, four within the limit and the one that passes it. */
const KEPT = 6;

async function startWorker(
  context: BehaviourContext<BehaviourBroker>,
  ordering: "none" | "key" | "topic",
  hook?: FrameHook,
  { idleTopics = 0, fitting = 4 } = {},
) {
  const { admin, connect, topic } = context;
  const proxy = await context.startProxy();
  let [permits, deliveries, reads] = [0, 0, 0];
  proxy.onFrame((frame) => {
    const { command } = frame;
    if (command.type === "FLOW") permits += command.body.messagePermits;
    if (command.type === "MESSAGE") deliveries += 1;
    if (command.type === "SUBSCRIBE" && command.body.durable === false) reads += 1;
    return hook?.(frame) ?? pass;
  });
  const client = connect({ serviceUrl: proxy.serviceUrl });
  let unstuck = new Deferred<void>();
  const calls: unknown[] = [];
  const worker = await client.createWorker({
    ...(idleTopics === 0
      ? { topic }
      : { topics: [topic, ...Array.from({ length: idleTopics }, () => context.newTopic())] }),
    subscription: "s",
    ordering,
    retry: { mode: ordering === "none" ? "nack" : "inline" },
    // A fixed queue has all its permits out, like that of a fast worker.
    consumer: { receiverQueueSizeBytes: fitting * LARGE_BYTES, autoScaledReceiverQueueSizeEnabled: false },
    handler: async (value, { attempt }) => {
      if (value.length < LARGE_BYTES) return;
      await unstuck.promise;
      calls.push([value.at(-1), attempt]);
    },
  });
  const drained = () => eventually(async () => expect(await backlogOf(context, topic, "s")).toBe(0));
  return {
    worker,
    unstick: () => unstuck.resolve(),
    /** Sends small messages, and then large ones that the handler is stuck on. */
    flood: async (compressionType: "NONE" | "ZLIB" = "NONE"): Promise<void> => {
      const producer = await client.createProducer({ topic, batchingEnabled: false, compressionType });
      await producer.sendMany(Array.from({ length: 100 }, () => ({ key: "k", value: Buffer.alloc(1) })));
      await drained();
      await eventually(async () => expect(permits - deliveries).toBeGreaterThan(100));
      [permits, deliveries, reads, unstuck] = [0, 0, 0, new Deferred()];
      await producer.sendMany(VERSIONS.map((version) => ({ key: "k", value: Buffer.alloc(LARGE_BYTES, version) })));
      await eventually(async () => expect(deliveries).toBe(20));
      // The response follows the deliveries, so the worker then has them all.
      await producer.close();
    },
    finish: async (): Promise<{ calls: unknown[]; reads: number }> => {
      unstuck.resolve();
      await drained();
      await eventually(async () => expect(await admin.topics.getSubscriptions(topic)).toEqual(["s"]));
      return { calls: calls.splice(0), reads };
    },
  };
}

/** Answers the first temporary subscriptions with an error. */
function refuse(times: number, error: (typeof ServerError)[keyof typeof ServerError]): FrameHook {
  const refused = new Set<unknown>();
  return ({ command }) => {
    if (command.type === "SUBSCRIBE" && command.body.durable === false && refused.size < times) {
      refused.add(command.body.requestId);
    }
    if (command.type !== "SUCCESS" || !refused.has(command.body.requestId)) return pass;
    const refusal = { requestId: command.body.requestId, error, message: "refused" };
    return { kind: "replace", bytes: [encodeCommand("ERROR", refusal)] };
  };
}

onEachBroker("a stuck worker whose messages suddenly grow", (behaviour) => {
  const calls = VERSIONS.map((version) => [version, 1]);

  for (const ordering of ["none", "key", "topic"] as const) {
    behaviour(`reads those beyond its byte limit again, with ordering ${ordering}`, async (context) => {
      const { flood, finish } = await startWorker(context, ordering);
      await flood();
      expect(await finish()).toEqual({ calls, reads: 20 - KEPT });
    });
  }

  behaviour("keeps those that fit in the room of its idle topics", async (context) => {
    const { flood, finish } = await startWorker(context, "topic", undefined, { idleTopics: 3, fitting: 100 });
    await flood();
    expect(await finish()).toEqual({ calls, reads: 0 });
  });

  behaviour("stops reading one again when it closes", async (context) => {
    const reading = new Deferred<void>();
    let readerId: unknown;
    const { worker, flood, unstick } = await startWorker(context, "topic", ({ command }) => {
      if (command.type === "SUBSCRIBE" && command.body.durable === false) readerId = command.body.consumerId;
      if (command.type !== "MESSAGE" || command.body.consumerId !== readerId) return pass;
      reading.resolve();
      return { kind: "drop" };
    });
    await flood();
    unstick();
    await reading.promise;
    await worker.close();
    await eventually(async () => expect(await context.admin.topics.getSubscriptions(context.topic)).toEqual(["s"]));
  });

  behaviour("decompresses only those within its byte limit", async (context) => {
    const { worker, flood, finish } = await startWorker(context, "topic");
    await flood("ZLIB");
    const queued = worker.statistics().msgNumInReceiverQueue;
    expect(await finish()).toEqual({ calls, reads: 0 });
    expect(queued).toBeLessThan(KEPT);
  });

  for (const [title, times, error, reads] of [
    ["keeps its limit after a temporary failure to read one again", 1, ServerError.ServiceNotReady, 20 - KEPT],
    ["keeps them whole if the broker forbids temporary subscriptions", Infinity, ServerError.NotAllowedError, 0],
  ] as const) {
    behaviour(title, async (context) => {
      const { flood, finish } = await startWorker(context, "topic", refuse(times, error));
      await flood();
      expect((await finish()).calls.slice(KEPT - 20)).toEqual(calls.slice(KEPT));
      await flood();
      expect(await finish()).toEqual({ calls, reads });
    });
  }
});
