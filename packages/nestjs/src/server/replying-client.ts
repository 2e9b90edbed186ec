import type { CallOptions, ProducerOptions, PulsarClient } from "@pulsewire/client";
import { type Attacher, unmonitored } from "@pulsewire/client/internal";

/** Creates producers that the probes ignore, because a caller chooses their topic. */
export function replyingClient(client: PulsarClient): Pick<Attacher, "createProducer"> {
  const createProducer = async (options: ProducerOptions, call?: CallOptions): Promise<unknown> =>
    unmonitored(await client.createProducer(options, call));
  return { createProducer } as Attacher;
}
