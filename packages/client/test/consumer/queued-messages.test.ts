import fc from "fast-check";
import { expect, it } from "vitest";
import { MAX_UNPACKED, QueuedMessages } from "../../src/consumer/receiving/queued-messages.ts";
import { type ReceivedEntry, ReceivedMessage } from "../../src/consumer/receiving/received-message.ts";

type Message = ReceivedMessage<unknown>;

/** Every part differs from the other parts, and from those of the neighbours. */
function messageOf(number: number): Message {
  const entry = { entry: number } as ReceivedEntry<unknown>;
  return new ReceivedMessage(entry, number, number % 3 === 0, number + 1, number + 2, number + 3);
}

function describeAll(messages: readonly (Message | undefined)[]): string {
  return JSON.stringify(messages.map((message) => message && ReceivedMessage.partsOf(message)));
}

const step = fc.record({
  kind: fc.constantFrom("push", "push", "push", "shift", "shift", "clear"),
  count: fc.oneof(fc.nat(3), fc.integer({ min: MAX_UNPACKED - 2, max: MAX_UNPACKED + 200 })),
});

it("behaves like an array, whether its messages are packed or not", () => {
  fc.assert(
    fc.property(fc.array(step, { minLength: 4, maxLength: 8 }), (steps) => {
      const queue = new QueuedMessages<unknown>();
      const model: Message[] = [];
      let pushed = 0;
      for (const { kind, count } of steps) {
        if (kind === "push") {
          const messages = Array.from({ length: count }, () => messageOf(pushed++));
          for (const message of messages) queue.push(message);
          model.push(...messages);
        } else if (kind === "shift") {
          const shifted = Array.from({ length: count }, () => queue.shift());
          expect(describeAll(shifted)).toBe(describeAll(shifted.map(() => model.shift())));
        } else {
          queue.clear();
          model.length = 0;
        }
        expect(queue.length).toBe(model.length);
        const all = Array.from({ length: model.length + 1 }, (_, index) => queue.at(index));
        expect(describeAll(all)).toBe(describeAll([...model, undefined]));
      }
    }),
    { numRuns: 40 },
  );
});

it("shifts the object that it has shown as the next message", () => {
  const queue = new QueuedMessages<unknown>();
  for (let number = 0; number < MAX_UNPACKED + 2; number++) queue.push(messageOf(number));
  for (let number = 0; number < MAX_UNPACKED; number++) queue.shift();

  const next = queue.peek();

  expect(queue.length).toBe(2);
  expect(queue.peek()).toBe(next);
  expect(queue.shift()).toBe(next);
});
