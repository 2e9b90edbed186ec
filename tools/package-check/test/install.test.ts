import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, inject, it } from "vitest";

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly license?: string;
}

interface InstalledFiles {
  readonly manifests: readonly Manifest[];
  readonly files: readonly string[];
}

/** Lists all installed files and packages, including nested ones. */
function installed(): InstalledFiles {
  const root = join(inject("outside"), "node_modules");
  const files = readdirSync(root, { recursive: true, encoding: "utf8" });
  const isManifest = (file: string): boolean =>
    /(^|node_modules\/)(@[^/]+\/)?[^/]+\/package\.json$/u.test(file.replaceAll("\\", "/"));
  const manifests = files
    .filter(isManifest)
    .map((file) => JSON.parse(readFileSync(join(root, file), "utf8")) as Manifest)
    .filter((manifest) => manifest.name !== undefined && manifest.version !== undefined);
  return { manifests, files };
}

const { manifests, files } = installed();

it("installs the packages and their dependencies", () => {
  const names = manifests.map(({ name }) => name);
  const ours = ["@pulsewire/broker", "@pulsewire/client", "@pulsewire/protocol"];
  expect(names).toEqual(expect.arrayContaining([...ours, "protobufjs"]));
});

it("has no install scripts in the dependency tree", () => {
  const hooks = ["preinstall", "install", "postinstall"];
  const withHooks = manifests.filter(({ scripts }) => hooks.some((hook) => scripts?.[hook] !== undefined));
  expect(withHooks.map(({ name }) => name)).toEqual([]);
});

it("has no native addons in the dependency tree", () => {
  expect(files.filter((file) => /(\.node|binding\.gyp)$/u.test(file))).toEqual([]);
});

it.each([
  ["protocol", []],
  ["client", []],
  ["admin", []],
  ["broker", ["bin"]],
  ["gateway", ["bin"]],
  ["cli", ["bin"]],
  ["websocket", []],
  ["nestjs", []],
  ["express", []],
  ["pulsar-client", ["index.cjs", "index.d.cts"]],
])("packs %s with its licence and README, and without sources, tests or build caches", (name, more) => {
  const packed = readdirSync(join(inject("outside"), "node_modules", "@pulsewire", name), { encoding: "utf8" });
  expect(packed.sort()).toEqual(["LICENSE", "README.md", ...more, "dist", "package.json"].sort());
});

it.each(["esm", "cjs"])("packs the licences of the code that the protocol embeds, as %s", (format) => {
  const dist = join(inject("outside"), "node_modules", "@pulsewire", "protocol", "dist", format);
  expect(readFileSync(join(dist, "index.js"), "utf8")).toMatch(/parts of protobuf\.js\.[^*]*Redistribution and use/u);
  const zstd = readFileSync(join(dist, "chunks", "zstd-wasm.js"), "utf8");
  expect(zstd).toMatch(/Contains Zstandard[^*]*MIT License[^*]*BSD License/u);
});

it("packs no declaration maps, which an editor cannot follow without the sources", () => {
  expect(files.filter((file) => file.startsWith("@pulsewire") && /\.d\.[cm]?ts\.map$/u.test(file))).toEqual([]);
});
