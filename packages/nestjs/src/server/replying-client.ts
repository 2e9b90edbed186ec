import type { CallOptions, ProducerOptions, PulsarClient } from "@pulsewire/client";
import { type Attacher, internalsOf } from "@pulsewire/client/internal";

/** Creates producers that the probes ignore, because a caller chooses their topic. */
export function replyingClient(client: PulsarClient): Pick<Attacher, "createProducer"> {
  const createProducer = async (options: ProducerOptions, call?: CallOptions): Promise<unknown> => {
    const producer = await client.createProducer(options, call);
    internalsOf(client)?.unmonitored.add(producer);
    return producer;
  };
  return { createProducer } as Attacher;
}
