import { createHook } from "node:async_hooks";
import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";

it("tells a detector of open handles that no scope keeps the process alive", async () => {
  const seen = new Map<string, unknown>();
  const hook = createHook({
    init: (_id, type, _trigger, resource: { hasRef?(): boolean }) => void seen.set(type, resource.hasRef?.()),
  }).enable();
  try {
    const copy = "../../src/util/root-context.ts?copy";
    const { newScope }: typeof import("../../src/util/root-context.ts") = await import(copy);
    newScope();
  } finally {
    hook.disable();
  }
  expect([seen.get("PulsewireRoot"), seen.get("PulsewireScope")]).toEqual([false, false]);
});

it("is the only source of async resources", () => {
  const search = [
    "grep",
    "-lE",
    "--full-name",
    "(new|extends) AsyncResource|AsyncResource[.]bind",
    "--",
    ":/packages/*/src/*",
  ];
  expect(execFileSync("git", search, { encoding: "utf8" })).toBe("packages/client/src/util/root-context.ts\n");
});
