import type { LogFields, Logger } from "@pulsewire/client";
import { UsageError } from "./usage-error.ts";

const LEVELS = ["debug", "info", "warn", "error", "silent"] as const;
type Level = (typeof LEVELS)[number];

/** Writes one line per entry at or above `level`: time, level, message and JSON fields. @throws UsageError */
export function createLineLogger(level: string, write: (line: string) => void): Logger {
  const minLevel = (LEVELS as readonly string[]).indexOf(level);
  if (minLevel < 0)
    throw new UsageError(`--log-level must be one of ${LEVELS.join(", ")}, got ${JSON.stringify(level)}`);
  const logging =
    (at: Level) =>
    (message: string, fields: LogFields = {}): void => {
      if (LEVELS.indexOf(at) < minLevel) return;
      const rest = Object.keys(fields).length === 0 ? "" : `  ${JSON.stringify(fields, jsonReplacer)}`;
      write(`${new Date().toISOString()} ${at.toUpperCase().padEnd(5)} ${message}${rest}\n`);
    };
  return { debug: logging("debug"), info: logging("info"), warn: logging("warn"), error: logging("error") };
}

function jsonReplacer(_key: string, value: unknown): unknown {
  if (value instanceof Error) return value.message;
  return typeof value === "bigint" ? value.toString() : value;
}
