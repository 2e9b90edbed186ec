import { inspect } from "node:util";
import { HttpException } from "@nestjs/common";
import { RpcException } from "@nestjs/microservices";
import { PulsarError } from "@pulsewire/client";
import { explainFault, failureMessageOf, failureReasonOf, isOperatorFault } from "@pulsewire/client/internal";

/** Describes any thrown value and its causes. Never throws. */
export function reasonOf(error: unknown): string {
  return failureReasonOf(error, detailsOf);
}

/** Like {@link reasonOf}, with the remedy if an operator must act. */
export function explain(error: unknown): string {
  return isOperatorFault(error) ? explainFault(error) : reasonOf(error);
}

/** Describes an error from decoding a payload. The client's own error already says what failed. */
export function decodeReasonOf(error: unknown): string {
  return PulsarError.isPulsarError(error) ? reasonOf(error) : `failed to decode the payload: ${reasonOf(error)}`;
}

/** Leaves out the causes, which a remote caller must not see. Never throws. */
export function messageOf(error: unknown): string {
  return failureMessageOf(error, detailsOf);
}

/** Some Nest exceptions, such as validation errors, have a generic message and keep details in an object or array. */
function detailsOf(error: object): string | undefined {
  const held = error instanceof HttpException ? error.getResponse() : undefined;
  const more = error instanceof RpcException ? error.getError() : held;
  if (typeof more !== "object" || more === error) return undefined;
  if (!("message" in more)) return inspect(more, { breakLength: Number.POSITIVE_INFINITY });
  return Array.isArray(more.message) ? more.message.map(messageOf).join("; ") : undefined;
}
