import { existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { expect, it, onTestFinished } from "vitest";
import { bundleForBrowsers } from "../src/bundle.ts";
import { useEmptyFolder } from "../src/combined-package.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { npm } from "../src/package-managers.ts";
import { watchRegistry } from "../src/registry.ts";
import { repository, snapshotWorkingTree } from "../src/repository.ts";
import { freePort, ShellCommand, shell } from "../src/shell.ts";
import { modules } from "../src/typed-programs.ts";

const root = useEmptyFolder();

/** Shares the user's downloads, but keeps the build that npx installs out of their cache. */
function createCache(): string {
  const downloads = join(npm(["config", "get", "cache", "--loglevel=error"], root).trim(), "_cacache");
  const cache = createOutsideFolder({}, root);
  symlinkSync(downloads, join(cache, "_cacache"), "junction");
  return cache;
}

/** Matches a whole line of output, with any duration, message id and name for status 422. */
function patternOf(line: string): RegExp {
  const parts = line.split(/[\d.]+(?= ?ms)|(?<="messageId":")[^"]+|(?<=Unprocessable )\w+/u);
  return new RegExp(`^${parts.map((part) => part.replace(/[$()*+.?[\\\]^{|}]/gu, "\\$&")).join('[^ "]+')}$`, "mu");
}

it("works as printed, from an empty folder", { timeout: 600_000 }, async () => {
  await using registry = await watchRegistry();
  const [apiPort, brokerPort] = await Promise.all([freePort(), freePort()]);
  // The ports differ from the page, since other programs may use the default ports.
  const page = readFileSync(join(repository, "docs", "tutorial.md"), "utf8")
    .replaceAll("git+file:///path/to/pulsewire", snapshotWorkingTree(join(root, "repository")))
    .replaceAll("3000", String(apiPort))
    // Without a terminal, curl adds a progress meter and Node before 23 reports tests as TAP.
    .replaceAll(/^curl /gmu, "$&--silent ")
    .replace("node --test", "$& --test-reporter=spec")
    .replaceAll(/^node /gmu, Reflect.get(process.features, "typescript") ? "$&" : "npx -y tsx ")
    .replace(/^npx pulsewire broker$/mu, `$& --port ${brokerPort} --web-service-port 0`);
  const settings = {
    ...registry.settings,
    PULSAR_SERVICE_URL: `pulsar://127.0.0.1:${brokerPort}`,
    npm_config_allow_git: "root",
    npm_config_cache: createCache(),
  };

  let cwd = createOutsideFolder({}, root);
  const terminals: ShellCommand[] = [];
  onTestFinished(() => {
    for (const terminal of terminals) terminal[Symbol.dispose]();
  });
  /** The output of the last commands in the first terminal. */
  let output = "";
  const files: string[] = [];
  for (const [, prose = "", language, text = ""] of page.matchAll(/(.*?)^```(\w+)\n(.*?)^```$/gmsu)) {
    if (language === "ts") {
      const file = /^\/\/ (\S+)\n/u.exec(text)?.[1] ?? expect.unreachable(`no file name in:\n${text}`);
      writeFileSync(join(cwd, file), text);
      files.push(file);
    } else if (language === "text") {
      for (const line of text.trimEnd().split("\n").map(patternOf))
        if (!line.test(output)) await (terminals.at(-1) ?? expect.unreachable(output)).waitFor(line);
    } else if (prose.includes("In a new terminal")) {
      terminals.push(new ShellCommand(text, cwd, settings));
    } else {
      output = await shell(`set -e\n${text}pwd > "${join(root, "cwd")}"`, cwd, settings);
      cwd = readFileSync(join(root, "cwd"), "utf8").trimEnd();
    }
  }
  expect(files).toEqual(expect.arrayContaining(["topics.ts", "api.ts", "worker.ts", "billing.test.ts"]));
  expect(output).toContain("pass 1");

  expect(existsSync(join(cwd, "node_modules/@pulsewire/client/dist/esm/index.js.map"))).toBe(true);

  const startApi = /^.* api\.ts(?=\n```)/mu.exec(page)?.[0] ?? expect.unreachable("no command for api.ts");
  await expect(shell(startApi, cwd, settings), "a second API").rejects.toThrow("EADDRINUSE");

  // A page can import the definition: its bundle runs without Node's modules and globals.
  writeFileSync(join(cwd, "main.js"), 'import { orders } from "./topics.ts"; globalThis.order = orders.parse(data);');
  const globals = { TextEncoder, TextDecoder, data: '{"id":"A-1","cents":995}' };
  runInNewContext(await bundleForBrowsers(cwd), globals);
  expect(globals).toMatchObject({ order: { id: "A-1", cents: 995 } });

  // Node does not check types.
  const flags = "--noEmit --allowImportingTsExtensions --strict --module nodenext --types node --skipLibCheck";
  await shell(`node "${join(modules, "typescript", "bin", "tsc")}" ${flags} ${files.join(" ")}`, cwd);

  for (const terminal of terminals.toReversed()) {
    terminal.interrupt();
    expect((await terminal.result).output).not.toMatch(/error|A-2/iu);
  }
  expect(registry.requestsForUs).toEqual([]);
});
