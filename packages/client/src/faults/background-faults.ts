// Prints the failures that no call can reject with.
import { type LogFields, type Logger, silentLogger, TypedEmitter, warnOnce } from "@pulsewire/protocol/internal";
import { isDefaultLogger } from "./default-logger.ts";
import { failureReasonOf } from "./failure-reason.ts";
import { OperatorLog } from "./operator-log.ts";

const logs: WeakMap<Logger, OperatorLog> = new WeakMap();

/** The parts of a client share one limit on repeats. So do all clients without a logger. */
export function operatorLogOf(logger: Logger): OperatorLog {
  const log = logs.get(logger) ?? new OperatorLog("the Pulsar client", logger);
  logs.set(logger, log);
  return log;
}

/** Prints what the application's code threw. @param what says what failed, such as "an interceptor on orders failed" */
export function reportCallbackFailure(
  logger: Logger,
  kind: "listener" | "interceptor",
  what: string,
  error: unknown,
): void {
  operatorLogOf(logger).failure(`${kind} failure`, "PULSEWIRE_CALLBACK_FAILED", what, error);
}

/** Returns an emitter that prints what its listeners throw, even without a logger. */
export function createEmitter<Events extends object>(logger: Logger): TypedEmitter<Events> {
  const error = (_: string, fields: LogFields = {}): void =>
    reportCallbackFailure(logger, "listener", `a "${String(fields["event"])}" listener failed`, fields["error"]);
  return new TypedEmitter({ ...silentLogger, error });
}

/** Prints a refusal with its remedy. Only a logger gets any other error, because it passes by itself. */
export function reportIfRefused(logger: Logger, text: string, subject: string, fields: LogFields): void {
  if (!operatorLogOf(logger).refusal(`${text} (${subject})`, fields["error"])) logger.warn(text, fields);
}

/** Warns of a failed renewal while the old credential or key still works. Without a logger, it does so once. */
export function reportFailedRenewal(logger: Logger, text: string, fields: LogFields): void {
  if (!isDefaultLogger(logger)) logger.warn(text, { ...fields, code: "PULSEWIRE_RENEWAL_FAILED" });
  else warnOnce(logger, "PULSEWIRE_RENEWAL_FAILED", `${text}: ${failureReasonOf(fields["error"])}`);
}
