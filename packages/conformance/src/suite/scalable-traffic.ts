import type { PulsarAdmin } from "@pulsewire/admin";
import type { Message, Producer } from "@pulsewire/client";

const KEYS = 16;

/** Creates a scalable topic that only changes when a test splits or merges it. Returns its `topic://` name. */
export async function createScalable(admin: PulsarAdmin, name: string, segments = 1): Promise<string> {
  const topic = name.replace("persistent:", "topic:");
  await admin.scalableTopics.createScalableTopic(topic, segments);
  await admin.scalableTopics.setAutoScalePolicy(topic, { enabled: false });
  return topic;
}

/** Returns the numbers from `from` up to, but not including, `to`. */
export function range(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, index) => from + index);
}

/** Sends each number under one of 16 keys, without waiting in between. */
export async function sendNumbers(producer: Producer<Uint8Array>, from: number, to: number): Promise<void> {
  await Promise.all(range(from, to).map((n) => producer.send({ key: `key-${n % KEYS}`, value: Buffer.from(`${n}`) })));
}

/** Sends numbers from `from` on, always with some pending, until `work` has finished. Returns the next number. */
export async function sendDuring(
  producer: Producer<Uint8Array>,
  from: number,
  work: Promise<unknown>,
): Promise<number> {
  const state = { isDone: false };
  const done = work.finally(() => {
    state.isDone = true;
  });
  let next = from;
  const run = async (): Promise<void> => {
    while (!state.isDone) {
      next += 5;
      await sendNumbers(producer, next - 5, next);
    }
  };
  await Promise.all([done, run(), run(), run()]);
  return next;
}

export function numbersOf(messages: readonly Message<unknown>[]): number[] {
  return messages.map(({ data }) => Number(data.toString()));
}

/** Groups numbers by their key and keeps their order, so that equal results mean equal order within each key. */
export function byKey(numbers: readonly number[]): number[][] {
  return range(0, KEYS).map((key) => numbers.filter((n) => n % KEYS === key));
}
