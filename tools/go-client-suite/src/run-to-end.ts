import { spawn } from "node:child_process";

const SHOWN_CHARACTERS = 12_000;

/** A program exited with a non-zero code. The message includes the end of its output. */
export class ProgramFailed extends Error {}

/** Runs a program and resolves with its standard output. @throws ProgramFailed */
export async function runToEnd(
  file: string,
  args: readonly string[],
  cwd: string,
  signal?: AbortSignal,
): Promise<string> {
  const child = spawn(file, args, { cwd, stdio: ["ignore", "pipe", "pipe"], signal, killSignal: "SIGKILL" });
  let output = "";
  let all = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    output += text;
    all = `${all}${text}`.slice(-4 * SHOWN_CHARACTERS);
  });
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    all = `${all}${text}`.slice(-4 * SHOWN_CHARACTERS);
  });
  const code = await new Promise<number | string>((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (exitCode, killedBy) => resolve(exitCode ?? killedBy ?? "unknown"));
  });
  if (code !== 0)
    throw new ProgramFailed(`${file} ${args.join(" ")} exited with ${code}:\n${all.slice(-SHOWN_CHARACTERS)}`);
  return output;
}
