import { createServer } from "node:http";
import { expect, it, vi } from "vitest";
import { type ExpressPulsar, hmac } from "../src/index.ts";
import { addCleanup, pulsarFor } from "./serve.ts";

type Setup = (pulsar: ExpressPulsar) => unknown;

async function warningsOf(setup: Setup): Promise<readonly unknown[]> {
  const warning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  addCleanup(() => warning.mockRestore());
  // Creating a route opens no connection.
  await setup(pulsarFor({ serviceUrl: "pulsar://broker.invalid:6650" }));
  return warning.mock.calls.map(([message]) => message);
}

const topic = "orders";
const unstored = "non-persistent://public/default/orders";

it.each<[string, Setup]>([
  ["list each header", (pulsar) => pulsar.publish({ topic, propagate: ["ce-*"] })],
  ['"ce-" is not a pattern', (pulsar) => pulsar.publish({ topic, propagate: ["ce-"] })],
  ['"^ce-.+" is not a pattern', (pulsar) => pulsar.publish({ topic, propagate: ["^ce-.+"] })],
  ["write one name", (pulsar) => pulsar.publish({ topic, propagate: ["traceparent, tracestate"] })],
  ['idempotency.header "Key:"', (pulsar) => pulsar.publish({ topic, idempotency: { header: "Key:" } })],
  ['write "x-signature"', () => hmac({ header: "HTTP_X_SIGNATURE", secret: "s" })],
  [
    "sender's library",
    (pulsar) => pulsar.publish({ topic, verify: hmac({ header: "Stripe-Signature", secret: "s" }) }),
  ],
  ["list each topic", (pulsar) => pulsar.publish({ topic: () => topic, allowTopics: ["orders-*"] })],
  ["name each topic", (pulsar) => pulsar.sse({ topic: "orders.*" })],
  ["a * in its name", (pulsar) => pulsar.pull({ allow: [{ topic: "orders.*", subscription: "s" }] })],
  ["list each origin", (pulsar) => pulsar.websocket({ origins: ["*"] })],
  ['such as "https://a.example"', (pulsar) => pulsar.websocket({ origins: ["https://A.example:443/"] })],
  ['such as "https://b.example"', (pulsar) => pulsar.websocket({ origins: ["b.example"] })],
  ['such as "https://c.example"', (pulsar) => pulsar.websocket({ origins: ["wss://c.example"] })],
  ["a fixed prefix", (pulsar) => pulsar.websocket({ path: "/:tenant/ws" })],
  ["raise that too", (pulsar) => pulsar.publish({ topic, timeoutMs: 10_001 })],
  ["only to validate", (pulsar) => pulsar.publish({ topic, invalidStatus: 400 })],
  ["set producerName", (pulsar) => pulsar.publish({ topic, sequenceId: () => 1 })],
  ["delays nothing", (pulsar) => pulsar.publish({ topic: unstored, deliverAfterMs: () => 1 })],
  ["no earlier messages", (pulsar) => pulsar.sse({ topic: unstored, from: "earliest" })],
  ['write "SIGTERM"', (pulsar) => pulsar.gracefulShutdown(createServer(), { signals: ["TERM" as "SIGTERM"] })()],
])("warns at the start: %s", async (remedy, setup) => {
  expect(await warningsOf(setup)).toEqual([expect.stringContaining(remedy)]);
});

it("does not warn about values that can match", async () => {
  const warnings = await warningsOf((pulsar) => {
    pulsar.publish({ topic, propagate: ["X-Trace", "ce_id", ":authority"], idempotency: {} });
    pulsar.publish({ topic, timeoutMs: 10_000, sequenceId: () => 1, producerName: "p", deliverAfterMs: () => 1 });
    pulsar.sse({ topic: [topic, unstored], from: "earliest" });
    pulsar.websocket({ path: "/", origins: ["http://[::1]:5173", "capacitor://localhost", "file://", "null"] });
  });
  expect(warnings).toEqual([]);
});
