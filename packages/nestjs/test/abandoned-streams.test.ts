import { expect, it, vi } from "vitest";
import { StreamSlots } from "../src/requests/stream-slots.ts";
import { StreamWatchdog } from "../src/requests/stream-watchdog.ts";
import { type Properties, scriptCaller } from "./scripted-caller.ts";

const STREAM = { "pw-stream": "1", "pw-timeout": "3600000" };
const HEARTBEAT = { "pw-heartbeat": "id" };
const ENDED = { "pw-request": "id" };

function setUp(concurrency?: number, { isDefault = true, cancelWhenAbandoned = false } = {}) {
  const caller = scriptCaller(concurrency);
  const { clock, control, slots } = caller;
  const reports = { onAbandonedWorkStopped: vi.fn(), onSilentStreamStopped: vi.fn(), onStreamsBlock() {} };
  const streams = new StreamSlots(reports as never, isDefault);
  /** Runs a quiet Observable until its first status. */
  const start = async (properties?: Properties) => {
    const call = caller.startCall();
    const request = { "pw-id": "id", "pw-accepts-status": "1", "pw-timeout": "10000", ...properties };
    const stream = {
      slot: streams.slotOf(call, slots),
      cancelWhenAbandoned,
      isPromise: () => false,
      run: () => "run",
      sendStatus: vi.fn(),
    };
    const watchdog = new StreamWatchdog(control as never, call, request, stream, clock);
    await clock.advance(1000);
    return { ...stream, call, watchdog };
  };
  return { ...caller, reports, start, say: (properties: Properties) => caller.publish("id", properties) };
}

it("reports a quiet stream every 4 s, and keeps it for as long as heartbeats come", async () => {
  const { clock, start, say } = setUp();
  const { call, sendStatus } = await start({ "pw-stream": "1" });
  for (let beat = 0; beat < 5; beat++) await say(HEARTBEAT).then(() => clock.advance(4000));
  expect(sendStatus).toHaveBeenCalledTimes(6);
  expect(call.reason).toBeUndefined();
  await clock.advance(8000);
  expect(call.reason?.message).toContain("waiting for the caller's heartbeat");
});

it("frees the slot of a stream whose first heartbeat is late, but keeps it running", async () => {
  const { clock, slots, work, start, startCall, endCall } = setUp();
  // After a slow reply, the handler's other abandoned Observables would keep their slots.
  const slow = await start();
  slow.watchdog.stop();
  await endCall(slow.call);
  const { call } = await start(STREAM);
  work.queued = 1;
  await clock.advance(6000);
  expect(slots.hasFree).toBe(true);
  startCall();
  await clock.advance(60_000);
  expect(call.reason).toBeUndefined();
});

it("ends only the run that the caller ignores", async () => {
  const { start, say } = setUp();
  const { call } = await start(STREAM);
  await say({ ...ENDED, "pw-run": "run" });
  await say({ ...ENDED, "pw-run": "other", "pw-ignored": "1" });
  expect(call.reason).toBeUndefined();
  await say({ ...ENDED, "pw-run": "run", "pw-ignored": "1" });
  expect(call.reason).toBeDefined();
});

it("lets at most `concurrency` abandoned Observables work without a slot", async () => {
  const { slots, start, say } = setUp(2);
  for (let count = 0; count < 3; count++) await start().then(() => say(ENDED));
  expect(slots.released).toBe(2);
});

it("keeps the slot of a handler that has been slow, until another request needs it", async () => {
  const { clock, slots, work, start, say, endCall } = setUp();
  const slow = await start();
  slow.watchdog.stop();
  await endCall(slow.call);
  const { call } = await start();
  await say(ENDED);
  await clock.advance(80_000);
  expect([slots.hasFree, call.reason]).toEqual([false, undefined]);
  work.queued = 1;
  await clock.advance(1000);
  expect(call.reason).toBeDefined();
});

it.for([
  ["stops", 1],
  ["continues", 2],
] as const)("%s abandoned work a minute after the timeout, with room for %i", async ([result, concurrency]) => {
  const { clock, reports, start } = setUp(concurrency);
  const { call } = await start();
  await clock.advance(70_000);
  expect(call.reason).toBeUndefined();
  await clock.advance(1000);
  expect(call.reason === undefined ? "continues" : "stops").toBe(result);
  expect(reports.onAbandonedWorkStopped).toHaveBeenCalledTimes(result === "stops" ? 1 : 0);
});

it.for([
  ["has ended its call", {}, ENDED],
  ["has timed out", {}, undefined],
] as const)("keeps a concurrency that the user has set if the caller %s", async ([, request, answer]) => {
  const { clock, slots, work, start, say } = setUp(1, { isDefault: false });
  const { call } = await start(request);
  work.queued = 1;
  if (answer) await say(answer);
  await clock.advance(60_000);
  expect([slots.hasFree, call.reason]).toEqual([false, undefined]);
});

it("keeps the slot of a stream without a first heartbeat, and cancels it once that slot is needed", async () => {
  const { clock, slots, work, start } = setUp(1, { isDefault: false });
  const { call } = await start(STREAM);
  await clock.advance(60_000);
  expect([slots.hasFree, call.reason]).toEqual([false, undefined]);
  work.queued = 1;
  await clock.advance(6000);
  expect([slots.released, call.reason?.name]).toEqual([0, "CancelledError"]);
});

it("gives a slow caller the full time for its first heartbeat, although its slot is needed", async () => {
  const { clock, reports, work, start } = setUp(1, { isDefault: false });
  const { call } = await start(STREAM);
  work.queued = 1;
  await clock.advance(30_000);
  expect(call.reason).toBeUndefined();
  await clock.advance(6000);
  expect(call.reason?.name).toBe("CancelledError");
  expect(reports.onSilentStreamStopped).toHaveBeenCalledOnce();
});

it("evicts abandoned work a minute after the timeout, also with a concurrency that the user has set", async () => {
  const { clock, work, start } = setUp(1, { isDefault: false });
  const { call } = await start();
  work.queued = 1;
  await clock.advance(71_000);
  expect(call.reason).toBeDefined();
});

it.for([
  ["has ended its call", { "pw-timeout": "3600000" }, ENDED, 0],
  ["has stopped its heartbeats", { "pw-timeout": "3600000" }, HEARTBEAT, 32_000],
  ["has never sent a heartbeat", STREAM, undefined, 32_000],
  ["cannot answer, and has timed out", { "pw-timeout": "2000" }, undefined, 3000],
] as const)("cancels a declared feed whose caller %s", async ([, request, answer, afterMs]) => {
  const { clock, start, say } = setUp(1, { isDefault: false, cancelWhenAbandoned: true });
  const { call } = await start(request);
  expect(call.reason).toBeUndefined();
  if (answer) await say(answer);
  await clock.advance(afterMs);
  expect(call.reason?.name).toBe("CancelledError");
});

it("keeps a declared feed whose first heartbeat is slow", async () => {
  const { clock, start, say } = setUp(1, { cancelWhenAbandoned: true });
  const { call } = await start(STREAM);
  for (let beat = 0; beat < 5; beat++) await clock.advance(20_000).then(() => say(HEARTBEAT));
  expect(call.reason).toBeUndefined();
});
