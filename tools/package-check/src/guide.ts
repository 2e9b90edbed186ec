import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { createOutsideFolder } from "./outside-folder.ts";
import { npm } from "./package-managers.ts";
import { repository, snapshotWorkingTree } from "./repository.ts";
import { freePort, ShellCommand, shell } from "./shell.ts";
import { modules } from "./typed-programs.ts";

type Settings = Readonly<Record<string, string>>;

/** Hides the developer's own cluster from the command line. */
export const NO_OWN_CLUSTER: Settings = {
  PULSEWIRE_CONTEXT: "",
  PULSAR_TOKEN: "",
  PULSAR_CLIENT_CONF: "",
  PULSAR_HOME: "",
};

/** Shares the user's downloads, but keeps the build that npx installs out of their cache. */
function createCache(root: string): string {
  const downloads = join(npm(["config", "get", "cache", "--loglevel=error"], root).trim(), "_cacache");
  const cache = createOutsideFolder({}, root);
  symlinkSync(downloads, join(cache, "_cacache"), "junction");
  return cache;
}

/** Matches a whole line of output, with any duration, message id and name for status 422. It may end early with "…". */
function patternOf(line: string): RegExp {
  const parts = line.split(/[\d.]+(?= ?ms)|(?<="messageId":")[^"]+|(?<=Unprocessable )\w+/u);
  const pattern = parts.map((part) => part.replace(/[$()*+.?[\\\]^{|}]/gu, "\\$&")).join('[^ "]+');
  return new RegExp(`^${pattern.replace(/…$/u, ".*")}$`, "mu");
}

/** Applies a `diff` block, in which blank lines separate the hunks. */
function patch(source: string, diff: string): string {
  let patched = source;
  for (const hunk of diff.split(/(?<=\n)\n/u)) {
    const side = (dropped: RegExp): string => hunk.replace(dropped, "").replace(/^./gmu, "");
    const parts = patched.split(side(/^\+.*\n/gmu));
    expect(parts, `the file must match this hunk once:\n${hunk}`).toHaveLength(2);
    patched = parts.join(side(/^-.*\n/gmu));
  }
  return patched;
}

/** Adapts a guide's commands to the test. The ports differ, since other programs may use the default ports. */
async function adapter(): Promise<{ adapt: (text: string) => string; PULSAR_SERVICE_URL: string }> {
  const [apiPort, brokerPort] = await Promise.all([freePort(), freePort()]);
  const adapt = (text: string): string =>
    text
      .replaceAll("3000", String(apiPort))
      // Without a terminal, curl adds a progress meter, Node before 23 reports tests as TAP, and a plan is JSON.
      .replaceAll(/^curl /gmu, "$&--silent ")
      .replace("node --test", "$& --test-reporter=spec")
      .replaceAll(/^npx pulsewire (plan|apply)/gmu, "$& --no-json")
      .replaceAll(/^(.*) # exits with (\d+)$/gmu, "code=0; $1 || code=$$?; test $$code = $2")
      .replaceAll(/^node /gmu, Reflect.get(process.features, "typescript") ? "$&" : "npx -y tsx ")
      .replace(/^npx pulsewire broker/mu, `$& --port ${brokerPort} --web-service-port 0`);
  return { adapt, PULSAR_SERVICE_URL: `pulsar://127.0.0.1:${brokerPort}` };
}

/** Follows a guide from an empty folder: writes its files, runs its commands and checks their output. */
export class Guide {
  /** The guide, with the test's ports and repository. */
  text: string;
  settings: Settings;
  readonly terminals: ShellCommand[] = [];
  readonly files: string[] = [];
  cwd: string;
  /** The output of the last commands in the first terminal. */
  output = "";
  readonly #root: string;
  readonly #read: (document: string) => string;

  /** Installs the working tree as the guide says. @param root an empty folder outside the repository */
  static async open(document: string, root: string, settings: Settings): Promise<Guide> {
    const { adapt, PULSAR_SERVICE_URL } = await adapter();
    const url = snapshotWorkingTree(join(root, "repository"));
    const read = (name: string): string =>
      adapt(readFileSync(join(repository, name), "utf8")).replaceAll("git+file:///path/to/pulsewire", url);
    const install = { npm_config_allow_git: "root", npm_config_cache: createCache(root) };
    return new Guide(read, document, root, { ...settings, ...install, PULSAR_SERVICE_URL });
  }

  /**
   * Leaves out the guide's installs, which take minutes.
   *
   * @param pages the folder that has `document`
   * @param workspace a package of this repository that depends on everything that the guide installs
   */
  static async openInstalled(pages: string, document: string, workspace: string): Promise<Guide> {
    const { adapt, PULSAR_SERVICE_URL } = await adapter();
    const read = (name: string): string =>
      adapt(readFileSync(join(pages, name), "utf8"))
        .replaceAll(/^(?:mkdir|npx -y git\+file:|npm install).*\n/gmu, "")
        // npx would download a command that it doesn't find.
        .replaceAll(/\bnpx (?:-y )?/gu, "");
    const commands = [workspace, repository].map((folder) => join(folder, "node_modules", ".bin"));
    const PATH = [...commands, process.env["PATH"]].join(delimiter);
    const root = createOutsideFolder({ "package.json": '{ "type": "module" }' }, join(workspace, ".pulsewire"));
    return new Guide(read, document, root, { PATH, PULSAR_SERVICE_URL });
  }

  private constructor(read: (document: string) => string, document: string, root: string, settings: Settings) {
    this.#read = read;
    this.text = read(document);
    this.settings = { ...NO_OWN_CLUSTER, ...settings };
    this.#root = root;
    this.cwd = createOutsideFolder({}, root);
    onTestFinished(() => {
      for (const terminal of this.terminals) terminal[Symbol.dispose]();
    });
  }

  /** Switches to a guide that continues in the same folder. */
  continueWith(document: string, settings: Settings): void {
    this.text = this.#read(document);
    this.settings = { ...this.settings, ...settings };
  }

  /** Runs the code blocks in a part of the text. A file's first line is a comment with its name. */
  async follow(part: string): Promise<void> {
    for (const [, prose = "", language, text = ""] of part.matchAll(/(.*?)^```(\w+)\n(.*?)^```$/gmsu)) {
      if (language === "text") {
        for (const line of text.trimEnd().split("\n").map(patternOf))
          if (!line.test(this.output)) await (this.terminals.at(-1) ?? expect.unreachable(this.output)).waitFor(line);
      } else if (language !== "sh") {
        const file =
          /^ ?(?:\/\/|<!--) (\S+)(?: -->)?\n/u.exec(text)?.[1] ?? expect.unreachable(`no file name in:\n${text}`);
        const path = join(this.cwd, file);
        writeFileSync(path, language === "diff" ? patch(readFileSync(path, "utf8"), text) : text);
        if (!this.files.includes(file)) this.files.push(file);
      } else if (prose.includes("In a new terminal")) {
        this.terminals.push(new ShellCommand(text, this.cwd, this.settings));
      } else {
        const cwdFile = join(this.#root, "cwd");
        this.output = await shell(`set -e\n${text}pwd > "${cwdFile}"`, this.cwd, this.settings);
        this.cwd = readFileSync(cwdFile, "utf8").trimEnd();
      }
    }
  }

  /** Node does not check types. */
  async checkTypes(): Promise<void> {
    const flags =
      "--ignoreConfig --noEmit --allowImportingTsExtensions --strict --module nodenext --types node --skipLibCheck";
    const files = this.files.filter((file) => file.endsWith(".ts"));
    await shell(`node "${join(modules, "typescript", "bin", "tsc")}" ${flags} ${files.join(" ")}`, this.cwd);
  }

  /** Presses Ctrl-C in each terminal, the newest first, and returns their output. */
  async stop(): Promise<string> {
    let output = "";
    for (const terminal of this.terminals.toReversed()) {
      terminal.interrupt();
      output += (await terminal.result).output;
    }
    return output;
  }
}
