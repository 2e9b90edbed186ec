import type { LogFields, Logger } from "@pulsewire/protocol/internal";

/** A logger that takes the fields first. */
type FieldsFirst = Readonly<Record<keyof Logger, (fields: LogFields, message: string) => void>>;

// A global symbol present on pino loggers of every version, including child loggers.
const PINO = Symbol.for("pino.serializers");

/**
 * Swaps the arguments for pino, which drops fields passed after the message, and renames `error` to `err` for pino's
 * serialiser. Returns other loggers unchanged.
 */
export function adaptPino(logger: Logger): Logger {
  if (!(PINO in logger)) return logger;
  const pino = logger as unknown as FieldsFirst;
  const log =
    (level: keyof Logger) =>
    (message: string, { error, ...fields }: LogFields = {}): void =>
      pino[level](error === undefined ? fields : { ...fields, err: error }, message);
  return { debug: log("debug"), info: log("info"), warn: log("warn"), error: log("error") };
}
