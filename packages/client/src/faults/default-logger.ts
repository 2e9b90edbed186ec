import { type LogFields, type Logger, reportEach, silentLogger, type WarningCode } from "@pulsewire/protocol/internal";

const defaults: WeakSet<Logger> = new WeakSet([silentLogger]);

/** Whether the user gave no logger, so that only lines with a warning code are printed. */
export function isDefaultLogger(logger: Logger): boolean {
  return defaults.has(logger);
}

/** Returns a default logger that also writes each process warning to `copy`. */
export function copyWarningsTo(copy: Logger): Logger {
  const print = (level: "warn" | "error") => (text: string, fields?: LogFields) => {
    const code = String(fields?.["code"]);
    if (!code.startsWith("PULSEWIRE_")) return;
    for (const each of [silentLogger, copy]) reportEach(each, level, code as WarningCode, text, fields);
  };
  const logger = { ...silentLogger, warn: print("warn"), error: print("error") };
  defaults.add(logger);
  return logger;
}
