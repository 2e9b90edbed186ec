// Finds and prints the refusals that an operator must fix. The client decides which errors those are.
import type { LoggerService } from "@nestjs/common";
import { type Producer, PulsarError } from "@pulsewire/client";
import { inRootContext, isOperatorFault, OperatorLog, retriedRefusalOf } from "@pulsewire/client/internal";
import { type LogFields, systemClock, type Timer } from "@pulsewire/protocol/internal";

const POLL_MS = 500;

type Attachment = Pick<Producer<unknown>, "topic"> & {
  on?(event: "stateChange", listener: (change: { readonly state: string }) => void): unknown;
};

/** Returns a log that prints through Nest. @param source starts each summary */
export function operatorLogOf(source: string, logger: LoggerService): OperatorLog {
  const print = (text: string, fields?: LogFields): void => logger.error(`${text} [${String(fields?.["code"])}]`);
  return new OperatorLog(source, { debug() {}, info() {}, warn: print, error: print });
}

/** Returns the refusal that an error is, or that has caused a timeout. */
export function refusalOf(error: unknown): PulsarError | undefined {
  const cause = PulsarError.isPulsarError(error) && error.code === "TIMEOUT" ? error.cause : error;
  return isOperatorFault(cause) ? cause : undefined;
}

/** Reports the first refusal of a topic that the client retries, which no event shows. Returns a function that stops. */
export function pollRefusal(client: object, topic: string, onRefused: (error: PulsarError) => void): () => void {
  let timer: Timer | undefined;
  const poll = (): void => {
    const refusal = refusalOf(retriedRefusalOf(client, topic));
    if (refusal === undefined) timer = systemClock.setTimeout(poll, POLL_MS);
    else onRefused(refusal);
  };
  timer = inRootContext(() => systemClock.setTimeout(poll, POLL_MS));
  return () => systemClock.clearTimeout(timer);
}

/** Reports one refusal for each reconnect of a producer, consumer or reader. A test's mock may have no events. */
export function watchReconnects(client: object, attachment: Attachment, onRefused: (error: PulsarError) => void): void {
  let stop: (() => void) | undefined;
  attachment.on?.("stateChange", ({ state }) => {
    stop?.();
    stop = state === "reconnecting" ? pollRefusal(client, attachment.topic, onRefused) : undefined;
  });
}
