import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repository } from "./repository.ts";

/** Returns the arguments of a documented command, with `url` in place of the placeholder. */
export function documentedArguments(document: string, command: RegExp, url: string): readonly string[] {
  const line = command.exec(readFileSync(join(repository, document), "utf8"))?.[0];
  if (line === undefined) throw new Error(`nothing in ${document} matches ${command}`);
  const [, ...args] = line.replace(/ +#.*/u, "").split(" ");
  return args.map((arg) => arg.replace("git+file:///path/to/pulsewire", url));
}

/** Returns the content of a document's only code block with this marker, such as `tsx fragment`. */
export function documentedBlock(document: string, marker: string): string {
  const [, ...blocks] = readFileSync(join(repository, document), "utf8").split(`\n\`\`\`${marker}\n`);
  const [block] = blocks;
  if (block === undefined || blocks.length > 1) {
    throw new Error(`expected one ${marker} block in ${document}, found ${blocks.length}`);
  }
  return block.slice(0, block.indexOf("\n```"));
}
