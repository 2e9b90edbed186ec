import type { BrokerCore } from "../core/broker-core.ts";

const PATH = "/counters/producer-names";

interface Generator {
  readonly prefix: string;
  next: number;
}

const generators = new WeakMap<object, Generator>();

/**
 * Generates a name of the form `<cluster>-<start>-<n>`. The zero-based start count keeps names unique across restarts.
 */
export function generateProducerName({ config, storage }: Pick<BrokerCore, "config" | "storage">): string {
  let generator = generators.get(storage);
  if (generator === undefined) {
    const starts = storage.metadata.get(PATH);
    const start = typeof starts === "number" ? starts : 0;
    storage.metadata.put(PATH, start + 1);
    generator = { prefix: `${config.clusterName}-${start}-`, next: 0 };
    generators.set(storage, generator);
  }
  return `${generator.prefix}${generator.next++}`;
}
