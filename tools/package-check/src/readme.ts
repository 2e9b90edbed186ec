import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { EmbeddedBroker } from "@pulsewire/broker";
import { createOutsideFolder } from "./outside-folder.ts";
import { repository } from "./repository.ts";

function find(document: string, pattern: RegExp): string {
  const match = pattern.exec(readFileSync(join(repository, document), "utf8"));
  if (match === null) throw new Error(`nothing in ${document} matches ${pattern}`);
  return match[0];
}

/** Returns the arguments of a documented command, with `url` in place of the placeholder. */
export function documentedArguments(document: string, command: RegExp, url: string): readonly string[] {
  const [, ...args] = find(document, command).replace(/ +#.*/u, "").split(" ");
  return args.map((arg) => arg.replace("git+file:///path/to/pulsewire", url));
}

/** Runs a README's first program, unchanged, in a project and returns its output. */
export async function runReadmeProgram(document: string, project: string): Promise<string> {
  const cwd = createOutsideFolder({ "main.mjs": find(document, /(?<=```ts\n).*?(?=```)/su) }, project);
  await using broker = await EmbeddedBroker.start();
  const env = { PULSAR_SERVICE_URL: broker.serviceUrl };
  const { stdout } = await promisify(execFile)(process.execPath, ["main.mjs"], { cwd, env });
  return stdout;
}
