import { inspect } from "node:util";
import { expect, it } from "vitest";
import { MessageId, PulsarWebSocketClient, Schema } from "../src/index.ts";
import { FakeService } from "./util/fake-service.ts";

const TOPIC = "persistent://public/default/t";
const json = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

it("prints a client without its credentials", () => {
  const serviceUrl = "wss://user:secret@a:8443,b:8443/secret";
  const client = new PulsarWebSocketClient({ serviceUrl, token: "secret", headers: { key: "secret" } });
  expect(json(client)).toEqual({ serviceUrl: "wss://a:8443,wss://b:8443", state: "open" });
  expect(inspect(client, { showHidden: true })).toMatch(/^PulsarWebSocketClient \{(?!.*secret).*a:8443/s);
});

it("prints producers, consumers and readers", async () => {
  const service = new FakeService();
  const client = service.client({ token: "secret" });
  const producer = await service.accepted(client.createProducer({ topic: "t", name: "p" }));
  const consumer = await service.accepted(client.subscribe({ topic: "t", subscription: "s" }));
  const reader = await service.accepted(client.createReader({ topic: "t" }));
  expect(json([producer, consumer, reader])).toEqual([
    { topic: TOPIC, name: "p", state: "ready" },
    { topic: TOPIC, subscription: "s", state: "ready" },
    { topic: TOPIC, state: "ready" },
  ]);
  expect(inspect(reader)).toBe(`Reader { topic: '${TOPIC}', state: 'ready' }`);
});

it.each([
  ["a bigint", btoa('{"id":1152921504606846977}'), { value: { id: "1152921504606846977" } }],
  ["invalid JSON", btoa("{"), { valueError: expect.stringContaining("failed to decode") }],
  ["invalid base64", "!", { valueError: expect.stringContaining("invalid base64") }],
  ["a large payload", btoa(" ".repeat(100_000)), { valueError: expect.stringContaining("100000 bytes") }],
])("prints a message with %s", async (_, payload, expected) => {
  const service = new FakeService();
  const options = { topic: "t", subscription: "s", schema: Schema.json() };
  const consumer = await service.accepted(service.client().subscribe(options));
  const messageId = MessageId.of({ ledgerId: 1, entryId: 2 }).toBase64();
  await (await service.next()).deliver({ messageId, payload, key: "\u001b", publishTime: "1970-01-01T00:00:01Z" });
  const message = await consumer.receive();
  const fields = { topic: TOPIC, messageId, key: "\u001b", properties: {}, publishTime: 1000, redeliveryCount: 0 };
  expect(json(message)).toEqual({ ...fields, ...expected });
  expect(inspect(message)).toMatch(/^Message \{.*key: '\\x1B'/s);
});
