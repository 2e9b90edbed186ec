import { ManualClock } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { FaultInjector, type FaultRule } from "../../src/faults/fault-injector.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";

const swallowSend: FaultRule = {
  description: "swallow SEND",
  direction: "incoming",
  type: "SEND",
  nth: 1,
  times: 1,
  matches: () => true,
  action: () => ({ kind: "swallow" }),
};

it("passes everything and is not armed when nothing is set", () => {
  const injector = new FaultInjector(new ManualClock());
  expect(injector.isArmed).toBe(false);
  expect(injector.incoming(new FakeConnection(1), "SEND", {})).toEqual({ kind: "pass" });
  expect(injector.isStalled(new FakeConnection(1))).toBe(false);
});

it("triggers from the nth match, the given number of times, then disarms", () => {
  const injector = new FaultInjector(new ManualClock());
  const handle = injector.add({ ...swallowSend, nth: 2, times: 2 });
  const actions = Array.from({ length: 5 }, () => injector.incoming(new FakeConnection(1), "SEND", {}).kind);
  expect(actions).toEqual(["pass", "swallow", "swallow", "pass", "pass"]);
  expect(handle.hits).toBe(2);
  expect(handle.isActive).toBe(false);
  expect(injector.isArmed).toBe(false);
});

it("ignores commands that do not match", () => {
  const injector = new FaultInjector(new ManualClock());
  const handle = injector.add({ ...swallowSend, matches: ({ id }) => id === 7 });
  expect(injector.outgoing(new FakeConnection(7), "SEND", {}).kind).toBe("pass");
  expect(injector.incoming(new FakeConnection(7), "ACK", {}).kind).toBe("pass");
  expect(injector.incoming(new FakeConnection(8), "SEND", {}).kind).toBe("pass");
  expect(handle.hits).toBe(0);
  expect(injector.incoming(new FakeConnection(7), "SEND", {}).kind).toBe("swallow");
});

it("applies one fault per command, in order", () => {
  const injector = new FaultInjector(new ManualClock());
  injector.add(swallowSend);
  injector.add({ ...swallowSend, action: () => ({ kind: "duplicate" }) });
  const actions = Array.from({ length: 3 }, () => injector.incoming(new FakeConnection(1), "SEND", {}).kind);
  expect(actions).toEqual(["swallow", "duplicate", "pass"]);
});

it("resolves hit() when the count is reached", async () => {
  const injector = new FaultInjector(new ManualClock());
  const handle = injector.add({ ...swallowSend, times: 2 });
  const second = handle.hit(2);
  injector.incoming(new FakeConnection(1), "SEND", {});
  await handle.hit();
  injector.incoming(new FakeConnection(1), "SEND", {});
  await second;
  await expect(handle.hit(3)).rejects.toThrow('the fault "swallow SEND" ended after 2 hits');
});

it("rejects hit() and calls onEnded once when a fault is removed", async () => {
  const injector = new FaultInjector(new ManualClock());
  let ended = 0;
  const handle = injector.add({ ...swallowSend, onEnded: () => ended++ });
  const hit = handle.hit();
  handle.remove();
  handle[Symbol.dispose]();
  await expect(hit).rejects.toThrow("ended after 0 hits");
  expect(ended).toBe(1);
  expect(injector.isArmed).toBe(false);
});

it("removes a fault whose predicate throws and passes the command", async () => {
  const injector = new FaultInjector(new ManualClock());
  const handle = injector.add({
    ...swallowSend,
    matches: () => {
      throw new Error("my predicate");
    },
  });
  const hit = handle.hit();
  expect(injector.incoming(new FakeConnection(1), "SEND", {}).kind).toBe("pass");
  await expect(hit).rejects.toThrow("my predicate");
  expect(handle.isActive).toBe(false);
});

it("stalls matching connections until removed, and notifies once", () => {
  const injector = new FaultInjector(new ManualClock());
  const handle = injector.stall(({ id }) => id === 1, undefined);
  let changes = 0;
  injector.onceChanged(() => changes++);
  expect(injector.isArmed).toBe(true);
  expect(injector.isStalled(new FakeConnection(1))).toBe(true);
  expect(injector.isStalled(new FakeConnection(1))).toBe(true);
  expect(injector.isStalled(new FakeConnection(2))).toBe(false);
  expect(handle.hits).toBe(1);
  handle.remove();
  expect(injector.isStalled(new FakeConnection(1))).toBe(false);
  injector.stall(() => true, undefined).remove();
  expect(changes).toBe(1);
});

it("times a stall with the broker's clock", () => {
  const clock = new ManualClock(0);
  const injector = new FaultInjector(clock);
  let changes = 0;
  injector.stall(() => true, 100);
  injector.onceChanged(() => changes++);
  clock.advance(99);
  expect(injector.isStalled(new FakeConnection(1))).toBe(true);
  clock.advance(1);
  expect(injector.isStalled(new FakeConnection(1))).toBe(false);
  expect(changes).toBe(1);
});

it("clears both rules and stalls", () => {
  const clock = new ManualClock(0);
  const injector = new FaultInjector(clock);
  const handles = [injector.add(swallowSend), injector.stall(() => true, 100)];
  injector.clear();
  expect(handles.map(({ isActive }) => isActive)).toEqual([false, false]);
  expect(injector.isArmed).toBe(false);
  expect(clock.pendingTimers).toBe(0);
});
