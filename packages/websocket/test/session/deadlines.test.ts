import { flushPromises, silentLogger } from "@pulsewire/protocol/internal";
import { describe, expect, it, vi } from "vitest";
import type { WebSocketClient } from "../../src/client.ts";
import { Schema } from "../../src/schema/schema.ts";
import { FakeService } from "../util/fake-service.ts";

const topic = "orders";
const timeoutMs = 1000;
const value = new Uint8Array(1);
const never = (): Promise<never> => new Promise(() => {});

/** Returns a call's error code (or "ok") just before and at the deadline. */
async function outcomes({ clock }: FakeService, call: Promise<unknown>): Promise<[before: string, at: string]> {
  let outcome = "pending";
  call.then(
    () => (outcome = "ok"),
    ({ code }: { code: string }) => (outcome = code),
  );
  await flushPromises();
  await clock.advance(timeoutMs - 1);
  const before = outcome;
  await clock.advance(1);
  await flushPromises();
  return [before, outcome];
}

describe.each<[string, (client: WebSocketClient, schema?: Schema<Uint8Array>) => Promise<unknown>]>([
  ["createProducer", (client, schema) => client.createProducer({ topic, schema })],
  ["subscribe", (client, schema) => client.subscribe({ topic, subscription: "s", schema })],
  ["createReader", (client, schema) => client.createReader({ topic, schema })],
])("%s", (_, create) => {
  it.each([
    ["down", "CONNECT"],
    ["silent", "TIMEOUT"],
  ])("rejects at the operation timeout while the service is %s", async (state, code) => {
    const service = new FakeService();
    service.isDown = state === "down";
    expect(await outcomes(service, create(service.client({ operationTimeoutMs: timeoutMs })))).toEqual([
      "pending",
      code,
    ]);
  });

  it("includes loading the schema in the timeout", async () => {
    const service = new FakeService();
    const creating = create(service.client({ operationTimeoutMs: timeoutMs }), { ...Schema.bytes, load: never });
    expect(await outcomes(service, creating)).toEqual(["pending", "TIMEOUT"]);
  });

  it("resolves when the service comes back", async () => {
    const service = new FakeService();
    const creating = create(service.client({ operationTimeoutMs: timeoutMs }));
    await service.reconnect();
    expect(await creating).toMatchObject({ state: "ready" });
  });
});

/** Opens a session of each kind, which then never responds, and returns every call that can be made on them. */
async function connect() {
  const service = new FakeService();
  const client = service.client({ operationTimeoutMs: timeoutMs });
  const producer = await service.accepted(client.createProducer({ topic, sendTimeoutMs: timeoutMs }));
  const consumer = await service.accepted(client.subscribe({ topic, subscription: "s" }));
  const reader = await service.accepted(client.createReader({ topic }));
  for (const session of service.sessions) session.close = () => {};
  const calls = {
    send: () => producer.send({ value }),
    flush: () => {
      void producer.send({ value });
      return producer.flush();
    },
    receive: () => consumer.receive({ timeoutMs }),
    readNext: () => reader.readNext({ timeoutMs }),
    "consumer.isEndOfTopic": () => consumer.isEndOfTopic({ timeoutMs }),
    "reader.isEndOfTopic": () => reader.isEndOfTopic({ timeoutMs }),
    acknowledge: () => consumer.acknowledge("CAEQAQ=="),
    negativeAcknowledge: async () => consumer.negativeAcknowledge("CAEQAQ=="),
    unsubscribe: () => consumer.unsubscribe(),
    "producer.close": () => producer.close(),
    "consumer.close": () => consumer.close(),
    "reader.close": () => reader.close(),
    "client.close": () => client.close(),
  };
  return { service, calls };
}

const timesOut = ["pending", "TIMEOUT"];
const givesUp = ["pending", "ok"];
const resolves = ["ok", "ok"];

describe.each([
  ["send", timesOut, timesOut],
  ["flush", givesUp, givesUp],
  ["receive", timesOut, timesOut],
  ["readNext", timesOut, timesOut],
  ["consumer.isEndOfTopic", timesOut, timesOut],
  ["reader.isEndOfTopic", timesOut, timesOut],
  ["acknowledge", resolves, resolves],
  ["negativeAcknowledge", resolves, resolves],
  ["unsubscribe", ["NOT_CONNECTED", "NOT_CONNECTED"], timesOut],
  ["producer.close", resolves, givesUp],
  ["consumer.close", resolves, givesUp],
  ["reader.close", resolves, givesUp],
  ["client.close", resolves, givesUp],
] as const)("%s", (name, whenDown, whenSilent) => {
  it("settles by its deadline while the service is down", async () => {
    const { service, calls } = await connect();
    service.isDown = true;
    for (const session of service.sessions) await session.finish();
    expect(await outcomes(service, calls[name]())).toEqual(whenDown);
  });

  it("settles by its deadline while the service is silent", async () => {
    const { service, calls } = await connect();
    expect(await outcomes(service, calls[name]())).toEqual(whenSilent);
  });

  it("resolves when the service comes back", async () => {
    const { service, calls } = await connect();
    for (const session of service.sessions.splice(0)) await session.finish();
    // Unsubscribing does not wait for a connection.
    let call = name === "unsubscribe" ? undefined : calls[name]();
    await service.clock.advance(100);
    await flushPromises();
    for (const session of service.sessions) await session.accept();
    call ??= calls[name]();
    for (const session of service.sessions) {
      // This is both a receipt and a delivery.
      await session.deliver({ result: "ok", context: "1", messageId: "CAEQAQ==", payload: "", publishTime: "" });
      await session.deliver({ endOfTopic: false });
    }
    expect(await outcomes(service, call)).toEqual(resolves);
  });
});

it("includes encryption in the send timeout", async () => {
  const service = new FakeService();
  const encryption = { encryptionKeys: async () => "keys", encrypt: never };
  const producer = await service.accepted(
    service.client().createProducer({ topic, encryption, sendTimeoutMs: timeoutMs }),
  );
  expect(await outcomes(service, producer.send({ value }))).toEqual(timesOut);
  await producer.close();
});

it.each(["down", "silent"])("warns once, without credentials, while the service is %s", async (state) => {
  const service = new FakeService();
  service.isDown = state === "down";
  const warn = vi.fn();
  const client = service.client({ serviceUrl: "ws://me:secret@host:8080", logger: { ...silentLogger, warn } });
  const creating = Promise.allSettled([client.createProducer({ topic }), client.createReader({ topic: "other" })]);
  await flushPromises();
  await service.clock.advance(3000);
  expect(warn.mock.calls).toEqual([
    [
      expect.stringMatching(/ ws:\/\/host:8080.*install @pulsewire\/broker.*npx pulsewire-broker/),
      { code: "PULSEWIRE_BROKER_UNREACHABLE" },
    ],
  ]);
  await client.close();
  await creating;
});
