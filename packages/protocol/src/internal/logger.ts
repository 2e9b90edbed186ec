import { nodeProcess } from "../host/node.ts";
import { isPromise } from "./is-promise.ts";
import type { WarningCode } from "./warning-codes.ts";

/** Structured fields for a log message. */
export type LogFields = Readonly<Record<string, unknown>>;

/** A log destination, such as `console` or a pino logger. Errors from the logger are ignored. */
export interface Logger {
  debug(message: string, fields?: LogFields): void;
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
}

/** Stands for "no logger was given". It discards everything, but `warnOnce` bypasses it. */
export const silentLogger: Logger = {
  debug: () => {},
  info: () => {},
  warn: () => {},
  error: () => {},
};

/** Wraps a logger to swallow its errors, since there is nowhere to report them. */
export function safeLogger(logger: Logger): Logger {
  if (logger === silentLogger) return logger;
  const guarded =
    (level: keyof Logger) =>
    (message: string, fields?: LogFields): void => {
      try {
        const result: unknown = logger[level](message, fields);
        if (isPromise(result)) result.catch(() => {});
      } catch {}
    };
  return { debug: guarded("debug"), info: guarded("info"), warn: guarded("warn"), error: guarded("error") };
}

// Messages may contain topic or field names, of which there can be any number.
const MAX_WARNINGS_PER_CODE = 20;
const warned = new WeakMap<Logger, Map<string, Set<string>>>();

/**
 * Reports a probable mistake, once per logger and message. Without a logger it emits a process warning, or writes to
 * the console in a browser. Only a logger gets the `fields`, so the message must be complete without them.
 */
export function warnOnce(logger: Logger, code: WarningCode, message: string, fields?: LogFields): void {
  const byCode = warned.get(logger) ?? new Map<string, Set<string>>();
  const messages = byCode.get(code) ?? new Set<string>();
  if (messages.has(message) || messages.size >= MAX_WARNINGS_PER_CODE) return;
  warned.set(logger, byCode.set(code, messages.add(message)));

  reportEach(logger, "warn", code, message, fields);
}

/** Like {@link warnOnce}, but for every occurrence. A process warning includes the stack of `fields.error`. */
export function reportEach(
  logger: Logger,
  level: "warn" | "error",
  code: WarningCode,
  message: string,
  fields?: LogFields,
): void {
  const text = escapeControls(message);
  if (logger !== silentLogger) safeLogger(logger)[level](text, { code, ...fields });
  else if (nodeProcess?.emitWarning) {
    nodeProcess.emitWarning(text, { type: "PulsewireWarning", code, ...detailOf(fields?.["error"]) });
  } else globalThis.console.warn(`[${code}] PulsewireWarning: ${text}`);
}

function detailOf(error: unknown): { readonly detail?: string } {
  try {
    return { detail: (error as { stack: string }).stack.split("\n").map(escapeControls).join("\n") };
  } catch {
    return {};
  }
}

/** Names in a message must not control the terminal. */
export function escapeControls(text: string): string {
  return text.replace(/\p{Cc}/gu, (control) => `\\x${control.charCodeAt(0).toString(16).padStart(2, "0")}`);
}
