import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Command, CommanderError } from "commander";
import { expect, it } from "vitest";
import { readFlags as readBrokerFlags } from "../../../broker/dist/esm/cli/flags.js";
import { readFlags as readGatewayFlags } from "../../../gateway/dist/esm/cli/flags.js";
import { createProgram } from "../../src/program.ts";
import { findMentions, type Mention } from "./find-mentions.ts";

const REPOSITORY = fileURLToPath(new URL("../../../..", import.meta.url));
const PAGE = /\.md$|^docs\/.*\.yml$/;
/** needed-settings.ts lists test titles, which continue a command's name in prose. */
const SOURCE = /^(packages|apps)\/[^/]+\/src\/(?!.*needed-settings).*\.[cm]?[jt]sx?$/;
/** Lone flags in these files belong to the repository's scripts, to pulsar-admin or to CSS. */
const HAS_OTHER_FLAGS =
  /^(CONTRIBUTING\.md$|(docs\/contributing|bench|scripts|tools|packages\/conformance|apps\/dashboard)\/)|\/topic-commands\.ts$/;

/** If the docs or a message name a flag of another tool, add it here. */
const OTHER_TOOLS_FLAGS = Object.values({
  "pulsewire add": "--dev --save-dev --package-manager --replace-pulsar-client",
  "npm start": "--pulsar",
  node: "--conditions --disable-warning --env-file --import --network-family-autoselection-attempt-timeout",
  v8: "--expose-gc --no-expose-gc --max-old-space-size --max-old-space-size-percentage --max-semi-space-size",
  "pulsar-admin": "--all-version --disable --enable --global",
  curl: "--http2 --noproxy",
  deno: "--allow-all --allow-sys",
  esbuild: "--banner --bundle --format --platform",
  jest: "--detectOpenHandles",
  protoc: "--descriptor_set_out --include_imports",
}).flatMap((flags) => flags.split(" "));

type ReadFlags = (args: readonly string[]) => unknown;

const servers = new Map<string, ReadFlags>([
  ["broker", readBrokerFlags],
  ["gateway", readGatewayFlags],
]);
const withSubcommands = (command: Command): Command[] => [command, ...command.commands.flatMap(withSubcommands)];
const program = createProgram("0");
const commands = withSubcommands(program);
// Parsing must not print or run anything.
for (const command of commands) {
  command.configureOutput({ writeOut: () => {}, writeErr: () => {} });
  if (command.commands.length === 0) command.action(() => {});
}

const isLoneFlag = ({ words }: Mention): boolean => words[0]?.startsWith("--") === true;
const flagsIn = (words: readonly string[]): string[] => words.flatMap((word) => /^--?[a-z][\w-]*/i.exec(word) ?? []);
const optionOf = (command: Command, flag: string) =>
  [...program.createHelp().visibleOptions(program), ...command.options].find(
    ({ long, short }) => flag === long || flag === short,
  );

function serverHas(readFlags: ReadFlags, flag: string): boolean {
  try {
    readFlags([flag]);
    return true;
  } catch (error) {
    return (error as { cause: { code: string } }).cause.code !== "ERR_PARSE_ARGS_UNKNOWN_OPTION";
  }
}

function rejectUnknown(words: readonly string[], isKnown: (flag: string) => boolean): void {
  const unknown = flagsIn(words).filter((flag) => !isKnown(flag));
  if (unknown.length > 0) throw new Error(`unknown flag ${unknown.join(", ")}`);
}

/** The source of a program may only name its own flags, and those of other tools. */
function checkLoneFlags(words: readonly string[], file: string): void {
  const owner = /^packages\/(cli|broker|gateway)\/src\//.exec(file)?.[1];
  const mayBe = (name: string): boolean => owner === undefined || owner === name;
  rejectUnknown(
    words,
    (flag) =>
      OTHER_TOOLS_FLAGS.includes(flag) ||
      (mayBe("cli") && commands.some((command) => optionOf(command, flag))) ||
      [...servers].some(([name, readFlags]) => mayBe(name) && serverHas(readFlags, flag)),
  );
}

/** Follows the subcommands until the words end, or one is a placeholder. */
function resolve(command: Command, [word = "", ...rest]: readonly string[]): Command {
  if (command.commands.length === 0 || !/^[a-z-]/.test(word)) return command;
  if (word.startsWith("-")) return resolve(command, rest.slice(optionOf(command, word)?.required ? 1 : 0));
  const subcommand = command.commands.find((each) => each.name() === word);
  if (subcommand === undefined) throw new Error(`unknown command "${word}"`);
  return resolve(subcommand, rest);
}

function checkCommand({ words, isComplete }: Mention): void {
  const [first = "", ...others] = words;
  const args = first === "pulsewire" ? others : [first.replace("pulsewire-", ""), ...others];
  // As in main().
  const [name = "", ...rest] = args[0] === "help" ? [...args.slice(1), "--help"] : args;
  // tools/package-check/test/add.test.ts checks this command.
  if (name === "add") return;
  const readFlags = servers.get(name);
  if (readFlags !== undefined) {
    rejectUnknown(rest, (flag) => serverHas(readFlags, flag));
    if (isComplete) readFlags(rest);
  } else {
    const command = resolve(program, [name, ...rest]);
    rejectUnknown(args, (flag) => optionOf(command, flag) !== undefined);
    if (isComplete) program.parse([name, ...rest], { from: "user" });
  }
}

function problemsOf(mention: Mention, file: string): string[] {
  try {
    if (isLoneFlag(mention)) checkLoneFlags(mention.words, file);
    else checkCommand(mention);
    return [];
  } catch (error) {
    // --help and --version end the parser this way.
    if (error instanceof CommanderError && error.exitCode === 0) return [];
    return [`${file}:${mention.line}: ${mention.words.join(" ")}: ${(error as Error).message}`];
  }
}

function findFiles(folder: string): string[] {
  return readdirSync(join(REPOSITORY, folder), { withFileTypes: true }).flatMap((entry) => {
    if (/^(\.(?!github$)|node_modules$|dist\b|gen$)/.test(entry.name)) return [];
    return entry.isDirectory() ? findFiles(`${folder}${entry.name}/`) : `${folder}${entry.name}`;
  });
}

function mentionsIn(file: string): Mention[] {
  const isPage = PAGE.test(file);
  // In other packages, a string that starts with "topics" or "context" is prose.
  const names = isPage || file.startsWith("packages/cli/") ? program.commands.map((command) => command.name()) : [];
  const found = findMentions(readFileSync(join(REPOSITORY, file), "utf8"), isPage ? "markdown" : "source", names);
  return found.filter((mention) => !(isLoneFlag(mention) && HAS_OTHER_FLAGS.test(file)));
}

it.each([
  ["the docs", PAGE, { complete: 50, partial: 100, loneFlags: 40 }],
  ["the source", SOURCE, { complete: 0, partial: 100, loneFlags: 150 }],
])("names only commands and flags that exist in %s", (_name, pattern, least) => {
  const files = findFiles("").filter((file) => pattern.test(file));
  const found = files.flatMap((file) => mentionsIn(file).map((mention) => ({ ...mention, file })));
  expect(found.flatMap((mention) => problemsOf(mention, mention.file))).toEqual([]);

  const complete = found.filter(({ isComplete }) => isComplete).length;
  const loneFlags = found.filter(isLoneFlag).length;
  expect(complete).toBeGreaterThanOrEqual(least.complete);
  expect(loneFlags).toBeGreaterThanOrEqual(least.loneFlags);
  expect(found.length - complete - loneFlags).toBeGreaterThanOrEqual(least.partial);
});
