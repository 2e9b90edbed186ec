import { Logger } from "@nestjs/common";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { OperatorLog, RunningCall, StreamControl } from "@pulsewire/client/internal";
import { AsyncManualClock } from "@pulsewire/protocol/internal";
import { afterAll, beforeAll, expect, it, type TestContext, vi } from "vitest";
import { loggerOf } from "../src/logger.ts";
import { ControlTopic } from "../src/requests/control-topic.ts";
import { StreamWatchdog } from "../src/requests/stream-watchdog.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

const WAIT = { timeout: 20_000, interval: 5 };
const HOUR_MS = 3_600_000;

/** A stream that sends one reply after running for `ageMs`. */
async function startStream(test: TestContext, ageMs: number, requestTimeoutMs?: number) {
  const client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
  test.onTestFinished(() => client.close());
  const clock = new AsyncManualClock();
  const control = new ControlTopic(client, `non-${pulsar.topic()}`, () => {});
  await control.open();
  const call = Object.assign(new RunningCall(0), { startedAtMs: clock.monotonicNow() - ageMs });
  const request = { "pw-id": "id", ...(requestTimeoutMs && { "pw-timeout": String(requestTimeoutMs) }) };
  const slot = { onHeld() {}, onAbandoned() {}, onEnded() {}, evict: () => true, evictSilent: () => false };
  new StreamWatchdog(
    control,
    call,
    request,
    { slot, cancelWhenAbandoned: false, isPromise: () => false, run: () => "run", sendStatus() {} },
    clock,
  ).onReply();
  const logger = loggerOf("PulsarClientProxy");
  const reports = { log: new OperatorLog("the proxy", logger), warn: (text: string) => logger.warn(text) };
  return { clock, control, call, caller: new StreamControl(client, reports, clock) };
}

it("continues a stream during heartbeats and ends it at most 32 s after the last", async (test) => {
  const { clock, control, call, caller } = await startStream(test, 1000, HOUR_MS);
  let heartbeats = 0;
  control.listen("id", () => heartbeats++);
  void caller.keepAlive(control.topic, "id", HOUR_MS, () => heartbeats < 6);
  for (let expected = 1; expected <= 6; expected++) {
    await expect.poll(() => heartbeats, WAIT).toBe(expected);
    await clock.advance(8000);
  }
  expect(call.reason).toBeUndefined();
  await clock.advance(24_000);
  expect(call.reason?.message).toContain("timed out after 32000 ms waiting for the caller's heartbeat");
});

it("ends a stream that goes quiet for longer than the caller waits", async (test) => {
  const { clock, call } = await startStream(test, 0, HOUR_MS);
  await clock.advance(HOUR_MS);
  expect(call.reason).toBeUndefined();
  await clock.advance(2000);
  expect(call.reason?.message).toContain("the caller timed out");
});

it("continues a stream whose caller does not send heartbeats", async (test) => {
  const { clock, call } = await startStream(test, 1000);
  await clock.advance(HOUR_MS);
  expect(call.reason).toBeUndefined();
});

it("does not blame the caller for heartbeats lost while the server was disconnected", async (test) => {
  const { clock, control, call } = await startStream(test, 1000, 1000);
  const { epoch } = control;
  pulsar.faults.dropConnections();
  await expect.poll(() => control.epoch > epoch && control.isReady, WAIT).toBe(true);
  await clock.advance(3000);
  expect(call.reason).toBeUndefined();
  await clock.advance(3000);
  expect(call.reason).toBeDefined();
});

it("stops promising heartbeats once the broker rejects them", async (test) => {
  const { control, caller } = await startStream(test, 1000, 1000);
  const warn = vi.spyOn(Logger.prototype, "warn").mockReturnValue();
  test.onTestFinished(() => warn.mockRestore());
  pulsar.faults.incoming("PRODUCER", { topic: control.topic }).refuse("AuthorizationError");
  void caller.keepAlive(control.topic, "id", 1000, () => true);
  await expect.poll(() => caller.canSendHeartbeats, WAIT).toBe(false);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining(`heartbeats to ${control.topic}`));
});
