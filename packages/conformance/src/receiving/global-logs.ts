import { Logger } from "@nestjs/common";
import Pulsar from "@pulsewire/pulsar-client";
import type { Cell } from "./cell.ts";

/**
 * NestJS and `pulsar-client` each have one log for the process. Passes each warning to the cell whose topic it names, and
 * returns a function that stops. Call after the parts have started, because a new Nest application resets the logger.
 */
export function captureGlobalLogs(cells: readonly Cell[]): () => void {
  const print = (message: unknown): void => {
    const line = String(message);
    cells.find((cell) => cell.isNamedIn(line))?.seen.onPrint(line);
  };
  Logger.overrideLogger({ log: () => {}, warn: print, error: print });
  Pulsar.Client.setLogHandler((_level, _file, _line, message) => {
    if (message.includes("code=PULSEWIRE_")) print(message);
  });
  return () => {
    Logger.overrideLogger(false);
    Pulsar.Client.setLogHandler(null);
  };
}
