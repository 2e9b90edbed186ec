import { expect, it } from "vitest";
import { PullWindow } from "../../src/delivery/pull-window.ts";

it("accumulates permits and uses one per message", () => {
  const window = new PullWindow();
  expect(window.isOpen).toBe(false);
  window.permit(1);
  window.permit(2);
  for (const isOpenAfterwards of [true, true, false]) {
    window.onDelivered();
    expect(window.isOpen).toBe(isOpenAfterwards);
  }
});

it("ignores zero and negative permits", () => {
  const window = new PullWindow();
  window.permit(0);
  window.permit(-5);
  expect(window.isOpen).toBe(false);
  window.permit(1);
  expect(window.isOpen).toBe(true);
});
