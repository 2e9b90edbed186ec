import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { PushWindow } from "../../src/delivery/push-window.ts";

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const ignore = (): void => {};

it("stays open until the unacknowledged message limit is reached", () => {
  const window = new PushWindow(2, 0, ignore);
  window.onDelivered("a");
  expect(window.isOpen).toBe(true);
  window.onDelivered("b");
  expect(window.isOpen).toBe(false);
  window.onAcknowledged("a");
  expect(window.isOpen).toBe(true);
});

it("counts a redelivered message only once", () => {
  const window = new PushWindow(2, 0, ignore);
  for (let time = 0; time < 5; time++) window.onDelivered("a");
  expect(window.isOpen).toBe(true);
});

it("frees a slot when an unknown id is acknowledged, like Apache Pulsar", () => {
  const window = new PushWindow(1, 0, ignore);
  window.onDelivered("a");
  window.onAcknowledged("of another session");
  expect(window.isOpen).toBe(true);
});

it("counts messages without an id", () => {
  const window = new PushWindow(2, 0, ignore);
  window.onDelivered(undefined);
  window.onDelivered(undefined);
  expect(window.isOpen).toBe(false);
  window.onAcknowledged("CAAQADAA");
  expect(window.isOpen).toBe(true);
});

it("frees slots on ack timeout and calls onOpened", () => {
  const onOpened = vi.fn();
  const window = new PushWindow(2, 1000, onOpened);
  window.onDelivered("a");
  vi.advanceTimersByTime(600);
  window.onDelivered("b");
  expect(window.isOpen).toBe(false);
  vi.advanceTimersByTime(400);
  expect([window.isOpen, onOpened.mock.calls.length]).toEqual([true, 1]);
  window.onDelivered("a");
  expect(window.isOpen).toBe(false);
  vi.advanceTimersByTime(600);
  expect(onOpened).toHaveBeenCalledTimes(2);
});

it("does not free another message's slot on a late acknowledgement", () => {
  const window = new PushWindow(1, 1000, ignore);
  window.onDelivered("a");
  vi.advanceTimersByTime(1000);
  window.onDelivered("b");
  window.onAcknowledged("a");
  expect(window.isOpen).toBe(false);
});

it("clears its timer on close", () => {
  const window = new PushWindow(1, 1000, ignore);
  window.onDelivered("a");
  window.close();
  expect(vi.getTimerCount()).toBe(0);
});
