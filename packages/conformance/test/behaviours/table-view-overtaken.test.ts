// @module-tag long-on-pulsar
// @module-tag each-pulsar
import { type PulsarClient, Schema, type TableView, type TableViewOptions } from "@pulsewire/client";
import { encodeCommand, ServerError } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import type { FaultProxy } from "../../src/fault-proxy/fault-proxy.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { compact } from "../../src/suite/compact.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const schema = Schema.string;

async function setUpPartition(
  { admin, broker }: BehaviourContext<BrokerUnderTest>,
  client: PulsarClient,
  partition: string,
) {
  await admin.topics.createSubscription(partition, "__compaction", "earliest");
  const producer = await client.createProducer({ topic: partition, schema, batchingType: "MixedKeys" });
  const unload = () => admin.topics.unload(partition);
  return {
    producer,
    unload,
    send: (key: string, value: string | null = "1") => producer.send({ key, value }),
    compact: () => compact(admin, partition),
    deleteOriginals: async () => {
      // The embedded broker deletes ledgers when a cursor moves. Pulsar 5 can skip a compaction while a topic loads.
      if (broker.name === "embedded") await unload().then(() => compact(admin, partition));
      else await compact(admin, partition).then(unload);
      await eventually(async () => {
        await fetch(`${broker.adminUrl}/admin/v2/${partition.replace("://", "/")}/trim`, { method: "POST" });
        expect((await admin.topics.getInternalStats(partition)).ledgers).toHaveLength(1);
      });
    },
  };
}

/** The stage writes to its last partition. */
async function setUp(context: BehaviourContext<BrokerUnderTest>, count = 0) {
  const { admin, topic, connect } = context;
  if (count > 0) await admin.topics.createPartitionedTopic(topic, count);
  else await admin.topics.createNonPartitionedTopic(topic);
  const direct = connect();
  const written = await setUpPartition(context, direct, count > 0 ? `${topic}-partition-${count - 1}` : topic);
  const partitions = [written];
  for (let at = 0; at < count - 1; at++)
    partitions.push(await setUpPartition(context, direct, `${topic}-partition-${at}`));
  const proxy = await context.startProxy();
  const client = connect({ serviceUrl: proxy.serviceUrl, backoff: { initialMs: 5, maxMs: 20 } });
  const sent: string[] = [];
  proxy.onFrame(({ type }) => {
    if (type === "SUBSCRIBE" || type === "SEEK") sent.push(type);
    return pass;
  });
  return {
    ...written,
    partitions,
    direct,
    proxy,
    count: (type: string) => sent.filter((each) => each === type).length,
    open: (options?: Partial<TableViewOptions<string>>, signal?: AbortSignal) =>
      client.createTableView({ topic, schema, receiverQueueSize: 1, ...options }, { signal }),
  };
}

type Stage = Awaited<ReturnType<typeof setUp>>;

function disconnect(proxy: FaultProxy): () => void {
  proxy.refuse(true);
  proxy.cutAll();
  return () => proxy.refuse(false);
}

function withholdPermits(proxy: FaultProxy): () => void {
  let withheld: (() => void)[] = [];
  const checks = new Set<unknown>();
  const stop = proxy.onFrame(({ command, connection, bytes }) => {
    if (command.type === "SUBSCRIBE") {
      if (command.body.subscription.includes("-temporary-")) checks.add(command.body.consumerId);
      // Permits end with their subscription.
      else withheld = [];
    }
    if (command.type !== "FLOW" || checks.has(command.body.consumerId)) return pass;
    const copy = Buffer.from(bytes);
    withheld.push(() => connection.inject("toBroker", copy));
    return { kind: "drop" };
  });
  return () => {
    stop();
    for (const forward of withheld) forward();
  };
}

/** Fills the topic, and makes a load end in a deleted ledger, as if it had taken that long. */
async function outlastOriginals(stage: Stage, isSlow: () => boolean): Promise<void> {
  const { ledger: ledgerId, entry: entryId } = await stage.send("deleted");
  await stage.send("other").then(stage.deleteOriginals);
  await stage.send("new");
  let isEnd = false;
  stage.proxy.onFrame(({ command }) => {
    if (command.type === "SUBSCRIBE") isEnd = command.body.subscription.endsWith("-temporary-check");
    if (command.type !== "GET_LAST_MESSAGE_ID_RESPONSE" || !isEnd || !isSlow()) return pass;
    const body = { ...command.body, consumerMarkDeletePosition: { ledgerId, entryId } };
    return { kind: "replace", bytes: [encodeCommand("GET_LAST_MESSAGE_ID_RESPONSE", body)] };
  });
}

function failEndCheck(proxy: FaultProxy, error: keyof typeof ServerError, isFailing: () => boolean): void {
  proxy.onFrame(({ command, connection }) => {
    const isCheck = command.type === "SUBSCRIBE" && command.body.subscription.endsWith("-temporary-check");
    if (!isCheck || !isFailing()) return pass;
    const body = { requestId: command.body.requestId, error: ServerError[error], message: error };
    connection.inject("toClient", encodeCommand("ERROR", body));
    return { kind: "drop" };
  });
}

async function expectDeletionWhileBehind(stage: Stage, view: TableView<string>): Promise<void> {
  const resume = withholdPermits(stage.proxy);
  for (const key of ["first", "second", "third"]) await stage.send(key);
  await stage.send("deleted", null);
  await stage.send("last").then(stage.compact).then(resume);
  await view.refresh();
  expect([view.has("deleted"), view.has("last")]).toEqual([false, true]);
}

const DELAYS = { disconnected: disconnect, behind: withholdPermits };

/** Each deletes a key, adds the key "last", and compacts the topic. */
const DELETIONS: Record<string, (stage: Stage) => Promise<unknown>> = {
  "between two messages": async (stage) => {
    await stage.send("deleted", null);
    await stage.send("last").then(stage.compact);
  },
  "inside a batch": async (stage) => {
    await stage.producer.sendMany([
      { key: "deleted", value: null },
      { key: "last", value: "1" },
    ]);
    await stage.compact();
  },
  "the last message": async (stage) => {
    await stage.send("last");
    await stage.send("deleted", null).then(stage.compact);
  },
  "at the end of a ledger": async (stage) => {
    await stage.send("deleted", null).then(stage.unload);
    await stage.send("last").then(stage.compact);
  },
  "in a deleted ledger": async (stage) => {
    await stage.send("deleted", null).then(stage.deleteOriginals);
    await stage.send("last");
  },
  "deleted with all other originals": async (stage) => {
    await stage.send("last");
    await stage.send("deleted", null).then(stage.deleteOriginals).then(stage.unload);
  },
};

onEachBroker("a table view that a compaction overtakes", (behaviour, broker) => {
  for (const [state, delay] of Object.entries(DELAYS)) {
    for (const [place, remove] of Object.entries(DELETIONS)) {
      for (const since of ["its load", "an update"]) {
        // Apache Pulsar 4.0 sends nothing to a compacted read that resumes in a deleted ledger, until the next publish.
        const isStalled =
          place === "deleted with all other originals" && state === "disconnected" && since === "its load";
        if (isStalled && broker.name !== "embedded") continue;
        behaviour(
          `drops a key whose tombstone was ${place}, if it was ${state} since ${since}`,
          async (context) => {
            const stage = await setUp(context);
            await stage.send("deleted");
            const view = await stage.open();
            if (since === "an update") await stage.send("deleted", "2").then(() => view.refresh());
            const resume = delay(stage.proxy);
            for (const key of ["first", "second"]) await stage.send(key);
            await remove(stage);
            resume();
            await view.refresh();
            expect([...view.keys()].toSorted()).toEqual(["first", "last", "second"]);
          },
          undefined,
          place === "inside a batch" && state === "behind" ? [] : ["long"],
        );
      }
    }
  }

  behaviour("drops a key whose tombstone was all that it missed", async (context) => {
    const stage = await setUp(context);
    await stage.send("kept").then(() => stage.send("deleted"));
    const view = await stage.open();
    const resume = disconnect(stage.proxy);
    await stage.send("deleted", null).then(stage.compact).then(resume);
    await view.refresh();
    expect([...view.keys()]).toEqual(["kept"]);
  });

  behaviour("keeps the compacted keys of every partition when it reloads", async (context) => {
    const stage = await setUp(context, 2);
    await Promise.all([stage.send("old"), stage.send("deleted")]).then(stage.deleteOriginals);
    await stage.send("loaded");
    const view = await stage.open();
    await stage.send("followed").then(() => view.refresh());
    const resume = disconnect(stage.proxy);
    await stage.send("missed");
    await stage.send("deleted", null).then(stage.deleteOriginals);
    resume();
    await view.refresh();
    expect([...view.keys()].toSorted()).toEqual(["followed", "loaded", "missed", "old"]);
  });

  behaviour("drops a key after several loads whose originals were gone", async (context) => {
    const stage = await setUp(context);
    await outlastOriginals(stage, () => stage.count("SEEK") < 3);
    const view = await stage.open();
    expect([[...view.keys()].toSorted(), stage.count("SEEK")]).toEqual([["deleted", "new", "other"], 3]);
    await expectDeletionWhileBehind(stage, view);
  });

  for (const error of ["ServiceNotReady", "ConsumerNotFound", "ConsumerBusy"] as const) {
    behaviour(`drops a key after ${error} has hidden where the load ends`, async (context) => {
      const stage = await setUp(context);
      await stage.send("deleted");
      let checks = 0;
      failEndCheck(stage.proxy, error, () => ++checks === 1);
      const view = await stage.open();
      expect(checks).toBeGreaterThan(1);
      await expectDeletionWhileBehind(stage, view);
    });
  }

  behaviour("drops a key after an error has hidden where a reload ends", async (context) => {
    const stage = await setUp(context);
    await outlastOriginals(stage, () => stage.count("SEEK") === 0);
    let checks = 0;
    failEndCheck(stage.proxy, "ConsumerNotFound", () => stage.count("SEEK") > 0 && ++checks === 1);
    const view = await stage.open();
    expect(checks).toBeGreaterThan(1);
    await expectDeletionWhileBehind(stage, view);
  });

  behaviour(
    "gives the broker's reason if it never tells where the load ends",
    async (context) => {
      const { proxy } = await setUp(context);
      failEndCheck(proxy, "ConsumerNotFound", () => true);
      const client = context.connect({ serviceUrl: proxy.serviceUrl, operationTimeoutMs: 5000 });
      await expect(client.createTableView({ topic: context.topic })).rejects.toThrow("ConsumerNotFound");
    },
    undefined,
    ["long"],
  );

  behaviour(
    "opens although each of many idle partitions causes a reload",
    async (context) => {
      const stage = await setUp(context, 12);
      for (const partition of stage.partitions) await partition.send("old").then(partition.deleteOriginals);
      const idle = [...stage.partitions];
      const secondReads = new Set<string>();
      const isOwn = framesOf(stage.proxy, "own");
      let loads = 0;
      const sends: Promise<unknown>[] = [];
      stage.proxy.onFrame(({ command, connection, bytes }) => {
        if (command.type !== "SUBSCRIBE" || !command.body.consumerName || isOwn(command.body.consumerId)) return pass;
        if (secondReads.has(command.body.subscription)) return pass;
        secondReads.add(command.body.subscription);
        const woken = idle.pop();
        if (woken === undefined) return pass;
        // The second read waits for the write, so the load cannot end before it.
        const copy = Buffer.from(bytes);
        sends.push(woken.send(`new-${++loads}`).then(() => connection.inject("toBroker", copy)));
        return { kind: "drop" };
      });
      const view = await stage.open();
      await Promise.all(sends);
      expect(view.size).toBe(13);
      expect(stage.count("SEEK") / 12).toBeGreaterThan(10);
    },
    120_000,
    ["long"],
  );

  behaviour("keeps its contents while every reload fails, and then recovers", async (context) => {
    const stage = await setUp(context);
    let isSlow = false;
    await outlastOriginals(stage, () => isSlow);
    const view = await stage.open();
    await stage.send("followed").then(() => view.refresh());
    isSlow = true;
    const resume = disconnect(stage.proxy);
    await stage.send("deleted", null).then(stage.deleteOriginals);
    await stage.send("last").then(resume);
    await expect(view.refresh()).rejects.toMatchObject({ code: "BROKER_PERSISTENCE" });
    expect([view.has("deleted"), view.has("last")]).toEqual([true, false]);
    isSlow = false;
    await view.refresh();
    expect([view.has("deleted"), view.has("last")]).toEqual([false, true]);
  });

  behaviour("names the remedy if the originals are gone after every load", async (context) => {
    const stage = await setUp(context);
    await outlastOriginals(stage, () => true);
    await expect(stage.open()).rejects.toMatchObject({
      code: "BROKER_PERSISTENCE",
      message: expect.stringContaining("a retention that covers a load"),
    });
    expect(stage.count("SEEK")).toBe(10);
  });
});

/** Returns a test for the frames of a view's own reader, or of the one that reads the topic a second time. */
function framesOf(proxy: FaultProxy, reader: "own" | "second"): (consumerId: unknown) => boolean {
  const ids = new Set<unknown>();
  proxy.onFrame(({ command }) => {
    // The checks for gaps have no consumer name.
    if (command.type !== "SUBSCRIBE" || !command.body.consumerName) return pass;
    if (command.body.subscription.includes("-temporary-") === (reader === "second")) ids.add(command.body.consumerId);
    return pass;
  });
  return (consumerId) => ids.has(consumerId);
}

/** Holds back a reader's permits once it has had a message. Resolves with a function that forwards them. */
function stallAfterMessage(proxy: FaultProxy, isReader: (consumerId: unknown) => boolean): Promise<() => void> {
  const stalled = new Deferred<() => void>();
  const started = new Set<unknown>();
  const withheld: (() => void)[] = [];
  const stop = proxy.onFrame(({ command, connection, bytes }) => {
    if (command.type === "MESSAGE" && isReader(command.body.consumerId)) started.add(command.body.consumerId);
    if (command.type !== "FLOW" || !started.has(command.body.consumerId)) return pass;
    const copy = Buffer.from(bytes);
    withheld.push(() => connection.inject("toBroker", copy));
    stalled.resolve(() => {
      stop();
      for (const forward of withheld) forward();
    });
    return { kind: "drop" };
  });
  return stalled.promise;
}

/** Each deletes a key and adds the key "last", without compacting. */
const TOMBSTONES: Record<string, (stage: Stage) => Promise<unknown>> = {
  "between two messages": ({ send }) => send("deleted", null).then(() => send("last")),
  "inside a batch": ({ producer }) =>
    producer.sendMany([
      { key: "deleted", value: null },
      { key: "last", value: "1" },
    ]),
  "the last message": ({ send }) => send("last").then(() => send("deleted", null)),
};
const KEPT = ["a", "b", "c", "d"];

async function fill(stage: Stage): Promise<void> {
  for (const key of ["deleted", ...KEPT]) await stage.send(key);
}

onEachBroker("a table view's load that a compaction overtakes", (behaviour) => {
  for (const [place, remove] of Object.entries(TOMBSTONES)) {
    for (const partitions of [0, 2]) {
      for (const originals of ["stored", "deleted"]) {
        behaviour(
          `drops a key whose tombstone was ${place}, with ${partitions} partitions and the originals ${originals}`,
          async (context) => {
            const stage = await setUp(context, partitions);
            await fill(stage).then(stage.compact);
            await remove(stage);
            const stalled = stallAfterMessage(stage.proxy, framesOf(stage.proxy, "own"));
            const view = stage.open();
            const resume = await stalled;
            await (originals === "stored" ? stage.compact() : stage.deleteOriginals());
            resume();
            expect([...(await view).keys()].toSorted()).toEqual([...KEPT, "last"]);
          },
          undefined,
          place === "inside a batch" && originals === "stored" ? [] : ["long"],
        );
      }
    }
  }

  behaviour(
    "keeps every key if it resumes in a deleted ledger, just before the first stored entry",
    async (context) => {
      const stage = await setUp(context);
      await fill(stage).then(stage.deleteOriginals);
      await stage.send("last");
      const stalled = stallAfterMessage(stage.proxy, framesOf(stage.proxy, "own"));
      const view = stage.open();
      const resume = await stalled;
      const reconnect = disconnect(stage.proxy);
      resume();
      await stage.unload().then(reconnect);
      expect([...(await view).keys()].toSorted()).toEqual([...KEPT, "deleted", "last"]);
    },
  );

  behaviour("drops a deleted key in a reload, and tells the listeners", async (context) => {
    const stage = await setUp(context);
    const isOwn = framesOf(stage.proxy, "own");
    await fill(stage);
    const view = await stage.open();
    await stage.send("followed").then(() => view.refresh());
    const changes: unknown[] = [];
    view.listen((change) => changes.push(change));
    const reconnect = disconnect(stage.proxy);
    await stage.send("missed").then(stage.deleteOriginals);
    await stage.send("deleted", null).then(() => stage.send("last"));
    const seek = new Deferred<() => void>();
    const stop = stage.proxy.onFrame(({ type }) => {
      if (type !== "SEEK") return pass;
      stop();
      void stallAfterMessage(stage.proxy, isOwn).then((resume) => seek.resolve(resume));
      return pass;
    });
    reconnect();
    const resume = await seek.promise;
    await stage.compact().then(resume);
    await view.refresh();
    expect([...view.keys()].toSorted()).toEqual([...KEPT, "followed", "last", "missed"]);
    expect(changes).toContainEqual({ key: "deleted", value: null });
  });
});

onEachBroker("a compacted read", (behaviour) => {
  behaviour("has no message available once a compaction has removed the last one", async (context) => {
    const { topic } = context;
    const stage = await setUp(context);
    await fill(stage).then(() => stage.send("deleted", null));
    const stalled = stallAfterMessage(stage.proxy, framesOf(stage.proxy, "own"));
    const options = { topic, startMessageId: "earliest", readCompacted: true, receiverQueueSize: 1 } as const;
    const reader = await context.connect({ serviceUrl: stage.proxy.serviceUrl }).createReader(options);
    const keys = [(await reader.readNext()).key];
    expect(await reader.hasMessageAvailable()).toBe(true);
    await stage.compact().then(await stalled);
    while (await reader.hasMessageAvailable()) keys.push((await reader.readNext({ timeoutMs: 20_000 })).key);
    // Pulsar 5 still sends the tombstone.
    expect(keys.slice(0, 5)).toEqual(["deleted", ...KEPT]);
  });
});

onEachBroker("a table view's second read", (behaviour) => {
  behaviour("keeps a key whose message a compaction replaces meanwhile", async (context) => {
    const stage = await setUp(context);
    await fill(stage);
    const isSecond = framesOf(stage.proxy, "second");
    const isOwn = framesOf(stage.proxy, "own");
    const stalled = stallAfterMessage(stage.proxy, isSecond);
    const view = stage.open();
    const resumeSecond = await stalled;
    // The view's own reader stays behind until the second one has ended without the key.
    const ownStalled = stallAfterMessage(stage.proxy, isOwn);
    for (const key of ["e", "f", "g", "h"]) await stage.send(key);
    await stage.send("d", "2").then(stage.compact);
    const resumeOwn = await ownStalled;
    stage.proxy.onFrame(({ command }) => {
      if (command.type === "CLOSE_CONSUMER" && isSecond(command.body.consumerId)) setImmediate(resumeOwn);
      return pass;
    });
    resumeSecond();
    expect((await view).get("d")).toBe("2");
  });

  for (const skips of [1, 10, 11]) {
    behaviour(
      `${skips <= 10 ? "reloads" : "gives up"} if the broker leaves a key out of ${skips} loads`,
      async (context) => {
        const stage = await setUp(context);
        await fill(stage).then(stage.compact);
        const isOwn = framesOf(stage.proxy, "own");
        stage.proxy.onFrame(({ command, connection }) => {
          if (command.type !== "MESSAGE" || stage.count("SEEK") >= skips) return pass;
          const { consumerId, messageId } = command.body;
          if (!isOwn(consumerId) || messageId.entryId !== 1) return pass;
          connection.inject("toBroker", encodeCommand("FLOW", { consumerId, messagePermits: 1 }));
          return { kind: "drop" };
        });
        const view = stage.open();
        if (skips <= 10) expect([(await view).has("a"), stage.count("SEEK")]).toEqual([true, skips]);
        else await expect(view).rejects.toThrow("skipped messages during 10 reloads");
      },
    );
  }

  behaviour("reloads again if a reload has skipped every key", async (context) => {
    const stage = await setUp(context);
    await fill(stage).then(stage.compact);
    await stage.send("deleted", null);
    const isOwn = framesOf(stage.proxy, "own");
    stage.proxy.onFrame(({ command, connection }) => {
      if (command.type !== "MESSAGE" || !isOwn(command.body.consumerId)) return pass;
      const { consumerId, messageId } = command.body;
      const skipped = [[1], [0, 1, 2, 3, 4]][stage.count("SEEK")] ?? [];
      if (!skipped.includes(Number(messageId.entryId))) return pass;
      connection.inject("toBroker", encodeCommand("FLOW", { consumerId, messagePermits: 1 }));
      return { kind: "drop" };
    });
    expect([...(await stage.open()).keys()].toSorted()).toEqual(KEPT);
  });

  behaviour("does not reload for keys that are deleted or added around it", async (context) => {
    const stage = await setUp(context);
    await fill(stage).then(() => stage.send("deleted", null));
    const stalled = stallAfterMessage(stage.proxy, framesOf(stage.proxy, "second"));
    const view = stage.open();
    const resume = await stalled;
    await stage.send("d", null).then(() => stage.send("new"));
    resume();
    const loaded = await view;
    expect([[...loaded.keys()].toSorted(), stage.count("SEEK")]).toEqual([["a", "b", "c", "new"], 0]);
  });

  for (const isIdle of [false, true]) {
    behaviour(
      `keeps every key if it resumes in a deleted ledger of ${isIdle ? "an idle" : "a busy"} topic`,
      async (context) => {
        const stage = await setUp(context);
        await fill(stage);
        const stalled = stallAfterMessage(stage.proxy, framesOf(stage.proxy, "second"));
        const view = stage.open();
        const resume = await stalled;
        const reconnect = disconnect(stage.proxy);
        resume();
        await stage.deleteOriginals();
        if (!isIdle) await stage.send("deleted", "2");
        reconnect();
        expect([...(await view).keys()].toSorted()).toEqual([...KEPT, "deleted"]);
      },
      120_000,
      ["long"],
    );
  }

  for (const cuts of [4, 5]) {
    behaviour(
      `${cuts < 5 ? "is repeated" : "gives up"} after ${cuts} interruptions that lose a message`,
      async (context) => {
        const stage = await setUp(context, 2);
        await fill(stage);
        const isSecond = framesOf(stage.proxy, "second");
        const reads = new Set<string>();
        let isResumed = true;
        stage.proxy.onFrame(({ command, connection }) => {
          if (command.type === "SUBSCRIBE" && isSecond(command.body.consumerId)) {
            if (!reads.has(command.body.subscription)) isResumed = false;
            reads.add(command.body.subscription);
          }
          if (command.type !== "MESSAGE" || reads.size > cuts) return pass;
          const { consumerId, messageId } = command.body;
          if (!isSecond(consumerId) || messageId.entryId !== 1) return pass;
          if (!isResumed) {
            isResumed = true;
            return { kind: "cut", bytes: 0 };
          }
          connection.inject("toBroker", encodeCommand("FLOW", { consumerId, messagePermits: 1 }));
          return { kind: "drop" };
        });
        const view = stage.open();
        if (cuts < 5) expect([(await view).size, reads.size]).toEqual([5, 5]);
        else await expect(view).rejects.toMatchObject({ code: "NOT_CONNECTED" });
      },
    );
  }

  for (const skips of [false, true]) {
    behaviour(
      `takes no damaged entry for a deletion, if the view ${skips ? "skips" : "refuses"} them`,
      async (context) => {
        const stage = await setUp(context);
        await fill(stage);
        const isSecond = framesOf(stage.proxy, "second");
        stage.proxy.onFrame(({ command, bytes }) => {
          if (command.type !== "MESSAGE" || !isSecond(command.body.consumerId)) return pass;
          return { kind: "replace", bytes: [bytes.subarray(0, -1), Buffer.from("?")] };
        });
        const view = stage.open(skips ? { unreadableMessageListener: () => {} } : {});
        if (skips) expect((await view).size).toBe(5);
        else await expect(view).rejects.toThrow("the table view is incomplete");
      },
    );
  }

  behaviour("is left out if the topic has no room for it, and another view names the limit", async (context) => {
    const { admin, namespace } = context;
    await admin.namespaces.setMaxConsumersPerTopic(namespace, 1);
    const stage = await setUp(context);
    await fill(stage);
    const view = await stage.open();
    await expect(stage.open()).rejects.toThrow("max consumers limit");
    expect(view.size).toBe(5);
  });

  for (const end of ["has finished", "is aborted"]) {
    behaviour(`leaves no subscription when it ${end}`, async (context) => {
      const stage = await setUp(context);
      await fill(stage);
      const stalled = stallAfterMessage(stage.proxy, framesOf(stage.proxy, "second"));
      const abort = new AbortController();
      const view = stage.open({ subscriptionName: "view" }, abort.signal);
      const resume = await stalled;
      if (end === "has finished") resume();
      else abort.abort(new Error("aborted"));
      await (end === "has finished" ? view : expect(view).rejects.toThrow("aborted"));
      const left = end === "has finished" ? ["__compaction", "view"] : ["__compaction"];
      await eventually(async () =>
        expect((await context.admin.topics.getSubscriptions(context.topic)).toSorted()).toEqual(left),
      );
    });
  }
});

onEachBroker("a table view that has loaded", (behaviour) => {
  behaviour("stays ready, and reports each later change once and no earlier one", async (context) => {
    const stage = await setUp(context);
    await stage.send("kept");
    await stage.send("brief");
    await stage.send("brief", null).then(stage.compact);
    const view = await stage.open();
    const events: unknown[] = [];
    view.on("stateChange", (event) => events.push(event));
    view.on("historyChange", (event) => events.push(event));
    view.listen((change) => events.push(change));
    const changes = ["1", "2", null, "3"].map((value) => ({ key: "new", value }));
    for (const { key, value } of changes) await stage.send(key, value);
    await view.refresh();
    expect([events, stage.count("SEEK")]).toEqual([changes, 0]);
  });

  behaviour("does not reload for a new ledger", async (context) => {
    const { send, open, unload, count } = await setUp(context);
    await send("loaded");
    const view = await open();
    await send("followed").then(() => view.refresh());
    await unload();
    await send("later").then(() => view.refresh());
    expect([view.size, count("SEEK")]).toEqual([3, 0]);
  });

  behaviour("sends no requests because of aborted transactions", async (context) => {
    const { direct, producer, send, open, count } = await setUp(context);
    await send("loaded");
    const view = await open();
    await send("followed").then(() => view.refresh());
    const before = count("SUBSCRIBE");
    for (const key of ["first", "second"]) {
      const transaction = await direct.newTransaction();
      await producer.send({ key: "aborted", value: "1" }, { transaction });
      await transaction.abort();
      await send(key);
      await eventually(async () => expect(view.has(key)).toBe(true));
    }
    expect([view.has("aborted"), count("SUBSCRIBE"), count("SEEK")]).toEqual([false, before, 0]);
  });
});
