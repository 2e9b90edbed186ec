import { silentLogger, TypedEmitter } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { ConnectError } from "../../src/errors.ts";
import { failureReasonOf, reasonProperty } from "../../src/faults/failure-reason.ts";
import { HandlingReports } from "../../src/handling/reports/handling-reports.ts";
import { DeadLetterError } from "../../src/index.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { start } from "./worker-fixture.ts";

const circular = new Error("a");
circular.cause = new Error("b", { cause: circular });
const endless = (): object => Object.defineProperty(new Error("a"), "cause", { get: endless });

it.each([
  ["a chain", new Error("a", { cause: new Error("b", { cause: "c" }) }), "a: b: c"],
  ["an AggregateError", new AggregateError([new Error("x"), new Error("y")]), "AggregateError: x: y"],
  ["a quoted cause", new Error("a (b)", { cause: new Error("b") }), "a (b)"],
  ["a cycle", circular, "a: b"],
  ["an endless chain", endless(), "a"],
  ["a cause that is data", new Error("a", { cause: { token: "secret" } }), "a"],
  ["a cause that throws", Object.defineProperty(new Error("a"), "cause", { get: () => BigInt("x") }), "a"],
  ["a long message", new Error("a".repeat(2000), { cause: "b" }), `${"a".repeat(400)}: b`],
])("records the reason for %s", (_, error, reason) => {
  expect(reasonProperty(failureReasonOf(error))).toEqual({ "pw-reason": reason });
});

it("prints ten failures without a logger, and summarizes the rest on close", async () => {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const handler = (value: string | null) => Promise.reject(new Error(String(value)));
  const { worker, advance, stopListening } = await start(Array.from("0123456789abbbccde"), {
    concurrency: 20,
    handler,
  });
  stopListening();
  await advance(10);
  expect(emit).toHaveBeenCalledTimes(10);
  await Promise.all([worker.close({ drain: false }), advance(10)]);
  expect(emit.mock.calls.slice(10)).toMatchObject([
    [
      expect.stringContaining("had 8 more failed attempts: b (3); c (2); a (1); other reasons (2)"),
      { code: "PULSEWIRE_FAILURE_SUMMARY" },
    ],
  ]);
});

it("limits a logger's errors while a storm lasts, but never its warnings", async () => {
  const { clock } = new FakeConsumerBroker();
  const logger = { ...silentLogger, warn: vi.fn(), error: vi.fn() };
  const reports = new HandlingReports({ name: "w" }, { clock, logger }, new TypedEmitter(logger));
  const count = (text: string) => logger.error.mock.calls.filter(([line]) => String(line).includes(text)).length;
  for (let second = 0; second < 180; second++) {
    reports.onSettleFailed("t", "down");
    reports.onWarning("t", "PULSEWIRE_CIRCUIT_OPEN", "is open");
    await clock.advance(1000);
  }
  expect([count("could not settle"), count("more unsettled"), logger.warn.mock.calls.length]).toEqual([12, 16, 180]);
  await clock.advance(60_000);
  for (let each = 0; each < 10; each++) reports.onSettleFailed("t", "down");
  expect(count("could not settle")).toBe(22);
});

it("warns once of each outage and of its end, but not of a quick reconnect", async () => {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const { broker, advance } = await start([], { handler() {} });
  broker.connection.close();
  await advance(60_000);
  expect(emit).not.toHaveBeenCalled();
  for (let outage = 0; outage < 2; outage++) {
    const connect = vi.spyOn(broker.context.connector, "connect").mockRejectedValue(new ConnectError("refused"));
    broker.connection.close();
    await advance(60_000);
    expect(emit.mock.calls).toMatchObject([[expect.any(String), { code: "PULSEWIRE_DISCONNECTED" }]]);
    connect.mockRestore();
    await advance(120_000);
    expect(emit.mock.calls.slice(1)).toMatchObject([[expect.any(String), { code: "PULSEWIRE_RECONNECTED" }]]);
    emit.mockClear();
  }
});

it("prints every error with its stack if there is no logger and no listener", async () => {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const error = new Error("card declined");
  const { advance, stopListening } = await start(["a"], { handler: () => Promise.reject(error) });
  await advance(10);
  expect(emit).not.toHaveBeenCalled();
  stopListening();
  await advance(3000);
  expect(emit.mock.calls).toMatchObject(
    [2, 3].map((attempt) => [
      expect.stringMatching(`attempt ${attempt} of 10.*card declined`),
      { detail: error.stack },
    ]),
  );
});

it("summarizes the failures that follow a close without leaving a timer", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({});
  await consumer.close();
  const logger = { ...silentLogger, error: vi.fn() };
  const reports = new HandlingReports({ name: "w" }, { clock: broker.clock, logger }, new TypedEmitter(logger));
  reports.onStateChange(consumer, { state: "closed" });
  for (let count = 0; count < 12; count++) reports.onSettleFailed("t", new Error("closed"));
  await Promise.resolve();
  expect(logger.error.mock.lastCall?.[0]).toContain("had 2 more unsettled messages");
  expect(broker.clock.pendingTimers).toBe(0);
});

it.each([
  ["retry", new DeadLetterError("bad"), ["had a non-retryable failure", "had a non-retryable failure"]],
  ["retry", new Error("bad"), ["failed attempt 1", "failed attempt 2"]],
  ["ack", new Error("bad"), ["failed attempt 1 of 1"]],
] as const)("prints a limit of attempts only if it ends the retries: %s, %s", async (onExhausted, error, texts) => {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const retry = { mode: "inline", maxAttempts: 1, onExhausted } as const;
  const { advance, stopListening } = await start(["a"], {
    retry,
    deadLetter: false,
    handler: () => Promise.reject(error),
  });
  stopListening();
  await advance(1500);
  expect(emit.mock.calls.map(([text]) => text)).toEqual(
    texts.map((text) => expect.stringContaining(`${text} for message`)),
  );
});
