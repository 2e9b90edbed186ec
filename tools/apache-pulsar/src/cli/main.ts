import { parseArgs } from "node:util";
import { chooseVersion } from "../distribution/versions.ts";
import { isLauncherError } from "../errors.ts";
import { prepare } from "../prepare.ts";
import { printCheck } from "./check-command.ts";
import { helpText } from "./help-text.ts";
import { runUp } from "./up-command.ts";
import { parseUpOptions, upFlags } from "./up-options.ts";

/** Runs the CLI and returns the exit code. */
export async function main(args: readonly string[]): Promise<number> {
  try {
    const { values, positionals } = parseArgs({ args: [...args], options: upFlags, allowPositionals: true });
    const [command, ...rest] = positionals;
    if (values.help === true || command === undefined || command === "help") {
      process.stdout.write(helpText);
      return command === undefined && values.help !== true ? 2 : 0;
    }
    if (rest.length > 0) return usageError(`unexpected argument "${rest.join(" ")}" after "${command}"`);
    switch (command) {
      case "up":
        return await runUp(parseUpOptions(values));
      case "check":
        return await printCheck(chooseVersion(values.version));
      case "prepare":
        await prepare({ version: values.version });
        process.stdout.write("Apache Pulsar is ready to start.\n");
        return 0;
      default:
        return usageError(`unknown command "${command}"`);
    }
  } catch (error) {
    if (isLauncherError(error)) {
      process.stderr.write(`${error.code}: ${error.message}\n`);
      return error.code === "INVALID_OPTION" ? 2 : 1;
    }
    if (error instanceof TypeError && "code" in error && String(error.code).startsWith("ERR_PARSE_ARGS")) {
      return usageError(error.message);
    }
    throw error;
  }
}

function usageError(message: string): number {
  process.stderr.write(`${message}\n\n${helpText}`);
  return 2;
}
