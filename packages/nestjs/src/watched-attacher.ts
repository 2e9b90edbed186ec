import type { CallOptions, ProducerOptions, PulsarError } from "@pulsewire/client";
import type { Attacher } from "./connection.ts";
import { pollRefusal, watchReconnects } from "./refusals.ts";

/**
 * Returns an attacher whose producers report the refusals that the client retries, as after a revoked grant. Their
 * sends would only time out, much later.
 *
 * @param client the client behind `attacher`
 */
export function watchProducers(
  attacher: Attacher,
  client: object,
  onRefused: (topic: string, error: PulsarError) => void,
): Attacher {
  const createProducer = async (options: ProducerOptions<unknown>, call?: CallOptions): Promise<unknown> => {
    const report = (error: PulsarError): void => onRefused(options.topic, error);
    const stop = pollRefusal(client, options.topic, report);
    try {
      const producer = await attacher.createProducer(options, call);
      watchReconnects(client, producer, report);
      return producer;
    } finally {
      stop();
    }
  };
  const subscribe = (...args: Parameters<Attacher["subscribe"]>): unknown => attacher.subscribe(...args);
  return { createProducer, subscribe } as Attacher;
}
