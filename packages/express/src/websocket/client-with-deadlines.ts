import { type CallOptions, ConnectError, type ConsumerOptions, type PulsarClient } from "@pulsewire/client";
import { forwardRegion } from "@pulsewire/client/internal";
import type { GatewayClient } from "@pulsewire/gateway";
import type { Availability } from "../broker/availability.ts";
import { HttpProblem } from "../http/http-problem.ts";

/** Applies `connectTimeoutMs` and `attachTimeoutMs` to the sessions that the gateway opens. */
export function clientWithDeadlines(client: PulsarClient, availability: Availability): GatewayClient {
  const attach: Availability["attach"] = (create, gone) =>
    availability.attach(create, gone).catch((error: unknown) => {
      // The gateway responds to a ConnectError with 503.
      throw HttpProblem.isHttpProblem(error) ? new ConnectError(error.message, { cause: error }) : error;
    });
  const subscribe = (options: ConsumerOptions<unknown>, call?: CallOptions): Promise<unknown> =>
    attach((signal) => client.subscribe(options, { signal }), call?.signal);
  // `attach` closes a late result.
  const lookUp = async (topic: string, signal: AbortSignal) => ({
    names: await client.getPartitionsForTopic(topic, { signal }),
    close: async () => {},
  });
  return {
    ...forwardRegion(client),
    createProducer: (options, call) => attach((signal) => client.createProducer(options, { signal }), call?.signal),
    createReader: (options, call) => attach((signal) => client.createReader(options, { signal }), call?.signal),
    subscribe: subscribe as GatewayClient["subscribe"],
    getPartitionsForTopic: async (topic, call) => (await attach((signal) => lookUp(topic, signal), call?.signal)).names,
    close: (options) => client.close(options),
  };
}
