// @module-tag quick
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { Command } from "commander";
import { expect, it, onTestFinished } from "vitest";
import { createProgram } from "../src/program.ts";
import { CLEAN_ENV } from "./environment.ts";

const BIN = fileURLToPath(new URL("../bin/pulsewire.mjs", import.meta.url));

/** @param preload code that runs before the command */
function run(args: readonly string[], preload = ""): { status: number | null; stdout: string; stderr: string } {
  const flags = ["--import", `data:text/javascript,${encodeURIComponent(preload)}`];
  return spawnSync(process.execPath, [...flags, BIN, ...args], { encoding: "utf8", env: CLEAN_ENV });
}

it("prints the help without loading the client", () => {
  const preload = 'process.on("exit", () => console.error(process.moduleLoadList.includes("NativeModule tls")))';
  expect(run(["--help"], preload)).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("Examples:"),
    stderr: "false\n",
  });
});

it("has examples in the help of every command, and they parse", () => {
  const leaves = (command: Command): Command[] =>
    command.commands.length === 0 ? [command] : command.commands.flatMap(leaves);
  for (const command of leaves(createProgram("0")).filter((each) => !/broker|gateway/.test(each.name()))) {
    let help = "";
    command.configureOutput({ writeOut: (text) => (help += text) }).outputHelp();
    const examples = [...help.matchAll(/(?:^ {2}|\| )pulsewire ([^|<>\n]+)/gm)];
    expect(examples, command.name()).not.toEqual([]);
    for (const [, line = ""] of examples) {
      const program = createProgram("0");
      for (const leaf of leaves(program)) leaf.action(() => {});
      program.parse(line.trim().split(" "), { from: "user" });
    }
  }
});

it("reports a usage error without control characters or the value of an unknown flag", () => {
  const { status, stderr } = run(["read", "t", "--tokn\x1b=secret"]);
  expect([status, stderr.split("\n")[0]]).toEqual([2, String.raw`error: unknown option '--tokn\u001b'`]);
});

it("names an invalid topic, and no HTTP status", () => {
  const { status, stderr } = run(["topics", "show", "shop/orders", "--admin-url", "http://broker.invalid"]);
  expect([status, stderr]).toEqual([2, expect.stringMatching(/^pulsewire: "shop\/orders": a short name(?!.*HTTP)/)]);
});

it("says when the host does not resolve", () => {
  const preload = `import dns from "node:dns/promises";
    dns.lookup = () => Promise.reject(Object.assign(new Error(), { code: "ENOTFOUND" }))`;
  const { status, stdout } = run(["doctor", "--service-url", "pulsar://broker.invalid"], preload);
  expect([status, JSON.parse(stdout)]).toMatchObject([3, { check: "DNS", status: "fail" }]);
});

// Windows cannot send SIGINT to a child process.
const skip = process.platform === "win32";
it("runs a broker until Ctrl-C, and then reports that nothing listens", { skip }, async () => {
  const broker = spawn(process.execPath, [BIN, "broker", "--port", "0", "--web-service-port", "0"]);
  onTestFinished(() => void broker.kill("SIGKILL"));
  let url = "";
  for await (const line of createInterface(broker.stdout)) {
    url = /pulsar:\/\/\S+/.exec(line)?.[0] ?? "";
    if (url !== "") break;
  }
  expect(run(["produce", "t", "x", "--service-url", url]).stdout).toContain('"stored":1');
  broker.kill("SIGINT");
  expect(await once(broker, "exit")).toEqual([0, null]);
  expect(run(["read", "t", "--service-url", url])).toMatchObject({
    status: 3,
    stderr: expect.stringContaining("pulsewire doctor"),
  });
  expect(run(["doctor", "--service-url", url])).toMatchObject({
    status: 3,
    stdout: expect.stringContaining("nothing listens"),
  });
});
