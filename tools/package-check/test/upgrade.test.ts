// Upgrades projects that the `add` command of the last release has set up.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { buildRelease } from "@pulsewire/conformance/build-release";
import { LAST_RELEASE } from "@pulsewire/conformance/last-release";
import { afterAll, beforeAll, expect, it } from "vitest";
import { useEmptyFolder } from "../src/combined-package.ts";
import { installSettings } from "../src/install-settings.ts";
import { createInstaller } from "../src/installer.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { type WatchedRegistry, watchRegistry } from "../src/registry.ts";
import { repository } from "../src/repository.ts";
import { roundTripFiles, roundTripOutput } from "../src/round-trip.ts";
import { runOrThrow } from "../src/run-program.ts";
import { shell } from "../src/shell.ts";

const PACKAGES = "protocol client admin gateway broker cli websocket express nestjs compat".split(" ");

const root = useEmptyFolder();
const readJson = (...path: readonly string[]) => JSON.parse(readFileSync(join(...path), "utf8"));
const { version } = readJson(repository, "package.json");
const commit = runOrThrow("git", ["rev-parse", "HEAD"], repository).trim();
const current = `Pulsewire ${version} (commit ${commit.slice(0, 8)})`;
let registry: WatchedRegistry;
let add = "";
let addOlder = "";

beforeAll(async () => {
  registry = await watchRegistry();
  add = createInstaller(join(root, "installer"), "current");
  const older = buildRelease(LAST_RELEASE.commit, PACKAGES);
  const program = `
    import { buildTarballs } from "./scripts/build/tarballs.mjs";
    buildTarballs("dist/tarballs", ({ folder }) => folder);`;
  runOrThrow(process.execPath, ["--input-type=module", "--eval", program], older);
  addOlder = `node "${join(older, "scripts/add/pulsewire.mjs")}" add`;
});
afterAll(() => registry[Symbol.asyncDispose]());

const statsProgram = `
  import { EmbeddedBroker } from "@pulsewire/broker";
  import { PulsarClient } from "@pulsewire/client";
  const broker = await EmbeddedBroker.start();
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  await client.createProducer({ topic: "t" });
  const stats = await fetch(broker.webServiceUrl + "/admin/v2/persistent/public/default/t/stats");
  console.log((await stats.json()).publishers[0].clientVersion);
  await client.close();
  await broker.close();`;

it.each([
  { name: "npm", ci: "npm ci" },
  { name: "pnpm", ci: "pnpm install --frozen-lockfile" },
  { name: "yarn", ci: "yarn --frozen-lockfile" },
])(`upgrades from ${LAST_RELEASE.version} with $name, and reports both versions`, async ({ name, ci }) => {
  const settings = installSettings(registry, root, name === "yarn" ? name : undefined);
  const project = createOutsideFolder({ ...roundTripFiles, "package.json": "{}", "stats.mjs": statsProgram }, root);
  const vendor = join(project, "vendor", "pulsewire");
  const run = (command: string): Promise<string> => shell(command, project, settings);
  const versions = (): Promise<string> => run("node_modules/.bin/pulsewire --version && node stats.mjs");

  await run(`${addOlder} client websocket express --replace-pulsar-client --dev cli broker --package-manager ${name}`);
  expect(await versions()).toBe(`${LAST_RELEASE.version}\nPulsewire-v${LAST_RELEASE.version}\n`);
  const olderFiles = readdirSync(vendor).filter((file) => file.startsWith("client-"));
  expect(olderFiles).toHaveLength(1);

  // Until the next release, both builds have one version.
  const previous = `${LAST_RELEASE.version} (commit ${LAST_RELEASE.commit}).`;
  const change =
    version === LAST_RELEASE.version ? `${current} replaces ${previous}` : `Upgraded to ${current} from ${previous}`;
  expect(await run(add)).toContain(`${change}\nBefore you deploy, read`);
  expect(await versions()).toBe(`${version}\nPulsewire-v${version}\n`);
  expect(readJson(vendor, "version.json")).toEqual({ version, commit });
  expect(readdirSync(vendor).filter((file) => olderFiles.includes(file))).toEqual([]);

  await run(`rm -r node_modules && ${ci}`);
  for (const program of Object.keys(roundTripFiles)) expect(await run(`node ${program}`)).toContain(roundTripOutput);
  expect(await run(add)).toContain(`The project has ${current}.`);

  // Rolls back.
  await run(addOlder);
  expect(await versions()).toBe(`${LAST_RELEASE.version}\nPulsewire-v${LAST_RELEASE.version}\n`);
  expect(await run(add)).toContain(change);
  expect(registry.requestsForUs).toEqual([]);
});
