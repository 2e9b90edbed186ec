import { Logger as NestLogger } from "@nestjs/common";
import type { LogFields, Logger } from "@pulsewire/client";
import { copyWarningsTo } from "@pulsewire/client/internal";
import { isRecord } from "@pulsewire/protocol/internal";

/** Returns a logger that prints through Nest, with a warning's code at the end of its line, and the field `stack` below it. */
export function loggerOf(context: `Pulsar${string}`): Logger {
  const print = (level: "debug" | "log" | "warn" | "error") => (text: string, fields?: LogFields) => {
    const { code, stack } = fields ?? {};
    const line = typeof code === "string" ? `${text} [${code}]` : text;
    new NestLogger(context)[level](line, ...(stack === undefined ? [] : [stack]));
  };
  return { debug: print("debug"), info: print("log"), warn: print("warn"), error: print("error") };
}

export const serverLogger: Logger = loggerOf("PulsarServer");

// All clients share it, and so its limits on repeats.
const clientLogger = copyWarningsTo(loggerOf("PulsarClient"));

/** Makes a client or admin client without a `logger` copy its process warnings to Nest's logger. */
export function withNestLogger<Options extends object>(options: Options): Options {
  if (!isRecord(options) || options["logger"] !== undefined) return options;
  // A copy alone would lose inherited options, such as the getters of a configuration class.
  return new Proxy(
    { ...options },
    { get: (_, name) => (name === "logger" ? clientLogger : Reflect.get(options, name)) },
  );
}
