import type { PulsarClient, Reader, ReaderOptions } from "@pulsewire/client";
import type { RequestHandler, Response } from "express";
import type { Availability } from "./broker/availability.ts";
import type { ProducerPools } from "./broker/producer-pools.ts";
import { fullTopicName } from "./broker/topic-name.ts";
import { problemOf } from "./http/problem-of.ts";
import { whenClosed } from "./http/when-closed.ts";
import { toPayload } from "./publish/payload.ts";
import type { RequestPulsar } from "./request-pulsar.ts";

export interface MiddlewareParts {
  readonly client: PulsarClient;
  readonly availability: Availability;
  readonly producers: ProducerPools;
}

export function createMiddleware({ client, availability, producers }: MiddlewareParts): RequestHandler {
  const publish: RequestPulsar["publish"] = async (topic, value, message, options) =>
    producers.publisher.publish(fullTopicName(topic, true), toPayload(value), message, options);
  const producer: RequestPulsar["producer"] = async (topic) => producers.shared.get(fullTopicName(topic, true));
  return (request, response, next) => {
    const reader: RequestPulsar["reader"] = (options) => openReader(options, response, { client, availability });
    request.pulsar = { client, publish, producer, reader };
    next();
  };
}

/** Opens a reader that closes with the response, even if the response ends while it is opening. */
async function openReader<T>(
  options: ReaderOptions<T>,
  response: Response,
  { client, availability }: Pick<MiddlewareParts, "client" | "availability">,
): Promise<Reader<T>> {
  const gone = new AbortController();
  whenClosed(response, () => gone.abort(new Error("the response has ended")));
  try {
    const reader = await availability.attach((signal) => client.createReader(options, { signal }), gone.signal);
    const close = (): void => void reader.close();
    gone.signal.addEventListener("abort", close);
    if (gone.signal.aborted) close();
    return reader;
  } catch (error) {
    throw problemOf(error) ?? error;
  }
}
