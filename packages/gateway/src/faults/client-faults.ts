import { type Message, PulsarError, type PulsarErrorCode, SchemaSerializationError } from "@pulsewire/client";
import { isOperatorFault, type OperatorLog } from "@pulsewire/client/internal";
import { isOwnException, reasonOf } from "@pulsewire/protocol/internal";

/** A caller gets these from any credentials, and cannot change their cause. */
const NEVER_THE_CALLERS: readonly PulsarErrorCode[] = ["TLS", "PRODUCER_BLOCKED_QUOTA_EXCEEDED"];
/** Sessions compete for the names and subscriptions that they chose. */
const IN_USE: readonly PulsarErrorCode[] = ["PRODUCER_BUSY", "PRODUCER_FENCED", "CONSUMER_BUSY"];
/** A caller can ask for these. They are the operator's only if they hit a session that was working. */
const WRONG_REQUEST: readonly PulsarErrorCode[] = [
  "TOPIC_NOT_FOUND",
  "SUBSCRIPTION_NOT_FOUND",
  "TOPIC_TERMINATED",
  "NOT_ALLOWED",
];

const SCHEMA_HINT = " (its schema is that of the topic's definition in allowTopics, or else none)";

/**
 * Prints the errors of one Pulsar client that the operator must fix, and none that a caller has caused. TLS errors and
 * full backlog quotas are always logged. A request for a missing topic is not, nor is a Pulsar error from a callback
 * that gives the caller a 4xx status.
 */
export class ClientFaults {
  readonly #log: OperatorLog;
  readonly #hasOwnCredentials: boolean;

  /** @param hasOwnCredentials false if the broker sees a caller's credentials */
  constructor(log: OperatorLog, hasOwnCredentials: boolean) {
    this.#log = log;
    this.#hasOwnCredentials = hasOwnCredentials;
  }

  /** For the error of something that a caller asked for. @param action completes "could not" */
  onRequestFailed(action: string, error: unknown): void {
    if (isOperatorFault(error) && !WRONG_REQUEST.includes(error.code)) this.onInterrupted(action, error);
  }

  /** For an error that no request has caused. */
  onInterrupted(action: string, error: unknown): void {
    if (!isOperatorFault(error) || IN_USE.includes(error.code)) return;
    if (error.code === "CRYPTO") this.#log.callbackFailure("cryptoKeyReader", error);
    else if (this.#hasOwnCredentials || NEVER_THE_CALLERS.includes(error.code)) {
      // The client's remedy names options that the gateway does not have.
      const hint = error.code === "INCOMPATIBLE_SCHEMA" ? SCHEMA_HINT : "";
      this.#log.refusal(`the WebSocket gateway could not ${action}${hint}`, error);
    }
  }

  /** For an unexpected error from a definition's validator or key function. */
  onDefinitionFailed(error: unknown): void {
    this.#log.callbackFailure("a topic definition in allowTopics", error);
  }

  /** For a stored value that its topic's definition rejects. */
  onInvalidValue({ topic, messageId }: Message<unknown>, cause: unknown): void {
    // A client error is printed without its stack, which only helps if the application's code has thrown.
    const error = isOwnException(cause) ? cause : new SchemaSerializationError(reasonOf(cause), { topic, cause });
    const id = messageId.toString();
    const what = `the WebSocket gateway withheld an invalid message, ${id} of ${topic}`;
    const fields = { topic, messageId: id };
    this.#log.failure("skipped message", "PULSEWIRE_SKIPPED_MESSAGE", what, error, { level: "warn", fields });
  }

  /** For an error that ends a session. A PulsarError is printed at its source, and any other is a bug. */
  onSessionFailed(error: unknown): void {
    if (PulsarError.isPulsarError(error)) return;
    this.#log.failure("session failure", "PULSEWIRE_SESSION_FAILED", "a WebSocket session failed", error);
  }
}
