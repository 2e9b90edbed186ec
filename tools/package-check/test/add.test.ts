import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { useEmptyFolder } from "../src/combined-package.ts";
import { installSettings } from "../src/install-settings.ts";
import { createInstaller } from "../src/installer.ts";
import { createOutsideFolder, type ProgramFiles } from "../src/outside-folder.ts";
import { type WatchedRegistry, watchRegistry } from "../src/registry.ts";
import { repository } from "../src/repository.ts";
import { roundTripFiles, roundTripOutput } from "../src/round-trip.ts";
import { runOrThrow } from "../src/run-program.ts";
import { ShellCommand, shell } from "../src/shell.ts";

type Manifest = Readonly<Record<"dependencies" | "devDependencies", Readonly<Record<string, string>>>>;

const root = useEmptyFolder();
const projects = join(root, "my projects");
let registry: WatchedRegistry;
let add = "";
let addNewer = "";

beforeAll(async () => {
  mkdirSync(projects);
  registry = await watchRegistry();
  add = createInstaller(join(root, "first"), "first");
  addNewer = createInstaller(join(root, "second"), "second");
});
afterEach(() => expect(registry.requestsForUs).toEqual([]));
afterAll(() => registry[Symbol.asyncDispose]());

const settingsFor = (yarn?: string): Readonly<Record<string, string>> => installSettings(registry, root, yarn);
const create = (files: ProgramFiles): string => createOutsideFolder(files, projects);
const read = (...path: readonly string[]): string => readFileSync(join(...path), "utf8");
const manifestIn = (folder: string): Manifest =>
  JSON.parse(read(folder, "package.json").replace("\uFEFF", "")) as Manifest;
const namesIn = (section: object): string => Object.keys(section).join(" ").replaceAll("@pulsewire/", "");

/** Returns every path outside node_modules, with the contents of the files. */
function contentsOf(folder: string): unknown {
  return readdirSync(folder, { withFileTypes: true }).map((entry) => {
    if (entry.name === "node_modules") return entry.name;
    return [entry.name, entry.isDirectory() ? contentsOf(join(folder, entry.name)) : read(folder, entry.name)];
  });
}

/** Prints the edition of the protocol package that the client loads. */
const editionProgram = `
  const fromClient = require("node:module").createRequire(require.resolve("@pulsewire/client"));
  const manifest = fromClient.resolve("@pulsewire/protocol/package.json");
  console.log(require("node:fs").readFileSync(manifest.replace(/package.json$/, "dist/edition"), "utf8"));`;

const workspaces = '{ "private": true, "workspaces": ["apps/*"] }';

describe.each([
  { name: "npm", files: { "package.json": workspaces }, node: "node", ci: "npm ci" },
  {
    name: "pnpm",
    files: { "package.json": "{}", "pnpm-workspace.yaml": "packages: [apps/*]\n" },
    node: "node",
    ci: "pnpm install --frozen-lockfile",
  },
  { name: "yarn", files: { "package.json": workspaces, "yarn.lock": "" }, node: "node", ci: "yarn --frozen-lockfile" },
  {
    name: "yarn-berry",
    files: { "package.json": workspaces, "yarn.lock": "" },
    node: "yarn node",
    ci: "yarn --immutable",
  },
])("with $name", ({ name, files, node, ci }) => {
  it("adds to a workspace, upgrades all of it, and installs from a copy", async () => {
    const settings = settingsFor(name.startsWith("yarn") ? name : undefined);
    const project = create({
      ...files,
      "apps/api/package.json": '{ "name": "api", "version": "1.0.0" }',
      "apps/api/edition.cjs": editionProgram,
      "apps/api/main.mjs": roundTripFiles["main.mjs"],
      "apps/api/main.cjs": roundTripFiles["main.cjs"],
      "apps/job/package.json": '{ "name": "job", "version": "1.0.0" }',
      "apps/job/src/index.js": "",
    });
    const api = join(project, "apps", "api");
    const earlierRequests = registry.requestCount();
    await shell(`${add} client websocket --dev broker`, api, settings);
    expect(registry.requestCount()).toBeGreaterThan(earlierRequests);
    expect(await shell(`${node} edition.cjs`, api, settings)).toBe("first\n");
    await shell(`${addNewer} @pulsewire/admin`, join(project, "apps", "job", "src"), settings);
    expect(await shell(`${node} edition.cjs`, api, settings)).toBe("second\n");
    expect(namesIn(manifestIn(api).dependencies)).toBe("client protocol websocket");
    expect(namesIn(manifestIn(api).devDependencies)).toBe("admin broker gateway");
    expect(
      readdirSync(join(project, "vendor", "pulsewire")).filter((file) => file.startsWith("protocol")),
    ).toHaveLength(1);

    const copy = create({});
    cpSync(project, copy, {
      recursive: true,
      filter: (path) => !/^(node_modules|\.pnp\..*|\.yarn)$/u.test(basename(path)),
    });
    rmSync(project, { recursive: true });
    await shell(ci, copy, settings);
    expect(await shell(`${node} edition.cjs`, join(copy, "apps", "api"), settings)).toBe("second\n");
    for (const program of Object.keys(roundTripFiles))
      expect(await shell(`${node} ${program}`, join(copy, "apps", "api"), settings)).toContain(roundTripOutput);
  });
});

it("starts a project in an empty directory, and moves a dev dependency that is added again", async () => {
  const project = join(create({ "package.json": "{}" }), "new");
  mkdirSync(project);
  await shell(`${add} broker -D --package-manager pnpm`, project, settingsFor());
  expect(manifestIn(project)).toMatchObject({ private: true, type: "module" });
  expect(manifestIn(project).dependencies).toBeUndefined();
  await shell(`${add} client`, project, { ...settingsFor(), NODE_ENV: "production" });
  expect(namesIn(manifestIn(project).dependencies)).toBe("client protocol");
  expect(namesIn(manifestIn(project).devDependencies)).toBe("admin broker gateway");
  expect(existsSync(join(project, "package-lock.json"))).toBe(false);
  expect(await shell("node_modules/.bin/pulsewire-broker --version", project)).toMatch(/^\d+\.\d+/u);
});

it("keeps the format and the overrides of package.json, and warns if git ignores the tarballs", async () => {
  const format = (data: object): string => `\uFEFF${JSON.stringify(data, undefined, "\t").replaceAll("\n", "\r\n")}`;
  const original = { name: "shop", overrides: { long: "5.3.2" }, license: "MIT" };
  const project = create({ "package.json": format(original), ".gitignore": "*.tgz\n" });
  expect(await shell(`git init --quiet && ${add} protocol`, project, settingsFor())).not.toContain("git ignores");
  const expected = format({ ...original, dependencies: manifestIn(project).dependencies });
  expect(read(project, "package.json")).toBe(expected);
  writeFileSync(join(project, ".gitignore"), "/vendor\n");
  expect(await shell(add, project, settingsFor())).toContain("git ignores vendor/pulsewire");
  expect(read(project, "package.json")).toBe(expected);
});

it("keeps git from converting line endings in the tarballs", async () => {
  const project = create({ "package.json": "{}", ".gitattributes": "* text eol=lf\n" });
  await shell(`git init --quiet && ${add} protocol && git add vendor`, project, settingsFor());
  const tarball = "vendor/pulsewire/protocol-*.tgz";
  expect(await shell(`git hash-object ${tarball}`, project)).toBe(
    await shell(`git hash-object --no-filters ${tarball}`, project),
  );
});

describe("below a pnpm workspace that does not list the folder", () => {
  const files = { "package.json": "{}", "pnpm-workspace.yaml": "packages: [apps/*]\n" };

  it("asks for a package.json in an empty folder", async () => {
    const project = create(files);
    mkdirSync(join(project, "shop"));
    const before = contentsOf(project);
    const result = await new ShellCommand(`${add} protocol`, join(project, "shop"), settingsFor()).result;
    expect(result).toEqual({ code: 1, output: expect.stringContaining("is inside the workspace") });
    expect(contentsOf(project)).toEqual(before);
  });

  it("installs there, and leaves the workspace alone", async () => {
    const project = create({ ...files, "shop/package.json": "{}" });
    await shell(`${add} protocol`, join(project, "shop"), settingsFor());
    expect(readdirSync(join(project, "shop", "node_modules", "@pulsewire"))).toEqual(["protocol"]);
    expect(readdirSync(project)).toEqual(["package.json", "pnpm-workspace.yaml", "shop"]);
  });
});

it("does not take a parent folder's packages as proof of the install", async () => {
  const project = create({
    "node_modules/@pulsewire/protocol/package.json": "{}",
    "shop/package.json": "{}",
    "shop/.npmrc": "dry-run=true\n",
  });
  const result = await new ShellCommand(`${add} protocol`, join(project, "shop"), settingsFor()).result;
  expect(result).toEqual({ code: 1, output: expect.stringContaining("npm did not install the packages") });
});

it.each(["package.json", "pnpm-workspace.yaml"])("refuses a %s that is not UTF-8, and leaves it", async (name) => {
  const project = create({ "package.json": "{}" });
  const original = Buffer.from('{ "description": "café" }', "latin1");
  writeFileSync(join(project, name), original);
  const result = await new ShellCommand(`${add} protocol`, project, settingsFor()).result;
  expect(result).toEqual({ code: 1, output: expect.stringContaining(`${name} is not UTF-8`) });
  expect(readFileSync(join(project, name))).toEqual(original);
});

it.each(["npm", "pnpm", "yarn"])("replaces pulsar-client with %s, also after an upgrade", async (name) => {
  const project = create({ "package.json": '{ "dependencies": { "pulsar-client": "^1.18.0" } }' });
  const settings = settingsFor();
  await shell(`${add} --replace-pulsar-client --package-manager ${name}`, project, settings);
  await shell(`${addNewer} compat`, project, settings);
  expect(namesIn(manifestIn(project).dependencies)).toBe("client protocol pulsar-client pulsar-client");
  const program = '["pulsar-client", "@pulsewire/pulsar-client"].map((name) => typeof require(name).Client).join()';
  expect(await shell(`node --print '${program}'`, project)).toBe("function,function\n");
});

it.each(["11", "12"])("adds the peers that match a NestJS %s project", async (major) => {
  const dependencies = { "@nestjs/common": `^${major}.0.0`, "@nestjs/core": `^${major}.0.0` };
  const project = create({ "package.json": JSON.stringify({ dependencies }) });
  await shell(`${add} nestjs`, project, settingsFor());
  expect(read(project, "node_modules", "@nestjs", "microservices", "package.json")).toContain(`"version": "${major}.`);
  expect(readdirSync(join(project, "node_modules", "@pulsewire"))).toEqual(["client", "nestjs", "protocol"]);
  await shell(`node --input-type=module --eval 'import "@pulsewire/nestjs"'`, project);
});

describe("with a NestJS core that is not the newest", () => {
  const VERSION = "11.2.1";
  const RANGE = `>=11.0.0 <=${VERSION}`;
  const manifest = (spec: string): string =>
    JSON.stringify({
      name: "api",
      version: "1.0.0",
      dependencies: { "@nestjs/common": spec, "@nestjs/core": spec, "reflect-metadata": "^0.2.0", rxjs: "^7.2.0" },
    });
  const imports = `--input-type=module --eval 'import "@pulsewire/nestjs"; import "@nestjs/microservices"'`;

  it.each([
    ["npm", "installed", "npm", "npm ci"],
    ["npm", "only locked", "npm", "npm ci"],
    ["pnpm", "only locked", "pnpm --no-frozen-lockfile", "pnpm install --frozen-lockfile"],
    ["yarn", "only locked", "yarn", "yarn --frozen-lockfile"],
    ["yarn-berry", "installed", "YARN_ENABLE_IMMUTABLE_INSTALLS=false yarn", "yarn --immutable"],
  ])("matches it in a workspace of %s, when a range is %s", async (name, state, command, ci) => {
    const settings = settingsFor(name.startsWith("yarn") ? name : undefined);
    const project = create({
      "package.json": workspaces,
      ...(name === "pnpm" && { "pnpm-workspace.yaml": "packages: [apps/*]\n" }),
      "apps/api/package.json": manifest(VERSION),
    });
    const api = join(project, "apps", "api");
    await shell(`${command} install`, project, settings);
    // Imitates a lockfile from the time when this version was the newest in the range.
    writeFileSync(join(api, "package.json"), manifest("^11.0.1"));
    if (name.startsWith("yarn")) {
      const entry = /(@nestjs\/co(?:re|mmon)(?:@|@npm:|": "npm:))11\.2\.1(?=":|"\n {4}["r])/gu;
      writeFileSync(join(project, "yarn.lock"), read(project, "yarn.lock").replace(entry, "$1^11.0.1"));
    }
    if (state === "only locked")
      for (const folder of [project, api]) rmSync(join(folder, "node_modules"), { recursive: true, force: true });
    await shell(`${add} nestjs`, api, settings);
    expect(manifestIn(api).dependencies).toMatchObject({ "@nestjs/core": "^11.0.1", "@nestjs/microservices": RANGE });
    await shell(ci, project, settings);
    await shell(`${name === "yarn-berry" ? "yarn node" : "node"} ${imports}`, api, settings);
  });

  it("matches an exact version in a project that was never installed", async () => {
    const project = create({ "package.json": manifest(VERSION) });
    await shell(`${add} nestjs && node ${imports}`, project, settingsFor());
    expect(manifestIn(project).dependencies["@nestjs/microservices"]).toBe(RANGE);
  });
});

describe("with an unsupported peer", () => {
  const nest = (spec: string) => ({ "@nestjs/common": spec, "@nestjs/core": spec });

  it.each([
    ["nestjs", nest("^10.0.0"), "@nestjs/core ^11.2.0 || ^12.0.0, but the project has ^10.0.0"],
    ["express", { express: "~4.17.1" }, "express ^4.18.0 || ^5.0.0, but the project has ~4.17.1"],
    ["client", { avsc: "5.7.7" }, "avsc ^5.7.9, but the project has 5.7.7"],
  ])("names the supported versions when npm refuses %s", async (name, dependencies, message) => {
    const project = create({ "package.json": JSON.stringify({ dependencies }) });
    const before = contentsOf(project);
    const result = await new ShellCommand(`${add} ${name}`, project, settingsFor()).result;
    expect(result).toEqual({ code: 1, output: expect.stringContaining(`@pulsewire/${name} supports ${message}.`) });
    expect(contentsOf(project)).toEqual(before);
  });

  it.each(["pnpm", "yarn"])("only warns when %s installs it", async (name) => {
    const dependencies = { avsc: "<5.7.8", "@opentelemetry/api": "^1.0.0" };
    const project = create({ "package.json": JSON.stringify({ dependencies }) });
    const output = await shell(`${add} client --package-manager ${name}`, project, settingsFor());
    expect(output.match(/^Warning: @.*/gmu)).toEqual([
      "Warning: @pulsewire/client supports avsc ^5.7.9, but the project has 5.7.7.",
    ]);
  });
});

it("does not let pnpm 10 fetch an optional peer that only another member has", async () => {
  // As a dependency of this package, its command would hide the repository's pnpm.
  const tools = createOutsideFolder({ "package.json": "{}" }, root);
  await shell("npm install pnpm@10.34.10", tools, registry.settings);
  const settings = {
    ...registry.settings,
    PATH: `${join(tools, "node_modules", ".bin")}${delimiter}${process.env["PATH"]}`,
  };
  const project = create({
    "package.json": "{}",
    "pnpm-workspace.yaml": "packages: [apps/*]\n",
    "apps/api/package.json": '{ "name": "api" }',
    "apps/tests/package.json": '{ "name": "tests" }',
  });
  const tests = join(project, "apps", "tests");
  await shell(`${add} nestjs --dev broker`, tests, settings);
  await shell(`${add} nestjs`, join(project, "apps", "api"), settings);
  await shell(`node --input-type=module --eval 'import "@pulsewire/nestjs/testing"'`, tests);
});

it("accepts every `add` command in the docs", async () => {
  const pages = runOrThrow("git", ["ls-files", "README.md", "docs/*.md", "packages/*/README.md"], repository);
  const text = pages
    .trim()
    .split("\n")
    .map((page) => read(repository, page))
    .join("\n");
  const commands = new Set(text.match(/(?<=^npx -y git\+\S+ add)[^#\n]*|(?<=`add )[^`\n]+(?=`)/gmu));
  expect(commands.size).toBeGreaterThan(2);
  expect(text).not.toMatch(/^npx git|(from |require\()"pulsewire[/"]/mu);
  // The arguments are checked before the help is printed.
  for (const args of commands) expect(await shell(`${add} ${args} --help`, projects)).toContain("Usage:");
});

describe("after a failure", () => {
  const failing = { scripts: { postinstall: "test ! -e fail" } };

  it("leaves a new project as it was", async () => {
    const project = create({ "package.json": JSON.stringify(failing), fail: "" });
    const before = contentsOf(project);
    const { code, output } = await new ShellCommand(`${add} protocol`, project, settingsFor()).result;
    expect([code, output]).toEqual([1, expect.stringContaining("npm install failed")]);
    expect(contentsOf(project)).toEqual(before);
  });

  it("keeps the installed packages", async () => {
    const project = create({ "package.json": JSON.stringify(failing) });
    await shell(`${add} protocol && touch fail`, project, settingsFor());
    const before = contentsOf(project);
    expect((await new ShellCommand(`${addNewer} client`, project, settingsFor()).result).code).toBe(1);
    expect(contentsOf(project)).toEqual(before);
    expect(readdirSync(join(project, "node_modules", "@pulsewire"))).toEqual(["protocol"]);
    expect(read(project, "node_modules", "@pulsewire", "protocol", "dist", "edition")).toBe("first");
  });

  it("leaves the project as it was on Ctrl-C", async () => {
    const scripts = { postinstall: "echo is-$((1 + 1)) && sleep 100" };
    const project = create({ "package.json": JSON.stringify({ scripts }) });
    const before = contentsOf(project);
    using command = new ShellCommand(`exec ${add} protocol`, project, settingsFor());
    await command.waitFor("is-2");
    command.interrupt();
    expect((await command.result).code).toBe(130);
    expect(contentsOf(project)).toEqual(before);
  });
});

it.each<[string, string, ProgramFiles]>([
  ['unknown package "clients"', "clients", {}],
  ["name at least one package", "", {}],
  ["Unknown option '--global'", "client --global", {}],
  ["--package-manager must be npm, pnpm or yarn", "client --package-manager bun", {}],
  ["the project uses npm and yarn", "client", { "package-lock.json": "{}", "yarn.lock": "" }],
  ["package.json is invalid", "client", { "package.json": "{,}" }],
  [
    "package.json overrides @pulsewire/protocol",
    "client",
    { "package.json": '{ "resolutions": { "**/@pulsewire/protocol": "file:old.tgz" } }' },
  ],
  [
    "pnpm-workspace.yaml overrides @pulsewire/client",
    "client",
    { "pnpm-workspace.yaml": "overrides:\r\n  long: 5.3.2\r\n  '@pulsewire/client': file:old.tgz\r\n" },
  ],
  [
    "package.json overrides pulsar-client",
    "--replace-pulsar-client",
    { "package.json": '{ "overrides": { "pulsar-client": "1.14.0" } }' },
  ],
  [
    "package.json overrides pulsar-client",
    "--replace-pulsar-client",
    { "package.json": '{ "overrides": { "pulsar-client": { ".": "1.14.0" } } }' },
  ],
  [
    "package.json overrides pulsar-client",
    "--replace-pulsar-client",
    { "package.json": '{ "resolutions": { "**/pulsar-client": "1.14.0" } }', "yarn.lock": "" },
  ],
  [
    "pnpm-workspace.yaml overrides pulsar-client",
    "--replace-pulsar-client",
    { "pnpm-workspace.yaml": "overrides: {pulsar-client: 1.14.0}\n" },
  ],
])("changes nothing and reports: %s", async (message, args, files) => {
  const project = create(files);
  const before = contentsOf(project);
  const result = await new ShellCommand(`${add} ${args}`, project, settingsFor()).result;
  expect(result).toEqual({ code: 1, output: expect.stringContaining(message) });
  expect(contentsOf(project)).toEqual(before);
});
