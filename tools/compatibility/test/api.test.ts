// @module-tag quick
import { EmbeddedBroker } from "@pulsewire/broker";
import { expect, it } from "vitest";
import { listedFlags } from "../src/flags.ts";
import { runBin, runtimeExports } from "../src/packages.ts";
import { publicExports, type RuntimeApi, readRelease, releases } from "../src/releases.ts";

const allEntries = [...new Set(releases.flatMap((release) => Object.keys(publicExports(release))))];

it.each(["import", "require"] as const)("keeps every runtime export of every release for %s", (loader) => {
  const current = runtimeExports(allEntries, loader);
  for (const release of releases) {
    expect(missing(publicExports(release), current), release).toEqual([]);
  }
});

const apis = releases.map((release) => ({ release, ...readRelease<RuntimeApi>(release, "api.json") }));

// Its subcommands check their values before they see --help, so this compares the help texts.
it("keeps every flag of pulsewire", () => {
  const current = listedFlags("pulsewire");
  for (const { release, flags } of apis) {
    const released = Object.entries(flags).filter(([name]) => name.split(" ")[0] === "pulsewire");
    expect(missing(Object.fromEntries(released), current), release).toEqual([]);
  }
});

const commands = new Set(apis.flatMap(({ flags }) => Object.keys(flags).filter((name) => !/^pulsewire$| /.test(name))));

it.each([...commands])("keeps every flag of %s", (command) => {
  // The flags include --help, so the command parses them and exits.
  const args = [...new Set(apis.flatMap(({ flags }) => flags[command] ?? []))].flatMap((flag) => flag.split(" "));
  expect(runBin(command, args)).toContain(command);
  expect(() => runBin(command, [...args, "--unknown"])).toThrow(/unknown option/i);
});

it("keeps every HTTP route of the broker", async () => {
  await using broker = await EmbeddedBroker.start();
  const current: RuntimeApi["routes"] = {};
  for (const path of new Set(apis.flatMap(({ routes }) => Object.keys(routes)))) {
    const response = await fetch(broker.webServiceUrl + path, { method: "OPTIONS" });
    await response.text();
    current[path] = response.headers.get("allow")?.split(/, ?/) ?? [];
  }
  for (const { release, routes } of apis) expect(missing(routes, current), release).toEqual([]);
});

function missing(released: Record<string, string[]>, current: Record<string, string[]>): string[] {
  return Object.entries(released).flatMap(([key, names]) =>
    names.filter((name) => !current[key]?.includes(name)).map((name) => `${key}: ${name}`),
  );
}
