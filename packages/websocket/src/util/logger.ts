/** Structured fields for a log entry. */
export type LogFields = Readonly<Record<string, unknown>>;

/** A logger, such as `console`. Errors that it throws are ignored. */
export interface Logger {
  debug(message: string, fields?: LogFields): void;
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
}

/** Wraps an optional logger so that logging never throws. */
export function safeLogger(logger: Logger | undefined): Logger {
  const guarded =
    (level: keyof Logger) =>
    (message: string, fields?: LogFields): void => {
      try {
        logger?.[level](message, fields);
      } catch {}
    };
  return { debug: guarded("debug"), info: guarded("info"), warn: guarded("warn"), error: guarded("error") };
}
