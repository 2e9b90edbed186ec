import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { useEmptyFolder } from "../src/combined-package.ts";
import { installSettings } from "../src/install-settings.ts";
import { createInstaller } from "../src/installer.ts";
import { createOutsideFolder, type ProgramFiles } from "../src/outside-folder.ts";
import { type WatchedRegistry, watchRegistry } from "../src/registry.ts";
import { runOrThrow } from "../src/run-program.ts";
import { shell } from "../src/shell.ts";

const root = useEmptyFolder();
let registry: WatchedRegistry;
let add = "";
let addNewer = "";

beforeAll(async () => {
  registry = await watchRegistry(/pulsewire/u);
  add = createInstaller(join(root, "first"), "first");
  addNewer = createInstaller(join(root, "second"), "second");
});
afterAll(() => registry[Symbol.asyncDispose]());

/** The official client's install script downloads a native library. */
function settingsFor(name: string): Readonly<Record<string, string>> {
  const yarn = name === "yarn-berry" ? { YARN_ENABLE_SCRIPTS: "false" } : { YARN_IGNORE_SCRIPTS: "true" };
  const settings = installSettings(registry, root, name === "yarn-berry" ? name : undefined);
  return { ...settings, ...yarn, npm_config_ignore_scripts: "true", pnpm_config_ignore_scripts: "true" };
}

const json = (name: string, fields: object): string => JSON.stringify({ name, version: "1.0.0", ...fields });
const official = (spec = "^1.8.0") => ({ "pulsar-client": spec });

/** Creates a project, with a tarball for each library. */
function create(files: ProgramFiles, libraries: Readonly<Record<string, ProgramFiles>> = {}): string {
  const project = createOutsideFolder(files, root);
  for (const [name, contents] of Object.entries(libraries)) {
    const entries = Object.entries({ "index.js": "", ...contents }).map(([file, text]) => [`package/${file}`, text]);
    const folder = createOutsideFolder(Object.fromEntries(entries), root);
    runOrThrow("tar", ["-czf", join(project, `${name}.tgz`), "package"], folder);
  }
  return project;
}

/** Loads each library in the arguments, and prints the edition of the drop-in that it gets. */
const editions = `
  for (const name of process.argv.slice(2)) {
    require(name);
    const load = require("node:module").createRequire(require.resolve(name));
    load("pulsar-client").Client.name;
    console.log(require("node:fs").readFileSync(load.resolve("pulsar-client/package.json").replace(/package.json$/, "dist/edition"), "utf8"));
  }`;

const nestPulsar = {
  "nest-pulsar": "1.0.0",
  "@nestjs/common": "9.4.3",
  "@nestjs/core": "9.4.3",
  "reflect-metadata": "0.1.14",
  rxjs: "^7.2.0",
};

it.each([
  ["npm", "npm install", "npm ci"],
  ["pnpm", "pnpm install", "pnpm install --frozen-lockfile"],
  ["yarn", "yarn", "yarn --frozen-lockfile"],
  ["yarn-berry", "yarn --no-immutable", "yarn --immutable"],
])("replaces it in members and libraries with %s, also after an upgrade", async (name, install, ci) => {
  const settings = settingsFor(name);
  const earlierRequests = registry.requestsForUs.length;
  const example = json("example", { dependencies: official() });
  const project = create(
    {
      "package.json": '{ "private": true, "workspaces": ["apps/*"] }',
      ...(name === "pnpm" && { "pnpm-workspace.yaml": "packages: [apps/*]\n" }),
      "apps/api/package.json": json("api", { dependencies: { ...nestPulsar, ...official() } }),
      "apps/api/editions.cjs": editions,
      "apps/job/package.json": json("job", { devDependencies: official("1.14.0") }),
      "apps/job/editions.cjs": editions,
      "apps/web/package.json": json("web", {
        dependencies: { pinned: "file:../../pinned.tgz", optional: "file:../../optional.tgz" },
      }),
      "apps/web/editions.cjs": editions,
      "example/package.json": example,
    },
    {
      pinned: { "package.json": json("pinned", { dependencies: official("1.14.0") }) },
      optional: { "package.json": json("optional", { optionalDependencies: official() }) },
    },
  );
  const app = (folder: string): string => join(project, "apps", folder);
  const expectEverywhere = async (edition: string): Promise<void> => {
    const node = name === "yarn-berry" ? "yarn node" : "node";
    for (const [folder, ...names] of [
      ["api", "nest-pulsar"],
      ["job", "pulsar-client"],
      ["web", "pinned", "optional"],
    ] as const) {
      const output = await shell(`${node} editions.cjs ${names.join(" ")}`, app(folder), settings);
      expect(output).toBe(`${edition}\n`.repeat(names.length));
    }
  };
  await shell(install, project, settings);
  expect(await shell(`${add} --replace-pulsar-client`, app("api"), settings)).not.toContain("still loads");
  await expectEverywhere("first");
  expect(JSON.parse(readFileSync(join(app("job"), "package.json"), "utf8"))).not.toHaveProperty("dependencies");
  expect(readFileSync(join(project, "example", "package.json"), "utf8")).toBe(example);
  await shell(ci, project, settings);
  await shell(addNewer, app("api"), settings);
  await shell(`${addNewer} --replace-pulsar-client`, project, settings);
  await shell(`rm -rf node_modules apps/*/node_modules .pnp.* && ${ci}`, project, settings);
  await expectEverywhere("second");
  expect(registry.requestsForUs.slice(earlierRequests)).toEqual([]);
});

it("replaces a library's own copy with npm, in a project without a lockfile", async () => {
  const settings = settingsFor("npm");
  const project = create(
    {
      "package.json": json("app", { dependencies: { ...nestPulsar, ...official(), pinned: "file:pinned.tgz" } }),
      "editions.cjs": editions,
    },
    { pinned: { "package.json": json("pinned", { dependencies: official("1.14.0") }) } },
  );
  await shell(`npm install --no-package-lock && ${add} --replace-pulsar-client && npm ci`, project, settings);
  expect(await shell("node editions.cjs nest-pulsar pinned", project)).toBe("first\nfirst\n");
});

it("keeps npm's overrides of the official client's own dependencies", async () => {
  const project = create(
    {
      "package.json": json("app", {
        dependencies: { ...official(), pinned: "file:pinned.tgz" },
        overrides: { "pulsar-client": { tar: "^7" } },
      }),
      "editions.cjs": editions,
    },
    { pinned: { "package.json": json("pinned", { dependencies: official("1.14.0") }) } },
  );
  await shell(`npm install && ${add} --replace-pulsar-client && npm ci`, project, settingsFor("npm"));
  expect(await shell("node editions.cjs pinned", project)).toBe("first\n");
  const { overrides } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
  expect(overrides).toEqual({ "pulsar-client": { ".": "$pulsar-client", tar: "^7" } });
});

it.each([
  ["the newest pnpm", "overrides", "# Pins\r\noverrides: # ours\r\n    ms: 2.1.1\r\n\r\nsaveExact: true"],
  ["the newest pnpm", "overrides on one line", "overrides: { ms: 2.1.1 }\n"],
  ["pnpm@10.34.10", "overrides", "overrides:\n  ms: 2.1.1\n"],
  ["pnpm@10.34.10", "no file", undefined],
])("keeps the other overrides of %s, with %s for its workspace", async (pnpm, _, yaml) => {
  const settings = { ...settingsFor("pnpm") };
  if (pnpm.includes("@")) {
    const tools = createOutsideFolder({ "package.json": "{}" }, root);
    await shell(`npm install ${pnpm}`, tools, registry.settings);
    settings["PATH"] = `${join(tools, "node_modules", ".bin")}${delimiter}${settings["PATH"]}`;
  }
  const dependencies = { library: "file:library.tgz", ms: "^2.1.1" };
  const project = create(
    {
      "package.json": json("app", {
        dependencies,
        ...(yaml === undefined && { pnpm: { overrides: { ms: "2.1.1" } } }),
      }),
      ...(yaml !== undefined && { "pnpm-workspace.yaml": yaml }),
      "editions.cjs": editions,
    },
    { library: { "package.json": json("library", { dependencies: official() }) } },
  );
  await shell(
    `${add} --replace-pulsar-client --package-manager pnpm && pnpm install --frozen-lockfile`,
    project,
    settings,
  );
  expect(await shell(`node editions.cjs library && node -p 'require("ms/package.json").version'`, project)).toBe(
    "first\n2.1.1\n",
  );
  if (yaml === undefined) return;
  const entry = /(\r?\n *| )pulsar-client: "[^"]*",?/u;
  expect(readFileSync(join(project, "pnpm-workspace.yaml"), "utf8").replace(entry, "")).toBe(yaml);
});

it("names a library that bundles the official client", async () => {
  const bundler = {
    "package.json": json("bundler", { dependencies: official(), bundleDependencies: ["pulsar-client"] }),
    "node_modules/pulsar-client/package.json": json("pulsar-client", { version: "1.14.0" }),
  };
  const project = create(
    { "package.json": json("app", { dependencies: { bundler: "file:bundler.tgz" } }) },
    { bundler },
  );
  expect(await shell(`${add} --replace-pulsar-client && npm ci`, project, settingsFor("npm"))).toContain(
    'Warning: bundler still loads the official client as "pulsar-client", from node_modules/bundler/node_modules/pulsar-client.',
  );
});

it.each(["pnpm", "yarn-berry"])("names an alias of the official client with %s", async (name) => {
  const project = create({
    "package.json": json("app", { dependencies: { native: "npm:pulsar-client@1.14.0" } }),
    [name === "pnpm" ? "pnpm-workspace.yaml" : "yarn.lock"]: "",
  });
  const output = await shell(`${add} --replace-pulsar-client`, project, settingsFor(name));
  expect(output.match(/^Warning: .*?,/gmu)).toEqual([
    'Warning: package.json still loads the official client as "native",',
  ]);
});
