import { MessageId } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { ReceivedRetries } from "../../src/consumer/acknowledgement/received-retries.ts";

const idOf = (entry: number) => new MessageId(1, entry, -1);

function received(entries: Iterable<number>): ReceivedRetries {
  const retries = new ReceivedRetries();
  for (const entry of entries) retries.add(idOf(entry));
  return retries;
}

const entriesBefore = (retries: ReceivedRetries, entry: number) =>
  retries.before(idOf(entry), -1).map((id) => Number(id.entry));

it("keeps an acknowledged retry's place until all earlier ones are acknowledged", () => {
  const retries = received([5, 3, 9, 1]);
  retries.delete(idOf(3), -1);
  expect([entriesBefore(retries, 3), entriesBefore(retries, 1), retries.records]).toEqual([[5], [5, 9], 4]);
  retries.delete(idOf(5), -1);
  expect([entriesBefore(retries, 1), retries.records]).toEqual([[9], 2]);
});

it("forgets the order of retries when the broker rewinds", () => {
  expect(entriesBefore(received([1, 2, 3, 2, 1, 3]), 3)).toEqual([2, 1]);
});

it("forgets the oldest retry beyond 100,000", () => {
  const retries = received(Array(100_001).keys());
  expect([entriesBefore(retries, 2), retries.records]).toEqual([[1], 100_000]);
});
