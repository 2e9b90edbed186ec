import { ProtocolError, ServerError } from "@pulsewire/protocol";
import { BrokerError, type BrokerErrorCode } from "../errors.ts";
import { ServerFailure } from "../server-failure.ts";

/** Converts server and protocol errors to `BrokerError`. Returns other errors unchanged. */
export function toBrokerError(error: unknown): unknown {
  if (error instanceof ServerFailure) return new BrokerError(codeOf(error), error.message, { cause: error });
  if (ProtocolError.isProtocolError(error)) return new BrokerError("INVALID_OPTIONS", error.message, { cause: error });
  return error;
}

function codeOf({ serverError, httpStatus }: ServerFailure): BrokerErrorCode {
  if (httpStatus === 409) return "ALREADY_EXISTS";
  if (httpStatus === 404) return "NOT_FOUND";
  if (serverError === ServerError.TopicNotFound || serverError === ServerError.SubscriptionNotFound) return "NOT_FOUND";
  return "NOT_ALLOWED";
}
