import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { build as buildWithVite, createLogger } from "vite";
import { describe, expect, it, onTestFinished } from "vitest";
import webpack from "webpack";
import { checkModule, checkResult, createClientProject, PEERS, withServers } from "../src/bundled-client.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { roundTripFiles, roundTripOutput } from "../src/round-trip.ts";
import { runProgram } from "../src/run-program.ts";

/** Bundles a file of a project into the directory `to`, and returns the bundle's name. A warning is a failure. */
type Bundler = (project: string, entry: string, to: string) => Promise<string>;

const esbuild =
  (format: "esm" | "cjs"): Bundler =>
  async (project, entry, to) => {
    const name = format === "esm" ? "main.mjs" : "main.cjs";
    const files = { entryPoints: [join(project, entry)], outfile: join(to, name) };
    const { warnings } = await build({ ...files, bundle: true, platform: "node", format, logLevel: "silent" });
    expect(warnings).toEqual([]);
    return name;
  };

const withWebpack: Bundler = async (project, entry, to) => {
  const compiler = webpack({
    mode: "production",
    target: "node",
    context: project,
    entry: `./${entry}`,
    output: { path: to },
    // Minifying takes most of the time. The Next.js test runs minified code.
    optimization: { minimize: false },
    // Optional dependencies of ws and the client.
    ignoreWarnings: [/'(bufferutil|utf-8-validate|avsc)'/u],
  });
  const stats = await promisify(compiler.run.bind(compiler))();
  expect(stats?.toString({ all: false, errors: true, warnings: true })).toBe("");
  return "main.js";
};

/** By default, Vite leaves dependencies out of a server build. */
const vite =
  (dependencies: "external" | "bundled"): Bundler =>
  async (project, entry, to) => {
    const warnings: string[] = [];
    await buildWithVite({
      root: project,
      configFile: false,
      customLogger: { ...createLogger("silent"), warn: (warning) => warnings.push(warning) },
      logLevel: "warn",
      build: { ssr: entry },
      ssr: dependencies === "bundled" ? { noExternal: true } : {},
    });
    expect(warnings).toEqual([]);
    if (dependencies === "external") return join(project, "dist", "main.mjs");
    cpSync(join(project, "dist"), to, { recursive: true });
    return "main.mjs";
  };

/** Makes a directory in which no package resolves. */
function createEmptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-bundle-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(join(folder, "package.json"), "{}");
  return folder;
}

describe.each(PEERS)("the client with its optional peers %s", (peers) => {
  const start = "check(JSON.parse(process.argv[2])).then(console.log);";
  const files = { "main.mjs": checkModule(peers, "esm") + start, "main.cjs": checkModule(peers, "cjs") + start };

  it.each([
    ["esbuild as an ES module", "main.mjs", esbuild("esm")],
    ["esbuild as CommonJS", "main.mjs", esbuild("cjs")],
    ["esbuild from CommonJS", "main.cjs", esbuild("cjs")],
    ["webpack", "main.mjs", withWebpack],
    ["Vite", "main.mjs", vite("external")],
    ["Vite, including its dependencies", "main.mjs", vite("bundled")],
  ])("runs when bundled with %s", async (_, entry, bundle) => {
    const cwd = createEmptyFolder();
    const file = await bundle(createClientProject(peers, files), entry, cwd);
    const run = (addresses: string) => promisify(execFile)(process.execPath, [file, addresses], { cwd, env: {} });
    expect(await withServers(run)).toEqual({ stdout: `${checkResult(peers)}\n`, stderr: "" });
  });
});

it("sends a request from a bundled Express API, which has no NestJS", async () => {
  const program = `
    import { EmbeddedBroker } from "@pulsewire/broker";
    import { createCaller } from "@pulsewire/client/requests";
    import { createPulsar } from "@pulsewire/express";
    import { defineRequest } from "@pulsewire/protocol/topics";

    const validator = { "~standard": { version: 1, vendor: "test", validate: (value) => ({ value }) } };
    const price = defineRequest({ name: "price", validator, reply: validator, avroDefinition: false });
    EmbeddedBroker.start().then(async (broker) => {
      const pulsar = createPulsar({ serviceUrl: broker.serviceUrl });
      const service = await pulsar.client.subscribe({ topic: "price", subscription: "s" });
      const reply = createCaller({ client: pulsar.client }).requestFrom(price, 4);
      const { properties } = await service.receive();
      const replies = await pulsar.client.createProducer({ topic: properties["pw-reply-to"] });
      await replies.send({ value: Buffer.from("200"), properties: { "pw-id": properties["pw-id"], "pw-seq": "0", "pw-end": "1" } });
      console.log(String(await reply));
      await pulsar.close();
      await broker.close();
    });
  `;
  const folder = createEmptyFolder();
  const file = await esbuild("cjs")(createOutsideFolder({ "main.mjs": program }), "main.mjs", folder);
  expect(readFileSync(join(folder, file), "utf8")).not.toContain("@nestjs/");
  expect(runProgram(process.execPath, [file], folder)).toEqual({ code: 0, output: "200\n" });
});

it.each([
  ["esbuild", esbuild("cjs")],
  ["webpack", withWebpack],
])("runs the embedded broker and both clients when bundled with %s", async (_, bundle) => {
  const folder = createEmptyFolder();
  const file = await bundle(createOutsideFolder(roundTripFiles), "main.mjs", folder);
  expect(runProgram(process.execPath, [file], folder)).toEqual({ code: 0, output: roundTripOutput });
});
