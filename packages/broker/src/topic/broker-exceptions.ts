import { ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";

const BROKER_EXCEPTION = "org.apache.pulsar.broker.service.BrokerServiceException";

/** Prefixes the message with the Java exception class, as Apache Pulsar does for errors from a future. */
export function brokerFailure(
  serverError: ServerFailure["serverError"],
  exception: string,
  message: string,
): ServerFailure {
  return new ServerFailure(serverError, `${BROKER_EXCEPTION}$${exception}: ${message}`);
}

/** The retryable error for a topic that is being unloaded or deleted. */
export function topicFenced(): ServerFailure {
  return new ServerFailure(ServerError.ServiceNotReady, "Topic is temporarily unavailable");
}

export function topicTerminated(): ServerFailure {
  return brokerFailure(ServerError.TopicTerminatedError, "TopicTerminatedException", "Topic was already terminated");
}

/** The admin API's error for deleting a topic with connected clients. */
export function topicInUse(clients: number): ServerFailure {
  const message = `Topic has ${clients} connected producers/consumers`;
  return new ServerFailure(ServerError.MetadataError, message, 412);
}

/** The non-retryable error for a producer that another producer excludes. */
export function producerFenced(message: string): ServerFailure {
  return brokerFailure(ServerError.ProducerFenced, "ProducerFencedException", message);
}
