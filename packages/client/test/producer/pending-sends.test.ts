import { sendHeap } from "@pulsewire/protocol/internal";
import fc from "fast-check";
import { expect, it } from "vitest";
import { FakeCoordinators, openTransaction } from "../transaction/transaction-fixture.ts";
import { FakeBroker } from "./producer-fixture.ts";

const sending = fc.record({
  count: fc.integer({ min: 1, max: 20 }),
  size: fc.constantFrom(0, 10, 300),
  isList: fc.boolean(),
  hasKeys: fc.boolean(),
  hasSignal: fc.boolean(),
  inTransaction: fc.boolean(),
  copy: fc.boolean(),
});
const event = fc.constantFrom("wait", "receipts", "refuse", "timeOut", "cut", "abort", "enlist", "rollBack", "flush");
const producerOptions = fc.record({
  blockIfQueueFull: fc.boolean(),
  maxPendingMessages: fc.constantFrom(0, 3),
  batching: fc.constantFrom({}, { batchingEnabled: false }, { chunkingEnabled: true, chunkMaxMessageSizeBytes: 100 }),
});
const run = fc.record({
  steps: fc.array(fc.oneof(sending, event), { minLength: 5, maxLength: 30 }),
  options: producerOptions,
  memoryLimitBytes: fc.constantFrom(0, 3000),
  heapBytes: fc.constantFrom(1, 20_000, 1e9),
  ending: fc.constantFrom("timeOut", "close"),
});

it("ends every call and releases all of its heap, under random faults", async () => {
  const check = fc.asyncProperty(run, async ({ steps, options: { batching, ...options }, ...setup }) => {
    sendHeap.limitBytes = setup.heapBytes;
    const broker = new FakeBroker(setup.memoryLimitBytes);
    const producer = await broker.create({ ...options, ...batching, sendTimeoutMs: 1000 });
    const coordinators = new FakeCoordinators();
    coordinators.autoRespond = false;
    let transaction = openTransaction(broker.clock, coordinators);
    let abort = new AbortController();
    let open = 0;
    const track = (call: Promise<unknown>): void => {
      open += 1;
      void Promise.allSettled([call]).then(() => open--);
    };
    for (const step of steps) {
      const { connection } = broker;
      if (typeof step === "object") {
        const value = "x".repeat(step.size);
        const messages = Array.from({ length: step.count }, (_, id) => ({ value, key: step.hasKeys ? `${id}` : "k" }));
        const given = {
          copy: step.copy,
          ...(step.hasSignal && { signal: abort.signal }),
          ...(step.inTransaction && { transaction }),
        };
        if (step.isList) track(producer.sendMany(messages, given));
        else for (const message of messages) track(producer.send(message, given));
      } else if (step === "receipts") connection.receiptAll();
      else if (step === "refuse") connection.sendError(connection.sends().at(-1)?.sequenceId ?? 0, "NotAllowedError");
      else if (step === "cut") connection.close();
      else if (step === "enlist") coordinators.answer();
      else if (step === "flush") track(producer.flush());
      else if (step === "abort") {
        abort.abort();
        abort = new AbortController();
      } else if (step === "rollBack") {
        transaction.abort().catch(() => {});
        transaction = openTransaction(broker.clock, coordinators);
      } else await broker.clock.advance(step === "wait" ? 200 : 1000);
      expect(sendHeap.usedBytes).toBeGreaterThanOrEqual(0);
    }
    if (setup.ending === "close") await producer.close({ drain: false });
    await broker.clock.advance(setup.ending === "close" ? 0 : 5000);
    expect({ open, usedBytes: sendHeap.usedBytes }).toEqual({ open: 0, usedBytes: 0 });
    await producer.close();
  });
  await fc.assert(check, { seed: 1, numRuns: 200, endOnFailure: true });
});
