import { ProtocolError, ServerError } from "@pulsewire/protocol";
import type { Logger } from "@pulsewire/protocol/internal";
import { type ServerErrorCode, ServerFailure } from "../server-failure.ts";
import { type HttpResponse, json } from "./http-exchange.ts";

export function httpError(status: number, reason: string): ServerFailure {
  return new ServerFailure(ServerError.UnknownError, reason, status);
}

export function topicNotFound(topic: { toString(): string }): ServerFailure {
  return new ServerFailure(ServerError.TopicNotFound, `Topic ${topic.toString()} not found`, 404);
}

export function subscriptionNotFound(subscription: string, topic: { toString(): string }): ServerFailure {
  return new ServerFailure(
    ServerError.SubscriptionNotFound,
    `Subscription ${subscription} not found for topic ${topic.toString()}`,
    404,
  );
}

/** Default HTTP statuses for failures that do not specify one. */
const STATUSES: ReadonlyMap<ServerErrorCode, number> = new Map<ServerErrorCode, number>([
  [ServerError.AuthenticationError, 401],
  [ServerError.AuthorizationError, 403],
  [ServerError.ConsumerBusy, 412],
  [ServerError.ServiceNotReady, 503],
  [ServerError.TopicNotFound, 404],
  [ServerError.SubscriptionNotFound, 404],
  [ServerError.ConsumerNotFound, 404],
  [ServerError.TooManyRequests, 429],
  [ServerError.TopicTerminatedError, 406],
  [ServerError.ProducerBusy, 409],
  [ServerError.InvalidTopicName, 412],
  [ServerError.IncompatibleSchema, 409],
  [ServerError.TransactionCoordinatorNotFound, 404],
  [ServerError.TransactionNotFound, 404],
  [ServerError.NotAllowedError, 409],
  [ServerError.ProducerFenced, 409],
]);

/**
 * Converts a handler's error to a response. Logs unexpected errors. Errors are always JSON, and most bad requests get a
 * 4xx status, where Pulsar sometimes returns 500.
 */
export function toResponse(error: unknown, logger: Logger, target: string): HttpResponse {
  if (error instanceof ServerFailure) {
    return reasonResponse(error.httpStatus ?? STATUSES.get(error.serverError) ?? 500, error.message);
  }
  if (error instanceof ProtocolError && error.code === "INVALID_TOPIC_NAME") return reasonResponse(412, error.message);
  logger.error("Admin request failed", { target: target.slice(0, 200), error });
  return reasonResponse(500, error instanceof Error ? error.message : String(error));
}

/** Builds a response in the admin API's error format. */
export function reasonResponse(status: number, reason: string): HttpResponse {
  return json({ reason }, status);
}
