import type { TopicName } from "@pulsewire/protocol";
import { isJsonObject, type JsonObject, type JsonValue, type MetadataStore } from "../storage/storage.ts";

/** The metadata documents of a persistent topic. */
export type TopicDocumentKind =
  "compaction" | "compaction-leftover" | "deduplication" | "epoch" | "index" | "transactions";

/** Reads and writes the documents of one topic in the metadata store. */
export class TopicDocuments {
  readonly #metadata: () => MetadataStore;
  readonly #prefix: string;
  #isDeleted = false;

  /** @param metadata resolved lazily, because the broker's services are created before they are wired together */
  constructor(metadata: () => MetadataStore, name: TopicName) {
    this.#metadata = metadata;
    this.#prefix = `/topic-state/${name.restPath}`;
  }

  get(kind: TopicDocumentKind): JsonValue | undefined {
    return this.#metadata().get(`${this.#prefix}/${kind}`);
  }

  /** Returns undefined unless the document is an object. */
  getObject(kind: TopicDocumentKind): JsonObject | undefined {
    const value = this.get(kind);
    return isJsonObject(value) ? value : undefined;
  }

  /** No-op after deletion, so that late writes cannot affect a new topic with the same name. */
  put(kind: TopicDocumentKind, value: JsonValue): void {
    if (!this.#isDeleted) this.#metadata().put(`${this.#prefix}/${kind}`, value);
  }

  delete(kind: TopicDocumentKind): void {
    this.#metadata().delete(`${this.#prefix}/${kind}`);
  }

  deleteAll(): void {
    this.#isDeleted = true;
    const metadata = this.#metadata();
    for (const path of metadata.list(this.#prefix)) {
      // Deeper paths belong to legacy tenant/cluster/namespace/topic names.
      if (!path.slice(this.#prefix.length + 1).includes("/")) metadata.delete(path);
    }
  }
}
