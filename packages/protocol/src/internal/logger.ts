/** Structured fields for a log message. */
export type LogFields = Readonly<Record<string, unknown>>;

/** A log destination, such as `console` or a pino logger. Errors from the logger are ignored. */
export interface Logger {
  debug(message: string, fields?: LogFields): void;
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
}

/** The default logger, which discards everything. */
export const silentLogger: Logger = {
  debug: () => {},
  info: () => {},
  warn: () => {},
  error: () => {},
};

/** Wraps a logger to swallow its errors, since there is nowhere to report them. */
export function safeLogger(logger: Logger): Logger {
  const guarded =
    (level: keyof Logger) =>
    (message: string, fields?: LogFields): void => {
      try {
        const result: unknown = logger[level](message, fields);
        if (result instanceof Promise) result.catch(() => {});
      } catch {}
    };
  return { debug: guarded("debug"), info: guarded("info"), warn: guarded("warn"), error: guarded("error") };
}
