import { ProtocolError, ServerError } from "@pulsewire/protocol";
import { BrokerError } from "../errors.ts";
import { ServerFailure } from "../server-failure.ts";

/**
 * Maps an exception to the error sent to the client. Returns undefined for an unexpected exception, which the caller
 * logs and reports as UnknownError.
 */
export function toServerFailure(error: unknown): ServerFailure | undefined {
  if (error instanceof ServerFailure) return error;
  if (ProtocolError.isProtocolError(error)) {
    if (error.code === "INVALID_TOPIC_NAME") {
      return new ServerFailure(ServerError.InvalidTopicName, `Invalid topic name: ${error.reason}`);
    }
    if (error.code === "INVALID_SCHEMA") return new ServerFailure(ServerError.IncompatibleSchema, error.reason);
    return undefined;
  }
  if (BrokerError.is(error) && error.code.startsWith("STORAGE_")) {
    return new ServerFailure(ServerError.PersistenceError, error.message);
  }
  return undefined;
}
