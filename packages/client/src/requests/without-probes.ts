import { unmonitored } from "../monitoring/unmonitored.ts";
import type { CallOptions } from "../options/call-options.ts";
import type { ProducerOptions } from "../producer/producer-options.ts";
import type { Attacher } from "./producers.ts";

/** Creates producers that the probes ignore, because the other side of a request chooses their topic. */
export function withoutProbes(client: Attacher): Pick<Attacher, "createProducer"> {
  const createProducer = async (options: ProducerOptions, call?: CallOptions): Promise<unknown> =>
    unmonitored(await client.createProducer(options, call));
  return { createProducer } as Attacher;
}
