import { helpTexts } from "./packages.ts";

/** Returns the flags in the help of a command, and of each subcommand under a key such as `pulsewire topics list`. */
export function listedFlags(command: string): Record<string, string[]> {
  const listed: Record<string, string[]> = {};
  let commands = [command];
  while (commands.length > 0) {
    const texts = helpTexts(commands);
    commands = commands.flatMap((each, index) => {
      const { flags, subcommands } = parseHelp(texts[index] ?? "");
      listed[each] = flags;
      return subcommands.map((name) => `${each} ${name}`);
    });
  }
  return listed;
}

function parseHelp(text: string): { flags: string[]; subcommands: string[] } {
  const [help = ""] = text.split(/^(?:Global [oO]ptions|Examples):/m);
  const flags = [...help.matchAll(/^ {2}(?:(-\w), )?(--[a-z\d-]+)(?: (?:\[NAME=\])?([A-Z=]+\b)| (<))?/gm)].flatMap(
    ([, short, long = "", value = "", bracket]) =>
      (short === undefined ? [long] : [short, long]).map((flag) => `${flag} ${bracket ? "VALUE" : value}`.trim()),
  );
  const hasSubcommands = /^Usage: .*\[command\]$/m.test(help);
  const subcommands = hasSubcommands ? (help.match(/(?<=^ {2})(?!help\b)[a-z][a-z-]+/gm) ?? []) : [];
  return { flags: [...new Set(flags)], subcommands };
}
