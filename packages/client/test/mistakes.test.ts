import { ServerError } from "@pulsewire/protocol";
import { silentLogger } from "@pulsewire/protocol/internal";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { PulsarClient } from "../src/client.ts";
import type { Dialer } from "../src/connection/dialer.ts";
import { ConnectError, type PulsarError, TimeoutError, TopicNotFoundError } from "../src/errors.ts";
import { HttpRequester } from "../src/lookup/http-requester.ts";
import { FakeBroker } from "./connection/fake-broker.ts";
import { ManualClock, reactions } from "./util/manual-clock.ts";

const refuse: Dialer = () => Promise.reject(new Error("ECONNREFUSED"));

function start(dialer: Dialer, serviceUrl = "pulsar://entry") {
  const clock = new ManualClock();
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
  const client = new PulsarClient({ serviceUrl, logger }, { clock, dialer, random: () => 0 });
  onTestFinished(() => client.close({ drain: false }));
  const failure = client.createProducer({ topic: "t" }).catch((error: PulsarError) => error.message);
  const wait = async (ms: number): Promise<void> => {
    await reactions();
    await clock.advance(ms);
  };
  return { client, warnings, failure, wait };
}

describe("an unreachable broker", () => {
  it("causes one warning after two seconds", async () => {
    const { warnings, wait } = start(refuse);
    await wait(1900);
    expect(warnings).toEqual([]);
    for (const ms of [100, 30_000]) {
      await wait(ms);
      expect(warnings).toEqual([
        expect.stringMatching(/pulsar:\/\/entry:6650.*ECONNREFUSED.*install @pulsewire\/broker.*npx pulsewire-broker/),
      ]);
    }
  });

  it("causes a warning if connecting hangs", async () => {
    const { warnings, wait } = start(() => new Promise(() => {}));
    await wait(4000);
    expect(warnings).toEqual([expect.stringContaining("no response yet")]);
  });

  it("causes no warning after close, or if another host responds", async () => {
    const { dialer } = new FakeBroker();
    const partial = start((to, ...rest) => (to.host === "up" ? dialer : refuse)(to, ...rest), "pulsar://down,up");
    const closed = start(refuse);
    await closed.wait(100);
    await closed.client.close();
    await Promise.all([partial.wait(9000), closed.wait(9000)]);
    expect([...partial.warnings, ...closed.warnings]).toEqual([]);
  });

  it("is named if it is the address that the lookup returned", async () => {
    const broker = new FakeBroker();
    broker.onCommand = (peer, { type, body }) => {
      if (type === "PARTITIONED_METADATA") peer.send("PARTITIONED_METADATA_RESPONSE", { ...body, response: 0 });
      if (type === "LOOKUP") peer.send("LOOKUP_RESPONSE", { ...body, response: 1, brokerServiceUrl: "pulsar://pod" });
    };
    const { warnings, wait } = start((to, ...rest) => (to.host === "pod" ? refuse : broker.dialer)(to, ...rest));
    await wait(2000);
    expect(warnings).toEqual([expect.stringMatching(/pod:6650.*advertisedAddress/)]);
  });
});

it.each([
  ["http://entry", /no port, so 8080 was used.* http:\/\/entry:80\b/],
  ["https://a:443,https://entry/", /no port, so 8443 was used.* https:\/\/entry:443/],
  ["http://entry:8080", /^(?!.*no port).*refused/],
])("suggests the standard port only if it is missing from %s", async (serviceUrl, message) => {
  const get = vi.spyOn(HttpRequester.prototype, "get");
  get.mockImplementation(() => Promise.reject(new ConnectError("refused")));
  const { warnings, failure, wait } = start(refuse, serviceUrl);
  onTestFinished(() => get.mockRestore());
  await wait(30_000);
  expect([await failure, ...warnings]).toEqual([expect.stringMatching(message), expect.stringMatching(message)]);
});

it.each([
  ["pulsar://a,pulsar+ssl://b", "(all hosts must use the same scheme)"],
  ["http://a/admin?token=hunter2", '(must not have a path or query), got "http://a/admin?***"'],
])("says what is wrong with %s", (serviceUrl, message) => {
  expect(() => new PulsarClient({ serviceUrl })).toThrow(message);
});

describe("a broker error", () => {
  function connect(): PulsarClient {
    const broker = new FakeBroker();
    broker.onCommand = (peer, { type, body }) => {
      const error = { error: ServerError.TopicNotFound, message: "Namespace not found" };
      if (type === "PARTITIONED_METADATA") setImmediate(() => peer.send("ERROR", { ...body, ...error }));
    };
    return start(broker.dialer).client;
  }

  it("names the topic and subscription", async () => {
    const subscribing = connect().subscribe({ topic: "a/b/c", subscription: "$&" });
    await expect(subscribing).rejects.toBeInstanceOf(TopicNotFoundError);
    await expect(subscribing).rejects.toMatchObject({
      message: 'Namespace not found (topic "persistent://a/b/c", subscription "$&")',
      code: "TOPIC_NOT_FOUND",
      serverMessage: "Namespace not found",
      subscription: "$&",
    });
  });

  it("has the stack of each caller", async () => {
    const client = connect();
    const callers = {
      openProducer: () => client.createProducer({ topic: "t" }),
      openConsumer: () => client.subscribe({ topics: ["t", "u"], subscription: "s" }),
      openReader: () => client.createReader({ topic: "t" }),
      openTable: () => client.createTableView({ topic: "t" }),
      openTransaction: () => client.newTransaction(),
      listPartitions: () => client.getPartitionsForTopic("t"),
    };
    for (const [name, call] of Object.entries(callers)) {
      await expect(call()).rejects.toHaveProperty("stack", expect.stringContaining(name));
    }
  });

  it("does not replace the reason of an abort", async () => {
    const signal = AbortSignal.abort(new TimeoutError("own deadline"));
    await expect(connect().createProducer({ topic: "t" }, { signal })).rejects.toBe(signal.reason);
  });
});
