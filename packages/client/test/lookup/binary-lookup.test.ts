import { LookupType, ServerError, TopicsMode } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { AlreadyClosedError } from "../../src/errors.ts";
import { reactions } from "../util/manual-clock.ts";
import { LookupFixture } from "./lookup-fixture.ts";

const TOPIC = "persistent://public/default/t";
const { Connect, Redirect, Failed } = LookupType;

describe("a lookup response", () => {
  it("names the broker to connect to", async () => {
    const fixture = new LookupFixture();
    fixture.onLookup = () => ({ response: Connect, brokerServiceUrl: "pulsar://b1:6655" });
    const b1 = { host: "b1", port: 6655 };
    expect(await fixture.lookup.lookup(TOPIC)).toEqual({ logical: b1, physical: b1 });
    expect(fixture.broker.dialled).toEqual(["entry:6650"]);
    expect(fixture.clock.pendingTimers).toBe(1);
  });

  it("can route the connection through the service URL", async () => {
    const fixture = new LookupFixture();
    const proxied = { proxyThroughServiceUrl: true, brokerServiceUrl: "pulsar://inner:6650" };
    fixture.onLookup = () => ({ response: Connect, ...proxied });
    expect(await fixture.lookup.lookup(TOPIC)).toEqual({
      logical: { host: "inner", port: 6650 },
      physical: { host: "entry", port: 6650 },
    });
  });

  it("supplies the TLS address for a TLS service URL", async () => {
    const fixture = new LookupFixture({ usesTls: true });
    const brokerServiceUrlTls = "pulsar+ssl://b1:6651";
    fixture.onLookup = () => ({ response: Connect, brokerServiceUrl: "pulsar://b1:6650", brokerServiceUrlTls });
    expect((await fixture.lookup.lookup(TOPIC)).logical).toEqual({ host: "b1", port: 6651 });
    fixture.onLookup = () => ({ response: Connect, brokerServiceUrl: "pulsar://b1:6650" });
    await expect(fixture.lookup.lookup(TOPIC)).rejects.toMatchObject({
      code: "LOOKUP",
      message: expect.stringMatching(/TLS/),
    });
  });

  it.each([
    ["without a response type", { brokerServiceUrl: "pulsar://b1:6650" }],
    ["that failed without an error", { response: Failed }],
    ["without an address", { response: Connect }],
    ["with an invalid URL", { response: Connect, brokerServiceUrl: "b1" }],
  ])("%s rejects with LookupError", async (_what, answer) => {
    const fixture = new LookupFixture();
    fixture.onLookup = () => answer;
    await expect(fixture.lookup.lookup(TOPIC)).rejects.toMatchObject({ code: "LOOKUP", topic: TOPIC });
  });

  it("with an error rejects with that error", async () => {
    const fixture = new LookupFixture();
    fixture.onLookup = () => ({ response: Failed, error: ServerError.AuthorizationError, message: "not yours" });
    const expected = { code: "AUTHORIZATION", message: `not yours (topic "${TOPIC}")`, topic: TOPIC };
    await expect(fixture.lookup.lookup(TOPIC)).rejects.toMatchObject(expected);
  });
});

it("sends the advertised listener name", async () => {
  const fixture = new LookupFixture({ listenerName: "outside" });
  let asked: string | undefined;
  fixture.onLookup = (_host, { advertisedListenerName }) => {
    asked = advertisedListenerName;
    return { response: Connect, brokerServiceUrl: "pulsar://b1:6650" };
  };
  await fixture.lookup.lookup(TOPIC);
  expect(asked).toBe("outside");
});

describe("redirects", () => {
  it("are followed, and authoritative is echoed", async () => {
    const fixture = new LookupFixture();
    const asked: unknown[] = [];
    fixture.onLookup = (host, { authoritative }) => {
      asked.push([host, authoritative]);
      if (host === "entry") return { response: Redirect, brokerServiceUrl: "pulsar://b1:6650", authoritative: true };
      if (host === "b1") return { response: Redirect, brokerServiceUrl: "pulsar://b2:6650", authoritative: false };
      return { response: Connect, brokerServiceUrl: "pulsar://b2:6650" };
    };
    expect((await fixture.lookup.lookup(TOPIC)).logical.host).toBe("b2");
    expect(asked).toEqual([
      ["entry", false],
      ["b1", true],
      ["b2", false],
    ]);
  });

  it("reject with LookupError after twenty hops", async () => {
    const fixture = new LookupFixture();
    let asked = 0;
    fixture.onLookup = (host) => {
      asked += 1;
      const next = host === "b1" ? "b2" : "b1";
      return { response: Redirect, brokerServiceUrl: `pulsar://${next}:6650`, authoritative: true };
    };
    await expect(fixture.lookup.lookup(TOPIC)).rejects.toMatchObject({
      code: "LOOKUP",
      message: expect.stringMatching(/20 redirects/),
    });
    expect(asked).toBe(21);
    expect(fixture.broker.dialled).toEqual(["entry:6650", "b1:6650", "b2:6650"]);
  });
});

// A failing or overloaded host must not fail the lookup while another can serve it.
describe("host failures", () => {
  it("tries the next host immediately when one is unreachable", async () => {
    const fixture = new LookupFixture({ hosts: ["a", "b", "c"] });
    fixture.broker.refusing.add("a:6650").add("b:6650");
    fixture.onLookup = () => ({ response: Connect, brokerServiceUrl: "pulsar://b1:6650" });
    await fixture.lookup.lookup(TOPIC);
    await fixture.lookup.lookup(TOPIC);
    expect(fixture.broker.dialled).toEqual(["a:6650", "b:6650", "c:6650"]);
  });

  it("rejects after trying each host once", async () => {
    const fixture = new LookupFixture({ hosts: ["a", "b"] });
    fixture.broker.refusing.add("a:6650").add("b:6650");
    await expect(fixture.lookup.lookup(TOPIC)).rejects.toMatchObject({ code: "CONNECT" });
    expect(fixture.broker.dialled).toEqual(["a:6650", "b:6650"]);
    expect(fixture.inFlight.used).toBe(0);
  });

  it("tries the next host after a TLS error", async () => {
    const fixture = new LookupFixture({ hosts: ["a", "b"] });
    fixture.broker.refusing.add("a:6650");
    fixture.broker.refusal = Object.assign(new Error("not in the list"), { code: "ERR_TLS_CERT_ALTNAME_INVALID" });
    fixture.onLookup = () => ({ response: Connect, brokerServiceUrl: "pulsar://b:6650" });
    await fixture.lookup.lookup(TOPIC);
    expect(fixture.broker.dialled).toEqual(["a:6650", "b:6650"]);
  });

  it("backs off and tries the next host on TooManyRequests", async () => {
    const fixture = new LookupFixture({ hosts: ["a", "b"] });
    const asked: string[] = [];
    fixture.onLookup = (host) => {
      asked.push(host);
      return asked.length <= 3
        ? { serverError: ServerError.TooManyRequests }
        : { response: Connect, brokerServiceUrl: "pulsar://b1:6650" };
    };
    const found = fixture.lookup.lookup(TOPIC);
    await fixture.clock.advance(99);
    expect(asked).toEqual(["a"]);
    await fixture.clock.advance(1 + 200 + 400);
    expect((await found).logical.host).toBe("b1");
    expect(asked).toEqual(["a", "b", "a", "b"]);
  });

  it("stops backing off when it is closed", async () => {
    const fixture = new LookupFixture();
    fixture.onLookup = () => ({ serverError: ServerError.TooManyRequests });
    const found = fixture.lookup.lookup(TOPIC);
    await fixture.clock.advance(1);
    const error = new AlreadyClosedError("the client is closed");
    fixture.lookup.close(error);
    await expect(found).rejects.toBe(error);
  });

  it("leaves ServiceNotReady for the caller to retry", async () => {
    const fixture = new LookupFixture();
    fixture.onLookup = () => ({ serverError: ServerError.ServiceNotReady });
    await expect(fixture.lookup.lookup(TOPIC)).rejects.toMatchObject({ code: "SERVICE_NOT_READY" });
  });

  it("times out without a response", async () => {
    const fixture = new LookupFixture();
    const found = fixture.lookup.lookup(TOPIC);
    found.catch(() => {});
    await reactions();
    fixture.broker.peer.send("PING", {});
    await fixture.clock.advance(29_000);
    fixture.broker.peer.send("PING", {});
    await fixture.clock.advance(1000);
    await expect(found).rejects.toMatchObject({ code: "TIMEOUT" });
    expect(fixture.inFlight.used).toBe(0);
  });
});

it("limits concurrent lookups and queues the rest", async () => {
  const fixture = new LookupFixture({ concurrent: 2 });
  let inFlight = 0;
  let most = 0;
  fixture.onLookup = () => {
    inFlight += 1;
    most = Math.max(most, inFlight);
    return { response: Connect, brokerServiceUrl: "pulsar://b1:6650" };
  };
  const topics = Array.from({ length: 20 }, (_, index) => `${TOPIC}-${index}`);
  await Promise.all(topics.map((topic) => fixture.lookup.lookup(topic).then(() => void inFlight--)));
  expect(most).toBeLessThanOrEqual(2);
  expect(fixture.inFlight.used).toBe(0);
});

it("rejects a lookup when the queue is full", async () => {
  const fixture = new LookupFixture({ concurrent: 1, maxWaiting: 2 });
  const abort = new AbortController();
  const options = { signal: abort.signal };
  const asked = [1, 2, 3].map(() => fixture.lookup.lookup(TOPIC, options).catch(() => {}));
  const error = { code: "TOO_MANY_REQUESTS", retryable: true, topic: TOPIC };
  await expect(fixture.lookup.lookup(TOPIC)).rejects.toMatchObject(error);
  abort.abort(new Error("enough"));
  await Promise.all(asked);
  fixture.onLookup = () => ({ response: Connect, brokerServiceUrl: "pulsar://b1:6650" });
  expect((await fixture.lookup.lookup(TOPIC)).logical.host).toBe("b1");
});

it("sends the lookup properties", async () => {
  const fixture = new LookupFixture({ properties: { zone: "a", rack: "1" } });
  const seen: unknown[] = [];
  fixture.onLookup = (_host, body) => {
    seen.push(body.properties);
    return { response: Connect, brokerServiceUrl: "pulsar://b1:6650" };
  };
  await fixture.lookup.lookup(TOPIC);
  const properties = [
    { key: "zone", value: "a" },
    { key: "rack", value: "1" },
  ];
  expect(seen).toEqual([properties]);
});

it("cancels queued and in-flight lookups on abort", async () => {
  const fixture = new LookupFixture({ concurrent: 1 });
  const abort = new AbortController();
  const flying = fixture.lookup.lookup(TOPIC, { signal: abort.signal });
  const waiting = fixture.lookup.lookup(TOPIC, { signal: abort.signal });
  flying.catch(() => {});
  waiting.catch(() => {});
  await reactions();
  abort.abort(new Error("enough"));
  await expect(flying).rejects.toThrow("enough");
  await expect(waiting).rejects.toThrow("enough");
  expect(fixture.inFlight.used).toBe(0);
});

describe("partitions", () => {
  it("returns the count, or 0 if not partitioned", async () => {
    const fixture = new LookupFixture();
    expect(await fixture.lookup.partitions(TOPIC)).toBe(0);
    fixture.onPartitions = () => ({ response: 0, partitions: 4 });
    expect(await fixture.lookup.partitions(TOPIC)).toBe(4);
  });

  it("rejects with the broker's error", async () => {
    const fixture = new LookupFixture();
    fixture.onPartitions = () => ({ response: 1, error: ServerError.TopicNotFound, message: "Namespace not found" });
    await expect(fixture.lookup.partitions(TOPIC)).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
    fixture.onPartitions = () => ({});
    await expect(fixture.lookup.partitions(TOPIC)).rejects.toMatchObject({ code: "LOOKUP" });
  });

  it("disables auto-creation only if the broker supports that", async () => {
    const fixture = new LookupFixture();
    const mayCreate: boolean[] = [];
    fixture.onPartitions = ({ metadataAutoCreationEnabled }) => {
      mayCreate.push(metadataAutoCreationEnabled !== false);
      return { response: 0, partitions: 0 };
    };
    await fixture.lookup.partitions(TOPIC, { autoCreate: false });
    fixture.broker.peer.close();
    fixture.broker.connected = {
      serverVersion: "new",
      protocolVersion: 21,
      featureFlags: { supportsGetPartitionedMetadataWithoutAutoCreation: true },
    };
    await fixture.lookup.partitions(TOPIC, { autoCreate: false });
    expect(mayCreate).toEqual([true, false]);
  });
});

describe("topicsOfNamespace", () => {
  it("sends the mode, pattern and hash", async () => {
    const fixture = new LookupFixture();
    const asked: unknown[] = [];
    fixture.onTopics = ({ namespace, mode, topicsPattern, topicsHash }) => {
      asked.push([namespace, mode, topicsPattern, topicsHash]);
      return { topics: ["a", "b"], changed: true, filtered: true };
    };
    const options = { mode: "ALL", pattern: "public/default/.*", hash: "00000000" } as const;
    expect(await fixture.lookup.topicsOfNamespace("public/default", options)).toEqual(["a", "b"]);
    await fixture.lookup.topicsOfNamespace("a/b", { mode: "NON_PERSISTENT" });
    expect(asked).toEqual([
      ["public/default", TopicsMode.ALL, "public/default/.*", "00000000"],
      ["a/b", TopicsMode.NON_PERSISTENT, undefined, undefined],
    ]);
  });

  it("returns undefined only if the broker reports no change", async () => {
    const fixture = new LookupFixture();
    fixture.onTopics = () => ({ changed: false });
    expect(await fixture.lookup.topicsOfNamespace("a/b", { mode: "PERSISTENT" })).toBeUndefined();
    fixture.onTopics = () => ({});
    expect(await fixture.lookup.topicsOfNamespace("a/b", { mode: "PERSISTENT" })).toEqual([]);
  });
});

describe("the partition count of a non-persistent topic", () => {
  const topic = "non-persistent://a/b/t";

  it("is not requested if the namespace does not exist", async () => {
    const fixture = new LookupFixture();
    fixture.onLookup = () => ({ response: Failed, error: ServerError.TopicNotFound, message: "Namespace not found" });
    await expect(fixture.lookup.partitions(topic)).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
  });

  it.each([
    ["is on another broker", { response: Redirect, brokerServiceUrl: "pulsar://b1:6650" }],
    [
      "is moving",
      {
        response: Failed,
        error: ServerError.MetadataError,
        message: "Namespace bundle a/b/0x00000000_0x40000000 is being unloaded",
      },
    ],
  ])("is returned if the topic %s", async (_what, answer) => {
    const fixture = new LookupFixture();
    fixture.onLookup = () => answer;
    expect(await fixture.lookup.partitions(topic)).toBe(0);
    expect(fixture.broker.dialled).toEqual(["entry:6650"]);
  });
});
