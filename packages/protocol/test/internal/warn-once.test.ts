import { afterEach, expect, test, vi } from "vitest";
import { safeLogger, silentLogger, warnOnce } from "../../src/internal/logger.ts";

afterEach(() => vi.restoreAllMocks());

const spyOnProcess = () => vi.spyOn(process, "emitWarning").mockImplementation(() => {});

test("emits one process warning per message without a logger", () => {
  const emitWarning = spyOnProcess();
  for (const message of ["a", "a", "b\u001b[2J"]) warnOnce(safeLogger(silentLogger), "PULSEWIRE_NO_SCHEMA", message);
  const options = { type: "PulsewireWarning", code: "PULSEWIRE_NO_SCHEMA" };
  expect(emitWarning.mock.calls).toEqual([
    ["a", options],
    ["b\\x1b[2J", options],
  ]);
});

test("a logger gets the warning instead of the process", () => {
  const emitWarning = spyOnProcess();
  const logger = { ...silentLogger, warn: vi.fn() };
  for (const topic of ["t", "u"]) warnOnce(logger, "PULSEWIRE_NO_SCHEMA", "a", { topic });
  expect(logger.warn.mock.calls).toEqual([["a", { code: "PULSEWIRE_NO_SCHEMA", topic: "t" }]]);
  expect(emitWarning).not.toHaveBeenCalled();
});

test("limits the warnings of one code without hiding other codes", () => {
  const logger = { ...silentLogger, warn: vi.fn() };
  for (let index = 0; index < 100; index++) warnOnce(logger, "PULSEWIRE_NO_SCHEMA", `field ${index}`);
  warnOnce(logger, "PULSEWIRE_REFUSED", "other");
  expect(logger.warn).toHaveBeenCalledTimes(21);
});

test("writes to the console in a browser", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  vi.resetModules().doMock("../../src/host/node.ts", () => import("../../src/host/browser.ts"));
  const page = await import("../../src/internal/logger.ts");
  page.warnOnce(page.silentLogger, "PULSEWIRE_NO_SCHEMA", "in a browser");
  expect(warn.mock.calls).toEqual([["[PULSEWIRE_NO_SCHEMA] PulsewireWarning: in a browser"]]);
});
