import { isScalable, parentTopicOf, RETRY_SUFFIX } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../../core/client-context.ts";
import { fetchLayout } from "../../topics/layout-watch.ts";
import { parseTopic } from "../../topics/topic-partitions.ts";
import { hasCode } from "../../util/has-code.ts";

/**
 * Finds out whether retry topics exist, without creating them. An instance lists each namespace at most once. The
 * search needs no grant.
 */
export class RetryTopicSearch {
  readonly #context: ClientContext;
  readonly #signal: AbortSignal;
  readonly #prefersList: boolean;
  readonly #lists: Map<string, Promise<ReadonlySet<string>>> = new Map();

  /** @param prefersList whether the role is known to be allowed to list the namespace */
  constructor(context: ClientContext, signal: AbortSignal, prefersList: boolean) {
    this.#context = context;
    this.#signal = signal;
    this.#prefersList = prefersList;
  }

  /** Rejects like a lookup. Over HTTP, an older broker reports a missing topic as one without partitions. */
  async mayExist(topic: string): Promise<boolean> {
    const request = { signal: this.#signal, autoCreate: false };
    try {
      if (isScalable(topic)) await fetchLayout(topic, this.#context, request);
      else if (await this.isSafeToLookUp(topic)) await this.#context.lookup.partitions(topic, request);
      else return false;
      return true;
    } catch (error) {
      if (hasCode(error, "TOPIC_NOT_FOUND")) return false;
      throw error;
    }
  }

  /** An older broker may create the topic that it is asked about, so it must list the topic first. */
  async isSafeToLookUp(topic: string): Promise<boolean> {
    return (!this.#prefersList && (await this.#canForbidCreation(topic))) || this.#isListed(topic);
  }

  async #canForbidCreation(topic: string): Promise<boolean> {
    const connection = await this.#context.serviceConnector?.connect(topic, { signal: this.#signal });
    return connection === undefined || connection.features.supportsGetPartitionedMetadataWithoutAutoCreation === true;
  }

  async #isListed(topic: string): Promise<boolean> {
    const namespace = parseTopic(topic).namespace.toString();
    const list = this.#lists.get(namespace) ?? this.#list(namespace);
    this.#lists.set(namespace, list);
    return (await list).has(topic);
  }

  async #list(namespace: string): Promise<ReadonlySet<string>> {
    const request = { mode: "PERSISTENT", pattern: `.*-${RETRY_SUFFIX}.*`, signal: this.#signal } as const;
    return new Set((await this.#context.lookup.topicsOfNamespace(namespace, request))?.map(parentTopicOf));
  }
}
