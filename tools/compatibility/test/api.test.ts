// @module-tag each-node
import { EmbeddedBroker } from "@pulsewire/broker";
import { describe, expect, it } from "vitest";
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

/** Shared by the releases, because listing starts a process for each subcommand. */
let currentFlags: RuntimeApi["flags"] | undefined;

describe.each(releases)("the API of release %s", (release) => {
  const api = readRelease<RuntimeApi>(release, "api.json");

  const commands = Object.entries(api.flags).filter(([command]) => !command.includes(" "));
  for (const [command, flags] of commands) {
    if (command === "pulsewire") {
      // Its subcommands check their values before they see --help, so this compares the help texts.
      it("keeps every flag of pulsewire", { tags: "slow" }, () => {
        const released = Object.entries(api.flags).filter(([name]) => name.split(" ")[0] === command);
        currentFlags ??= listedFlags(command);
        expect(missing(Object.fromEntries(released), currentFlags)).toEqual([]);
      });
      continue;
    }
    it(`keeps every flag of ${command}`, () => {
      // The flags include --help, so the command parses them and exits.
      const args = flags.flatMap((flag) => flag.split(" "));
      expect(runBin(command, args)).toContain(command);
      expect(() => runBin(command, [...args, "--unknown"])).toThrow(/unknown option/i);
    });
  }

  it("keeps every HTTP route of the broker", async () => {
    await using broker = await EmbeddedBroker.start();
    const routes: RuntimeApi["routes"] = {};
    for (const path of Object.keys(api.routes)) {
      const response = await fetch(broker.webServiceUrl + path, { method: "OPTIONS" });
      await response.text();
      routes[path] = response.headers.get("allow")?.split(/, ?/) ?? [];
    }
    expect(missing(api.routes, routes)).toEqual([]);
  });
});

function missing(released: Record<string, string[]>, current: Record<string, string[]>): string[] {
  return Object.entries(released).flatMap(([key, names]) =>
    names.filter((name) => !current[key]?.includes(name)).map((name) => `${key}: ${name}`),
  );
}
