import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

export interface Options {
  /** Use Apache Pulsar instead of the embedded broker. */
  readonly pulsar: boolean;
  readonly dataDir: string;
  readonly help: boolean;
}

/** Ignored by git. Messages persist across runs. */
const defaultDataDir = fileURLToPath(new URL("../../../../.pulsewire/data", import.meta.url));

export const usage: string = `Starts a broker and the sample apps, and prints the dashboard URL.

  --pulsar        start Apache Pulsar (requires Java 25 and Maven) instead of the embedded broker
  --data-dir DIR  broker data directory (default: .pulsewire/data in the repository)
  --help          show this help

PORT                dashboard port (default: 3000)
PULSAR_SERVICE_URL  use a running broker instead of starting one, e.g. pulsar://localhost:6650
PULSAR_TOKEN        authentication token for that broker
PULSAR_ADMIN_URL    its admin REST API, e.g. http://localhost:8080; used to declare the topics`;

/** @throws UserError if the arguments are invalid */
export function readOptions(args: readonly string[]): Options {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        pulsar: { type: "boolean", default: false },
        "data-dir": { type: "string", default: defaultDataDir },
        help: { type: "boolean", default: false },
      },
    });
    return { pulsar: values.pulsar, dataDir: values["data-dir"], help: values.help };
  } catch (cause) {
    throw new UserError(`${(cause as Error).message}\n\n${usage}`, { cause });
  }
}

/** An error the user can fix. The message explains how. */
export class UserError extends Error {
  override readonly name = "UserError";
}
