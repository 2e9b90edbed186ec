import type { LoggerService } from "@nestjs/common";
import { OperatorLog } from "@pulsewire/client/internal";
import type { LogFields } from "@pulsewire/protocol/internal";

/** Returns a log that prints through Nest. @param source starts each summary */
export function operatorLogOf(source: string, logger: LoggerService): OperatorLog {
  const print = (text: string, fields?: LogFields): void => logger.error(`${text} [${String(fields?.["code"])}]`);
  return new OperatorLog(source, { debug() {}, info() {}, warn: print, error: print });
}
