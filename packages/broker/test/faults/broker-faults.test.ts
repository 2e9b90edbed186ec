import { LookupType, ServerError, TopicName } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import type { BrokerCore } from "../../src/core/broker-core.ts";
import { type BrokerFaults, createBrokerFaults } from "../../src/faults/broker-faults.ts";
import { FaultInjector } from "../../src/faults/fault-injector.ts";
import type { Topic } from "../../src/topic/topic.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";

interface Setting {
  readonly faults: BrokerFaults;
  readonly injector: FaultInjector;
  readonly connection: FakeConnection;
  readonly other: FakeConnection;
  readonly calls: string[];
}

/** One topic with producer 3 `p` and consumer 4 `c` of subscription `s`, both of connection 1. */
function setUp(): Setting {
  const calls: string[] = [];
  const connection = new FakeConnection(1);
  const other = new FakeConnection(2);
  const producer = { connection, producerId: 3, producerName: "p", disconnect: () => calls.push("p") };
  const consumer = { connection, consumerId: 4, consumerName: "c", disconnect: () => calls.push("c") };
  const topic = {
    name: TopicName.parse("t-partition-1"),
    producers: [producer],
    subscriptions: new Map([["s", { name: "s", consumers: [consumer] }]]),
  } as unknown as Topic;
  const core = {
    topics: {
      loaded: [topic],
      has: (name: TopicName) => name.equals(topic.name),
      unload: async (name: TopicName) => void calls.push(`unload ${name.localName}`),
    },
    catalog: { partitions: (name: TopicName) => (name.localName === "t" ? 2 : undefined) },
  } as unknown as BrokerCore;
  const injector = new FaultInjector(new ManualClock());
  const faults = createBrokerFaults({ core, injector, connections: () => [connection, other] });
  return { faults, injector, connection, other, calls };
}

describe("command faults", () => {
  it("match a SEND by topic or producer name", () => {
    const { faults, injector, connection, other } = setUp();
    const byName = faults.incoming("SEND", { producerName: "p" }).swallow();
    const byTopic = faults.incoming("SEND", { topic: "t" }).duplicate();
    expect(injector.incoming(other, "SEND", { producerId: 3 }).kind).toBe("pass");
    expect(injector.incoming(connection, "SEND", { producerId: 9 }).kind).toBe("pass");
    expect(injector.incoming(connection, "SEND", { producerId: 3 }).kind).toBe("swallow");
    expect(injector.incoming(connection, "SEND", { producerId: 3 }).kind).toBe("duplicate");
    expect([byName.hits, byTopic.hits]).toEqual([1, 1]);
  });

  it("match a MESSAGE by subscription and consumer name", () => {
    const { faults, injector, connection } = setUp();
    faults.outgoing("MESSAGE", { subscription: "s", consumerName: "c", topic: "t-partition-1" }).corrupt("checksum");
    expect(injector.outgoing(connection, "MESSAGE", { consumerId: 5 }).kind).toBe("pass");
    expect(injector.outgoing(connection, "MESSAGE", { consumerId: 4 })).toEqual({ kind: "corrupt", what: "checksum" });
  });

  it("match short and full topic names", () => {
    const { faults, injector, connection } = setUp();
    faults.incoming("PRODUCER", { topic: "a" }).refuse("ProducerBusy", "no");
    expect(injector.incoming(connection, "PRODUCER", { topic: "persistent://x/y/z/" }).kind).toBe("pass");
    expect(injector.incoming(connection, "PRODUCER", { topic: "persistent://public/default/b" }).kind).toBe("pass");
    expect(injector.incoming(connection, "PRODUCER", { topic: "persistent://public/default/a" })).toEqual({
      kind: "refuse",
      serverError: ServerError.ProducerBusy,
      message: "no",
    });
  });

  it("can be restricted by connection and predicate", () => {
    const { faults, injector, connection, other } = setUp();
    faults.incoming("SEND", { connection: { id: 2 }, where: ({ sequenceId }) => sequenceId === 5 }).delay(10);
    expect(injector.incoming(connection, "SEND", { producerId: 3, sequenceId: 5 }).kind).toBe("pass");
    expect(injector.incoming(other, "SEND", { producerId: 3, sequenceId: 4 }).kind).toBe("pass");
    expect(injector.incoming(other, "SEND", { producerId: 3, sequenceId: 5 })).toEqual({ kind: "delay", ms: 10 });
  });

  it("reject invalid arguments and suggest the nearest name", () => {
    const { faults } = setUp();
    expect(() => faults.incoming("SNED" as "SEND")).toThrow("did you mean SEND?");
    expect(() => faults.outgoing("LOOKUP" as "MESSAGE")).toThrow("unknown outgoing command");
    expect(() => faults.incoming("SEND", { nth: 0 })).toThrow("nth must be a positive integer");
    expect(() => faults.incoming("SEND", { times: 1.5 })).toThrow("times must be a positive integer or Infinity");
    expect(() => faults.incoming("SEND", { topic: "a/b" })).toThrow("a short name must be");
    expect(() => faults.incoming("SEND").delay(-1)).toThrow("delay must be a non-negative number of milliseconds");
    expect(() => faults.incoming("LOOKUP").refuse("ServiceNotRead" as "ServiceNotReady")).toThrow("ServiceNotReady?");
    expect(() => faults.incoming("SEND").corrupt("head" as "payload")).toThrow("part to corrupt");
    expect(() => faults.stall({ forMs: Number.NaN })).toThrow("forMs");
  });
});

describe("lookups", () => {
  it("are rejected the given number of times, with ServiceNotReady by default", () => {
    const { faults, injector, connection } = setUp();
    const handle = faults.refuseLookups({ times: 2 });
    const lookup = (): unknown => injector.incoming(connection, "LOOKUP", { topic: "t", requestId: 1 });
    expect(lookup()).toMatchObject({ kind: "refuse", serverError: ServerError.ServiceNotReady });
    expect(lookup()).toMatchObject({ kind: "refuse" });
    expect(lookup()).toEqual({ kind: "pass" });
    expect(handle.hits).toBe(2);
  });

  it("are redirected to another broker", () => {
    const { faults, injector, connection } = setUp();
    faults.redirectLookups({ serviceUrl: "pulsar://elsewhere:1" });
    const body = { response: LookupType.Connect, brokerServiceUrl: "pulsar://here:1", requestId: 1 };
    expect(injector.outgoing(connection, "LOOKUP_RESPONSE", body).kind).toBe("pass");
    expect(body).toMatchObject({
      response: LookupType.Redirect,
      brokerServiceUrl: "pulsar://elsewhere:1",
      requestId: 1,
    });
    expect(injector.isArmed).toBe(false);
  });

  it("are matched to their topic by request id", () => {
    const { faults, injector, connection } = setUp();
    const handle = faults.redirectLookups({ serviceUrl: "pulsar://elsewhere:1" }, { topic: "a" });
    injector.incoming(connection, "LOOKUP", { topic: "persistent://public/default/a", requestId: 8 });
    injector.incoming(connection, "LOOKUP", { topic: "persistent://public/default/b", requestId: 9 });
    const ofB = { response: LookupType.Connect, requestId: 9 };
    const ofA = { response: LookupType.Connect, requestId: 8 };
    injector.outgoing(connection, "LOOKUP_RESPONSE", ofB);
    injector.outgoing(connection, "LOOKUP_RESPONSE", ofA);
    expect([ofA.response, ofB.response]).toEqual([LookupType.Redirect, LookupType.Connect]);
    expect(handle.hits).toBe(1);
    expect(injector.isArmed).toBe(false);
  });
});

describe("immediate faults", () => {
  it("drops one connection or all", () => {
    const { faults, connection, other } = setUp();
    expect(faults.dropConnections({ connection: { id: 2 } })).toBe(1);
    expect([connection.closeReason, other.closeReason]).toEqual([undefined, "dropped by an injected fault"]);
    expect(faults.dropConnections()).toBe(1);
    expect(setUp().faults.dropConnections()).toBe(2);
  });

  it("closes producers and consumers of a topic or of its partitions, by name if one is given", () => {
    const { faults, calls } = setUp();
    expect(faults.closeProducers("t", { producerName: "q" })).toBe(0);
    expect(faults.closeProducers("t")).toBe(1);
    expect(faults.closeConsumers("t-partition-1", { subscription: "x" })).toBe(0);
    expect(faults.closeConsumers("t-partition-1", { subscription: "s", consumerName: "c" })).toBe(1);
    expect(faults.closeConsumers("t-partition-0")).toBe(0);
    expect(calls).toEqual(["p", "c"]);
  });

  it("unloads existing partitions and rejects an unknown topic", async () => {
    const { faults, calls } = setUp();
    await faults.unload("t");
    expect(calls).toEqual(["unload t-partition-1"]);
    await expect(faults.unload("nowhere")).rejects.toMatchObject({ code: "NOT_FOUND" });
  });
});
