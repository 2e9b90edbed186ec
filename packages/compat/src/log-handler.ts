import { inspect } from "node:util";
import type { LogFields, Logger } from "@pulsewire/client";
import { silentLogger, type WarningCode, warnOnce } from "@pulsewire/protocol/internal";
import { LogLevel } from "./log-level.ts";

/** Receives log lines. `file` is always `pulsewire` and `line` is 0, since there is no C++ source location. */
export type LogHandler = (level: LogLevel, file: string, line: number, message: string) => void;

// Process-wide, as in the official client, and shared between the ESM and CommonJS builds.
const HANDLER: unique symbol = Symbol.for("pulsewire.compat.logHandler");
const shared: { [HANDLER]?: LogHandler | undefined; readonly process?: unknown } = globalThis;

/** Replaces the handler; `null` removes it. @throws Error if it is neither a function nor null */
export function setLogHandler(handler: LogHandler | null): void {
  if (handler !== null && typeof handler !== "function") {
    throw new Error("Client log handler must be a function or null");
  }
  shared[HANDLER] = handler ?? undefined;
}

/** Creates a logger that forwards lines at or above the given level to the current handler. */
export function createLogger(min: number): Logger {
  const log =
    (level: LogLevel) =>
    (message: string, fields: LogFields = {}): void => {
      if (level < min) return;
      const handler = shared[HANDLER];
      const { code } = fields;
      // Log entries have no source location, so `file` is `pulsewire` and `line` is 0.
      if (handler !== undefined) handler(level, "pulsewire", 0, withFields(message, fields));
      else if (isWarningCode(code)) warnOnce(silentLogger, code, message);
    };
  return { debug: log(LogLevel.DEBUG), info: log(LogLevel.INFO), warn: log(LogLevel.WARN), error: log(LogLevel.ERROR) };
}

/** Warnings about a likely mistake are visible without a handler, as in @pulsewire/client. */
function isWarningCode(code: unknown): code is WarningCode {
  return typeof code === "string" && code.startsWith("PULSEWIRE_");
}

function withFields(message: string, fields: LogFields): string {
  const parts = Object.entries(fields).map(([name, value]) => ` ${name}=${formatValue(value)}`);
  return `${message}${parts.join("")}`;
}

function formatValue(value: unknown): string {
  if (typeof value === "string") return value;
  return value instanceof Error ? value.message : inspect(value, { breakLength: Number.POSITIVE_INFINITY });
}
