import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, realpathSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { NamedContexts } from "../src/named-contexts.ts";
import { CLEAN_ENV } from "./environment.ts";

const BIN = fileURLToPath(new URL("../bin/pulsewire.mjs", import.meta.url));

function setUp() {
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), "pulsewire-contexts-")));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const env = { ...CLEAN_ENV, XDG_CONFIG_HOME: cwd };
  const run = (line: string) =>
    spawnSync(process.execPath, [BIN, "context", ...line.split(" ")], { cwd, env, encoding: "utf8" });
  return { cwd, run, contexts: new NamedContexts(env) };
}

it("adds, selects, shows and deletes a context without printing its secret", { timeout: 60_000 }, () => {
  const { cwd, run, contexts } = setUp();
  expect(run("add prod --service-url pulsar://prod --token secret").status).toBe(0);
  if (process.platform !== "win32") expect(statSync(contexts.fileOf("prod")).mode & 0o777).toBe(0o600);
  expect(run("add prod --service-url pulsar://other").stderr).toContain("--replace");
  expect(run("use prod").status).toBe(0);
  const urls = { serviceUrl: "pulsar://prod", adminUrl: "http://prod:8080" };
  expect(JSON.parse(run("list").stdout)).toEqual({ name: "prod", selected: true, ...urls });
  expect(JSON.parse(run("show").stdout)).toMatchObject({ name: "prod", authPlugin: "token", authParams: "(hidden)" });
  expect(run("delete prod --yes").stderr).toContain("is selected");
  writeFileSync(contexts.fileOf("prod"), "broken");
  expect(run("use --none").status).toBe(0);
  expect(run("delete prod --yes").status).toBe(0);
  expect(readdirSync(join(cwd, "pulsewire"), { recursive: true })).toEqual(["contexts"]);
});

it.each([
  ["token", "file:a b.jwt", (cwd: string) => pathToFileURL(join(cwd, "a b.jwt")).href],
  [
    "tls",
    "tlsCertFile:c.pem,tlsKeyFile:/k.pem",
    (cwd: string) => `tlsCertFile:${join(cwd, "c.pem")},tlsKeyFile:/k.pem`,
  ],
  [
    "oauth2",
    '{"privateKey":"key.json","audience":"a.b"}',
    (cwd: string) => JSON.stringify({ privateKey: join(cwd, "key.json"), audience: "a.b" }),
  ],
])("saves the paths of a client.conf with %s as absolute ones", { timeout: 30_000 }, (plugin, params, expected) => {
  const { cwd, run, contexts } = setUp();
  const lines = ["brokerServiceUrl=pulsar+ssl://a", "tlsTrustCertsFilePath=ca.pem", `authPlugin=${plugin}`];
  writeFileSync(join(cwd, "client.conf"), [...lines, `authParams=${params}`].join("\n"));
  expect(run("add a --config client.conf").stderr).toBe("");
  expect(contexts.load("a")).toMatchObject({ tlsTrustCertsFilePath: join(cwd, "ca.pem"), authParams: expected(cwd) });
});

it.each(["--token t", "--admin-url pulsar://a", "--service-url pulsar://a --socks5-proxy user:secret@b:1"])(
  "saves no context with %s",
  { timeout: 30_000 },
  (flags) => {
    const { run, contexts } = setUp();
    const { status, stderr } = run(`add a ${flags}`);
    expect([status, contexts.names(), stderr.includes("secret")]).toEqual([2, [], false]);
  },
);
