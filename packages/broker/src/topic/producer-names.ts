import type { BrokerCore } from "../core/broker-core.ts";
import { dataIdOf } from "../storage/data-id.ts";

const PATH = "/counters/producer-names";

interface Generator {
  readonly prefix: string;
  next: number;
}

const generators = new WeakMap<object, Generator>();

/**
 * Generates a name of the form `<cluster>-<start>-<n>`. The start count keeps names unique across restarts. It begins at
 * the data id, if there is one, because running producers keep the names that earlier data gave them.
 */
export function generateProducerName({ config, storage }: Pick<BrokerCore, "config" | "storage">): string {
  let generator = generators.get(storage);
  if (generator === undefined) {
    const starts = storage.metadata.get(PATH);
    const start = typeof starts === "number" ? starts : (dataIdOf(storage.metadata) ?? 0);
    storage.metadata.put(PATH, start + 1);
    generator = { prefix: `${config.clusterName}-${start}-`, next: 0 };
    generators.set(storage, generator);
  }
  return `${generator.prefix}${generator.next++}`;
}
