import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { makeFolder } from "../../../src/storage/file/make-folder.ts";

let root: string;
beforeAll(async () => {
  root = await mkdtemp(path.join(tmpdir(), "make-folder-"));
});
afterAll(async () => await rm(root, { recursive: true, force: true }));

it("creates missing folders and returns the first one created", async () => {
  expect(await makeFolder(path.join(root, "a", "b", "c"))).toBe(path.join(root, "a"));
  expect(await makeFolder(path.join(root, "a", "b", "d"))).toBe(path.join(root, "a", "b", "d"));
  expect(await makeFolder(path.join(root, "a", "b"))).toBeUndefined();
});

it("rejects a path through a file", async () => {
  await writeFile(path.join(root, "file"), "");
  await expect(makeFolder(path.join(root, "file"))).rejects.toMatchObject({ code: "EEXIST" });
  // Windows reports a missing parent, and creating that fails.
  const code = process.platform === "win32" ? "EEXIST" : "ENOTDIR";
  await expect(makeFolder(path.join(root, "file", "x"))).rejects.toMatchObject({ code });
});

it.skipIf(!existsSync("/proc/self"))("fails instead of looping when the parent allows no subfolders", async () => {
  await expect(makeFolder("/proc/none/deeper")).rejects.toMatchObject({ code: "ENOENT" });
});
