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
