import { isIssuerOutage } from "@pulsewire/protocol/internal";
import { PulsarError, type PulsarErrorCode } from "../errors.ts";
import { isEncryptionRefusal } from "./encryption-refusal.ts";
import { failureReasonOf } from "./failure-reason.ts";
import { namesMissingGrant } from "./missing-grant.ts";

/** The errors that last until an operator acts. A remedy is undefined if the error's message already has one. */
const REMEDIES: Readonly<Partial<Record<PulsarErrorCode, string | undefined>>> = {
  AUTHENTICATION: "give this instance credentials that the cluster accepts, and check that they have not expired",
  TLS: "check the service URL's scheme, the tls options and the brokers' certificates",
  AUTHORIZATION: "grant this instance's role access to the topic or its namespace",
  INCOMPATIBLE_SCHEMA: undefined,
  TOPIC_NOT_FOUND: "create the topic, or correct its name",
  SUBSCRIPTION_NOT_FOUND: "create the subscription, or correct its name",
  TOPIC_TERMINATED: "use another topic",
  NOT_ALLOWED: "change the options, or the policy that forbids them",
  PRODUCER_BLOCKED_QUOTA_EXCEEDED: "consume or clear the topic's backlog, or raise its quota",
  PRODUCER_BUSY: undefined,
  PRODUCER_FENCED: "close the producer that has exclusive access, or change accessMode",
  CONSUMER_BUSY: undefined,
  CRYPTO: "check the encryption keys and cryptoKeyReader",
};

/** Whether an error lasts until an operator changes the credentials, a grant, a schema, a policy or a topic. */
export function isOperatorFault(error: unknown): error is PulsarError {
  return PulsarError.isPulsarError(error) && (error.code in REMEDIES || isEncryptionRefusal(error));
}

/** Whether an error means that no new connection can work with the client's credentials or certificates, or without a token. */
export function refusesCredentials(error: unknown): error is PulsarError {
  return (
    PulsarError.isPulsarError(error) &&
    (error.code === "AUTHENTICATION" || error.code === "TLS" || isIssuerOutage(error))
  );
}

/** Describes any thrown value for an operator, with the remedy if one is known. Never throws. */
export function explainFault(error: unknown): string {
  const reason = failureReasonOf(error);
  const remedy = isOperatorFault(error) && !namesMissingGrant(error) ? REMEDIES[error.code] : undefined;
  return remedy === undefined ? reason : `${reason}; ${remedy}`;
}
