import { TopicName } from "@pulsewire/protocol";
import type { TopicSchema } from "./lookup-service.ts";

/** Cache size. The oldest entry is evicted first. */
const MAX_VERSIONS = 1000;

/** Caches schema versions, which are immutable, across all partitions. Misses and failures are not cached. */
export class SchemaVersions {
  readonly #found: Map<string, Promise<TopicSchema | undefined>> = new Map();

  find(
    topic: string,
    version: Uint8Array,
    request: () => Promise<TopicSchema | undefined>,
  ): Promise<TopicSchema | undefined> {
    const key = `${TopicName.parse(topic).partitionedTopic.toString()} ${Buffer.from(version).toString("hex")}`;
    const known = this.#found.get(key);
    if (known !== undefined) return known;
    const pending = request();
    const forget = (): void => {
      if (this.#found.get(key) === pending) this.#found.delete(key);
    };
    if (this.#found.size >= MAX_VERSIONS) {
      for (const oldest of this.#found.keys()) {
        this.#found.delete(oldest);
        break;
      }
    }
    this.#found.set(key, pending);
    pending.then((schema) => {
      if (schema === undefined) forget();
    }, forget);
    return pending;
  }
}
