import type { LogFields, Logger } from "../util/logger.ts";
import { UsageError } from "./usage-error.ts";

const LEVELS = ["debug", "info", "warn", "error", "silent"] as const;
type Level = (typeof LEVELS)[number];

/** Logs one line per event at `level` or above: time, level, message and `name=value` fields. @throws UsageError */
export function createLineLogger(level: string, write: (line: string) => void): Logger {
  const least = (LEVELS as readonly string[]).indexOf(level);
  if (least < 0) throw new UsageError(`--log-level must be one of ${LEVELS.join(", ")}, got ${JSON.stringify(level)}`);
  const logging =
    (at: Level) =>
    (message: string, fields?: LogFields): void => {
      if (LEVELS.indexOf(at) < least) return;
      write(`${new Date().toISOString()} ${at.toUpperCase().padEnd(5)} ${message}${formatFields(fields)}\n`);
    };
  return { debug: logging("debug"), info: logging("info"), warn: logging("warn"), error: logging("error") };
}

function formatFields(fields: LogFields = {}): string {
  return Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `  ${name}=${formatValue(value)}`)
    .join("");
}

function formatValue(value: unknown): string {
  if (value instanceof Error) return value.stack ?? value.message;
  if (typeof value === "string") return /^[^\s"=]+$/.test(value) ? value : JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  return JSON.stringify(value, (_key, inner: unknown) => (typeof inner === "bigint" ? inner.toString() : inner));
}
