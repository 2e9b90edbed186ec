import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { lockFolder } from "../../../src/storage/file/folder-lock.ts";
import { createFolder } from "../../fixtures/folder.ts";
import { open } from "./file-fixture.ts";

/** Lets another process replace a stale lock just before this one removes it. */
async function loseTakeover(): Promise<void> {
  const folder = createFolder();
  const winner = await lockTextOf(process.ppid);
  fs.writeFileSync(`${folder}/lock`, "");
  const { renameSync } = fs;
  const spy = vi.spyOn(fs, "renameSync").mockImplementationOnce((from, to) => {
    fs.writeFileSync(from, winner);
    renameSync(from, to);
  });
  onTestFinished(() => spy.mockRestore());
  await expect(lockFolder(folder)).rejects.toThrow(`in use by process ${process.ppid}`);
  expect([fs.readdirSync(folder), fs.readFileSync(`${folder}/lock`, "latin1")]).toEqual([["lock"], winner]);
}

describe("data directory lock", () => {
  it("excludes a second storage in the same process until the first closes", async () => {
    const folder = createFolder();
    const first = await open(folder);
    await expect(open(folder)).rejects.toMatchObject({
      code: "STORAGE_IN_USE",
      message: expect.stringContaining(`process ${process.pid}`),
    });
    await first.close();
    await (await open(folder)).close();
    expect(fs.existsSync(`${folder}/lock`)).toBe(false);
  });

  it("names the owning process and takes over after it exits", async () => {
    const folder = createFolder();
    const other = spawn(process.execPath, ["-e", "setInterval(() => {}, 1000)"], { stdio: "ignore" });
    await once(other, "spawn");
    fs.writeFileSync(`${folder}/lock`, await lockTextOf(other.pid ?? 0));
    await expect(lockFolder(folder)).rejects.toThrow(
      expect.objectContaining({ code: "STORAGE_IN_USE", message: expect.stringContaining(`process ${other.pid}`) }),
    );
    other.kill("SIGKILL");
    await once(other, "exit");
    (await lockFolder(folder)).release();
  });

  it("takes over a stale lock with a reused process id", async () => {
    const folder = createFolder();
    fs.writeFileSync(`${folder}/lock`, `${process.pid}\nof an earlier boot 1\n`);
    (await lockFolder(folder)).release();
    expect(fs.readdirSync(folder)).toEqual([]);
  });

  it("puts back the lock of a broker that takes over a stale one first", () => loseTakeover());

  it("takes over an empty lock file", async () => {
    const folder = createFolder();
    fs.writeFileSync(`${folder}/lock`, "");
    (await lockFolder(folder)).release();
  });
});

describe("data directory lock without hard links, as on FAT", () => {
  beforeEach(() => {
    const spy = vi.spyOn(fs, "linkSync").mockImplementation(() => {
      throw Object.assign(new Error("operation not permitted"), { code: "EPERM" });
    });
    return () => spy.mockRestore();
  });

  it("locks a free directory, and refuses one that another process owns", async () => {
    const folder = createFolder();
    const lock = await lockFolder(folder);
    expect(Number.parseInt(fs.readFileSync(`${folder}/lock`, "latin1"), 10)).toBe(process.pid);
    lock.release();
    expect(fs.readdirSync(folder)).toEqual([]);
    fs.writeFileSync(`${folder}/lock`, await lockTextOf(process.ppid));
    await expect(lockFolder(folder)).rejects.toThrow(`in use by process ${process.ppid}`);
  });

  it("puts back the lock of a broker that takes over a stale one first", () => loseTakeover());

  it("yields to a broker that found its new lock still empty", async () => {
    const folder = createFolder();
    const winner = await lockTextOf(process.ppid);
    const { writeFileSync } = fs;
    const spy = vi.spyOn(fs, "writeFileSync").mockImplementation((file, text, options) => {
      writeFileSync(file, text, options);
      if (String(file).endsWith("lock")) writeFileSync(file, winner);
    });
    onTestFinished(() => spy.mockRestore());
    await expect(lockFolder(folder)).rejects.toThrow(`in use by process ${process.ppid}`);
  });
});

describe("data directory lock without /proc, as on Windows and macOS", () => {
  beforeEach(() => {
    const { readFileSync } = fs;
    const spy = vi
      .spyOn(fs, "readFileSync")
      .mockImplementation((file, options) => readFileSync(String(file).startsWith("/proc/") ? "" : file, options));
    return () => spy.mockRestore();
  });

  it.each([
    ["process", process.ppid],
    ["thread", process.pid],
  ])("takes over from another %s only once it is gone, although its pid stays in use", async (_, pid) => {
    const [source, folder] = [createFolder(), createFolder()];
    const owner = await lockFolder(source);
    const text = fs.readFileSync(`${source}/lock`, "latin1");
    expect(Number.parseInt(text, 10)).toBe(process.pid);
    fs.writeFileSync(`${folder}/lock`, text.replace(/^\d+/, String(pid)));
    await expect(lockFolder(folder)).rejects.toThrow(`in use by process ${pid}`);
    owner.release();
    (await lockFolder(folder)).release();
    expect(fs.readdirSync(folder)).toEqual([]);
  });

  it("keeps an earlier release's lock while its pid is in use, and names the file", async () => {
    const folder = createFolder();
    fs.writeFileSync(`${folder}/lock`, `${process.ppid}\n\n`);
    await expect(lockFolder(folder)).rejects.toThrow(`delete ${join(folder, "lock")}`);
  });
});

/** Builds the lock file that process `pid` would write. */
async function lockTextOf(pid: number): Promise<string> {
  const folder = createFolder();
  const lock = await lockFolder(folder);
  const mine = fs.readFileSync(`${folder}/lock`, "latin1");
  lock.release();
  const boot = mine.split("\n")[1]?.split(" ")[0] ?? "";
  if (boot === "") return `${pid}\n\n`;
  const stat = fs.readFileSync(`/proc/${pid}/stat`, "latin1");
  return `${pid}\n${boot} ${stat.slice(stat.lastIndexOf(")") + 2).split(" ")[19]}\n`;
}
