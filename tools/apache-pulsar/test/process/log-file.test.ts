import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import {
  fileSize,
  hasBookieRegistrationLoop,
  hasPortConflict,
  lastLines,
  readFrom,
} from "../../src/process/log-file.ts";

it("reads a log from an offset, limited to its last maxBytes", async () => {
  const folder = await mkdtemp(join(tmpdir(), "log-"));
  const file = join(folder, "log");
  expect(await fileSize(file)).toBe(0);
  expect(await readFrom(file, 0)).toBe("");
  await writeFile(file, "first\nsecond\nthird\n");
  expect(await fileSize(file)).toBe(19);
  expect(await readFrom(file, 6)).toBe("second\nthird\n");
  expect(await readFrom(file, 6, 6)).toBe("third\n");
  await rm(folder, { recursive: true });
});

it("returns the last non-empty lines and truncates long ones", () => {
  expect(lastLines("a\n\nb\r\nc\n", 2)).toBe("b\nc");
  expect(lastLines("x".repeat(400), 1)).toBe(`${"x".repeat(300)}...`);
});

it("distinguishes a port conflict from other failures", () => {
  expect(hasPortConflict("java.io.IOException: Failed to bind to /127.0.0.1:8080")).toBe(true);
  expect(hasPortConflict("java.net.BindException: Address already in use")).toBe(true);
  expect(hasPortConflict("java.lang.OutOfMemoryError")).toBe(false);
});

it("recognises a bookie that keeps losing its registration", () => {
  const lost = (path: string): string => `ResourceLockImpl - Lock on resource ${path} was invalidated. state Valid\n`;
  expect(hasBookieRegistrationLoop(lost("/ledgers/available/127.0.0.1:3181").repeat(2))).toBe(true);
  expect(hasBookieRegistrationLoop(lost("/ledgers/available/127.0.0.1:3181"))).toBe(false);
  expect(hasBookieRegistrationLoop(lost("/loadbalance/brokers/127.0.0.1:8080").repeat(2))).toBe(false);
});
