import { expect, it } from "vitest";
import { FanInQueue, type MessageSource } from "../../../src/consumer/multi-topics/fan-in-queue.ts";
import { AlreadyClosedError } from "../../../src/errors.ts";
import { outcome } from "../../test-kit.ts";
import { ManualClock } from "../../util/manual-clock.ts";

class Source implements MessageSource<string> {
  readonly messages: string[] = [];
  polls = 0;

  get queuedMessages(): number {
    return this.messages.length;
  }

  tryReceive(): string | undefined {
    this.polls += 1;
    return this.messages.shift();
  }

  /** Adds messages and notifies the queue, as a consumer does. */
  deliver(queue: FanInQueue<string>, ...messages: readonly string[]): void {
    for (const message of messages) {
      this.messages.push(message);
      queue.onAvailable(this);
    }
  }
}

function takeAll(queue: FanInQueue<string>): string[] {
  const taken: string[] = [];
  for (let message = queue.tryTake(); message !== undefined; message = queue.tryTake()) taken.push(message);
  return taken;
}

it("reads sources round-robin, in the order they became non-empty", () => {
  const queue = new FanInQueue<string>(new ManualClock());
  const [a, b, c] = [new Source(), new Source(), new Source()];
  for (const source of [a, b, c]) queue.add(source);
  c.deliver(queue, "c1", "c2");
  a.deliver(queue, "a1", "a2", "a3");
  b.deliver(queue, "b1");
  expect(queue.length).toBe(6);
  expect(takeAll(queue)).toEqual(["c1", "a1", "b1", "c2", "a2", "a3"]);
  c.deliver(queue, "c3");
  expect(takeAll(queue)).toEqual(["c3"]);
});

it("does not poll empty sources", () => {
  const queue = new FanInQueue<string>(new ManualClock());
  const idle = Array.from({ length: 1000 }, () => new Source());
  for (const source of idle) queue.add(source);
  const busy = new Source();
  queue.add(busy);
  busy.deliver(queue, "x", "y");
  expect(takeAll(queue)).toEqual(["x", "y"]);
  expect(idle.every(({ polls }) => polls === 0)).toBe(true);
});

it("skips a source whose messages were dropped", () => {
  const queue = new FanInQueue<string>(new ManualClock());
  const [a, b] = [new Source(), new Source()];
  queue.add(a);
  queue.add(b);
  a.deliver(queue, "a1");
  b.deliver(queue, "b1");
  a.messages.length = 0;
  expect(takeAll(queue)).toEqual(["b1"]);
  a.deliver(queue, "a2");
  expect(takeAll(queue)).toEqual(["a2"]);
});

it("reads a source only while it is registered, including messages queued earlier", async () => {
  const queue = new FanInQueue<string>(new ManualClock());
  const source = new Source();
  source.deliver(queue, "early");
  expect(queue.tryTake()).toBeUndefined();
  const waits = queue.take({});
  queue.add(source);
  expect(await waits).toBe("early");
  source.deliver(queue, "late");
  queue.remove(source);
  expect(queue.length).toBe(0);
  source.deliver(queue, "later");
  expect(queue.tryTake()).toBeUndefined();
  queue.add(source);
  expect(takeAll(queue)).toEqual(["late", "later"]);
});

it("returns no messages after close()", async () => {
  const queue = new FanInQueue<string>(new ManualClock());
  const source = new Source();
  queue.add(source);
  const waits = queue.take({});
  queue.close(new AlreadyClosedError("closed"));
  source.deliver(queue, "x");
  expect(queue.tryTake()).toBeUndefined();
  for (const taken of [waits, queue.take({})]) expect(await outcome(taken)).toBe("ALREADY_CLOSED");
});
