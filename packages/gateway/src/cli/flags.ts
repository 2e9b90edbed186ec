import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { printablePath } from "@pulsewire/client/internal";
import {
  flagError,
  looksLikePem,
  type ParsedFlags,
  parseIntegerFlag,
  pemText,
  reasonOf,
  UsageError,
} from "@pulsewire/protocol/internal";

const FLAGS = {
  "service-url": { type: "string" },
  "tls-trust-certs": { type: "string" },
  token: { type: "string" },
  "allow-topic": { type: "string", multiple: true },
  "allow-publish": { type: "string", multiple: true },
  "allow-subscription": { type: "string", multiple: true },
  "geo-replication": { type: "string" },
  port: { type: "string" },
  host: { type: "string" },
  "tls-cert": { type: "string" },
  "tls-key": { type: "string" },
  "max-sessions": { type: "string" },
  "max-text-frame": { type: "string" },
  "idle-timeout": { type: "string" },
  "max-session-age": { type: "string" },
  "ping-interval": { type: "string" },
  statistics: { type: "boolean" },
  "crypto-public-key": { type: "string", multiple: true },
  "crypto-private-key": { type: "string", multiple: true },
  "log-level": { type: "string" },
  help: { type: "boolean", short: "h" },
  version: { type: "boolean", short: "v" },
} as const;

export type FlagValues = ParsedFlags<typeof FLAGS>;

type TextFlag = Exclude<keyof typeof FLAGS, "help" | "version" | "statistics" | `allow-${string}` | `crypto-${string}`>;

/** @throws UsageError for an unknown flag or a missing value */
export function readFlags(args: readonly string[]): FlagValues {
  try {
    return parseArgs({ args: [...args], options: FLAGS, strict: true, allowPositionals: false }).values;
  } catch (cause) {
    throw flagError(cause, FLAGS);
  }
}

/** @throws UsageError if the value is not an integer in range */
export function integerFlag(flags: FlagValues, name: TextFlag, min: number, max: number): number | undefined {
  const text = flags[name];
  return text === undefined ? undefined : parseIntegerFlag(`--${name}`, text, min, max);
}

/** Reads the PEM file named by a flag, or the PEM given in its place. @throws UsageError */
export function pemFlag(flags: FlagValues, name: TextFlag): string | undefined {
  const value = flags[name];
  if (value === undefined) return undefined;
  const [content, subject] = looksLikePem(value)
    ? [value, `--${name}`]
    : [readFlagFile(name, value), `--${name} ${value}`];
  try {
    return pemText(content, subject);
  } catch (cause) {
    throw new UsageError(reasonOf(cause), { cause });
  }
}

function readFlagFile(name: TextFlag, path: string): Buffer {
  try {
    return readFileSync(path.replace(/^file:(?:\/\/)?/, ""));
  } catch (cause) {
    // Node's message repeats the value, which may be a key without its PEM header.
    const from = name === "tls-key" ? "" : ` from ${printablePath(path)}`;
    throw new UsageError(`--${name} cannot be read${from}: ${(cause as NodeJS.ErrnoException).code}`);
  }
}
