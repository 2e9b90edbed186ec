import { expect, it } from "vitest";
import { createFaultSwitches, type FaultRule } from "../../src/faults/create-fault-switches.ts";
import { ManualClock } from "../../src/util/manual-clock.ts";
import { fakeConnection } from "./fake-connection.ts";

const swallowSend: FaultRule = {
  description: "swallow SEND",
  direction: "incoming",
  type: "SEND",
  nth: 1,
  times: 1,
  matches: () => true,
  fate: () => ({ kind: "swallow" }),
};

it("passes everything and is not armed when nothing is set", () => {
  const switches = createFaultSwitches(new ManualClock());
  expect(switches.isArmed).toBe(false);
  expect(switches.incoming(fakeConnection(1), "SEND", {})).toEqual({ kind: "pass" });
  expect(switches.isStalled(fakeConnection(1))).toBe(false);
});

it("triggers from the nth match, the given number of times, then disarms", () => {
  const switches = createFaultSwitches(new ManualClock());
  const handle = switches.add({ ...swallowSend, nth: 2, times: 2 });
  const fates = Array.from({ length: 5 }, () => switches.incoming(fakeConnection(1), "SEND", {}).kind);
  expect(fates).toEqual(["pass", "swallow", "swallow", "pass", "pass"]);
  expect(handle.hits).toBe(2);
  expect(handle.isActive).toBe(false);
  expect(switches.isArmed).toBe(false);
});

it("ignores commands that do not match", () => {
  const switches = createFaultSwitches(new ManualClock());
  const handle = switches.add({ ...swallowSend, matches: ({ id }) => id === 7 });
  expect(switches.outgoing(fakeConnection(7), "SEND", {}).kind).toBe("pass");
  expect(switches.incoming(fakeConnection(7), "ACK", {}).kind).toBe("pass");
  expect(switches.incoming(fakeConnection(8), "SEND", {}).kind).toBe("pass");
  expect(handle.hits).toBe(0);
  expect(switches.incoming(fakeConnection(7), "SEND", {}).kind).toBe("swallow");
});

it("applies one fault per command, in order", () => {
  const switches = createFaultSwitches(new ManualClock());
  switches.add(swallowSend);
  switches.add({ ...swallowSend, fate: () => ({ kind: "duplicate" }) });
  const fates = Array.from({ length: 3 }, () => switches.incoming(fakeConnection(1), "SEND", {}).kind);
  expect(fates).toEqual(["swallow", "duplicate", "pass"]);
});

it("resolves hit() when the count is reached", async () => {
  const switches = createFaultSwitches(new ManualClock());
  const handle = switches.add({ ...swallowSend, times: 2 });
  const second = handle.hit(2);
  switches.incoming(fakeConnection(1), "SEND", {});
  await handle.hit();
  switches.incoming(fakeConnection(1), "SEND", {});
  await second;
  await expect(handle.hit(3)).rejects.toThrow('the fault "swallow SEND" ended after 2 hits');
});

it("rejects hit() and calls onEnded once when a fault is removed", async () => {
  const switches = createFaultSwitches(new ManualClock());
  let ended = 0;
  const handle = switches.add({ ...swallowSend, onEnded: () => ended++ });
  const hit = handle.hit();
  handle.remove();
  handle[Symbol.dispose]();
  await expect(hit).rejects.toThrow("ended after 0 hits");
  expect(ended).toBe(1);
  expect(switches.isArmed).toBe(false);
});

it("removes a fault whose predicate throws and passes the command", async () => {
  const switches = createFaultSwitches(new ManualClock());
  const handle = switches.add({
    ...swallowSend,
    matches: () => {
      throw new Error("my predicate");
    },
  });
  const hit = handle.hit();
  expect(switches.incoming(fakeConnection(1), "SEND", {}).kind).toBe("pass");
  await expect(hit).rejects.toThrow("my predicate");
  expect(handle.isActive).toBe(false);
});

it("stalls matching connections until removed, and notifies once", () => {
  const switches = createFaultSwitches(new ManualClock());
  const handle = switches.stall(({ id }) => id === 1, undefined);
  let changes = 0;
  switches.onceChanged(() => changes++);
  expect(switches.isArmed).toBe(true);
  expect(switches.isStalled(fakeConnection(1))).toBe(true);
  expect(switches.isStalled(fakeConnection(1))).toBe(true);
  expect(switches.isStalled(fakeConnection(2))).toBe(false);
  expect(handle.hits).toBe(1);
  handle.remove();
  expect(switches.isStalled(fakeConnection(1))).toBe(false);
  switches.stall(() => true, undefined).remove();
  expect(changes).toBe(1);
});

it("times a stall with the broker's clock", () => {
  const clock = new ManualClock(0);
  const switches = createFaultSwitches(clock);
  let changes = 0;
  switches.stall(() => true, 100);
  switches.onceChanged(() => changes++);
  clock.advance(99);
  expect(switches.isStalled(fakeConnection(1))).toBe(true);
  clock.advance(1);
  expect(switches.isStalled(fakeConnection(1))).toBe(false);
  expect(changes).toBe(1);
});

it("clears both rules and stalls", () => {
  const clock = new ManualClock(0);
  const switches = createFaultSwitches(clock);
  const handles = [switches.add(swallowSend), switches.stall(() => true, 100)];
  switches.clear();
  expect(handles.map(({ isActive }) => isActive)).toEqual([false, false]);
  expect(switches.isArmed).toBe(false);
  expect(clock.pendingTimers).toBe(0);
});
