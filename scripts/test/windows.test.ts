import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";

const options = { cwd: join(import.meta.dirname, ".."), encoding: "utf8" } as const;

/** Runs code in a Node that claims to be on Windows. Returns `calls`, which records processes instead of starting them. */
function onWindows(code: string): unknown {
  const program = `
    import childProcess from "node:child_process";
    import { EventEmitter } from "node:events";
    import fs from "node:fs";
    import { syncBuiltinESMExports } from "node:module";
    Object.defineProperty(process, "platform", { value: "win32" });
    const calls = [];
    childProcess.spawn = childProcess.spawnSync = (file, args, options) => {
      calls.push(options?.shell ? file : [file, ...args]);
      return Object.assign(new EventEmitter(), { pid: 7, exitCode: null, kill: (signal) => calls.push(signal) });
    };
    process.kill = (pid, signal) => calls.push(signal);
    syncBuiltinESMExports();
    const { runCommand } = await import("./lib/run-command.mjs");
    ${code};
    console.log(JSON.stringify(calls));
    // Node 20 sets the code to 13 if "exit" is emitted before the module has finished.
    process.exitCode = 0;`;
  return JSON.parse(execFileSync(process.execPath, ["--input-type=module", "--eval", program], options));
}

it.each([
  ["pnpm", 'pnpm --out "a b&c"'],
  ["C:\\My Files\\pnpm.cmd", '"C:\\My Files\\pnpm.cmd" --out "a b&c"'],
  ["C:\\My Files\\node.exe", ["C:\\My Files\\node.exe", "--out", "a b&c"]],
])("uses a shell on Windows unless the program is an executable: %s", (file, call) => {
  expect(onWindows(`runCommand(${JSON.stringify(file)}, ["--out", "a b&c"], {})`)).toEqual([call]);
});

it("lets a child handle Ctrl-C on Windows, and kills its process tree on exit", () => {
  const calls = onWindows('runCommand("pnpm", [], {}); process.emit("SIGINT"); process.emit("exit")');
  expect(calls).toEqual(["pnpm", ["taskkill", "/pid", "7", "/t", "/f"]]);
});

it("passes Windows' Path on as PATH", () => {
  const calls = onWindows(`
    const { PATH, Path } = (await import("./lib/child-environment.mjs")).childEnvironment({ Path: "tools" });
    calls.push({ PATH, Path })`);
  expect(calls).toEqual([{ PATH: "tools" }]);
});

it("retries the rename of a directory that is in use on Windows", () => {
  const calls = onWindows(`
    fs.renameSync = (from) => { if (calls.push(from) === 1) throw { code: "EPERM" } };
    syncBuiltinESMExports();
    (await import("./lib/files.mjs")).renameFolder("a", "b")`);
  expect(calls).toEqual(["a", "a"]);
});

it("copies and removes a directory with an accented name, and keeps the target of a link", () => {
  const calls = onWindows(`
    fs.cpSync = fs.rmSync = () => process.exit(9);
    syncBuiltinESMExports();
    const { copy, remove } = await import("./lib/files.mjs");
    const home = fs.mkdtempSync(${JSON.stringify(join(tmpdir(), "Zoë-"))});
    copy("README.md", home + "/from/docs/ë.md");
    copy(home + "/from", home + "/to");
    fs.symlinkSync(home + "/to", home + "/from/link", "junction");
    remove(home + "/from");
    remove(home + "/missing");
    calls.push(fs.readdirSync(home), fs.readdirSync(home + "/to/docs"));
    remove(home)`);
  expect(calls).toEqual([["to"], ["ë.md"]]);
});

it("checks text files out with LF on every system", () => {
  expect(readFileSync(join(options.cwd, "../.gitattributes"), "utf8")).toMatch(/^\* text=auto eol=lf$/m);
});
