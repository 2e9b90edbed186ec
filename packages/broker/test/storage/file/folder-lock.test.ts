import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { describe, expect, it } from "vitest";
import { lockFolder } from "../../../src/storage/file/folder-lock.ts";
import { createFolder } from "../../fixtures/folder.ts";
import { open } from "./file-fixture.ts";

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
    fs.writeFileSync(`${folder}/lock`, lockTextOf(other.pid ?? 0));
    expect(() => lockFolder(folder)).toThrow(
      expect.objectContaining({ code: "STORAGE_IN_USE", message: expect.stringContaining(`process ${other.pid}`) }),
    );
    other.kill("SIGKILL");
    await once(other, "exit");
    lockFolder(folder).release();
  });

  it("takes over a stale lock with a reused process id", () => {
    const folder = createFolder();
    fs.writeFileSync(`${folder}/lock`, `${process.pid}\nof an earlier boot 1\n`);
    lockFolder(folder).release();
    expect(fs.readdirSync(folder)).toEqual([]);
  });

  it("takes over an empty lock file", () => {
    const folder = createFolder();
    fs.writeFileSync(`${folder}/lock`, "");
    lockFolder(folder).release();
  });
});

/** Builds the lock file that process `pid` would write. */
function lockTextOf(pid: number): string {
  const folder = createFolder();
  const lock = lockFolder(folder);
  const mine = fs.readFileSync(`${folder}/lock`, "latin1");
  lock.release();
  const boot = mine.split("\n")[1]?.split(" ")[0] ?? "";
  if (boot === "") return `${pid}\n\n`;
  const stat = fs.readFileSync(`/proc/${pid}/stat`, "latin1");
  return `${pid}\n${boot} ${stat.slice(stat.lastIndexOf(")") + 2).split(" ")[19]}\n`;
}
