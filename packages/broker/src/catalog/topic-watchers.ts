import type { NamespaceName, TopicName } from "@pulsewire/protocol";
import type { Logger } from "@pulsewire/protocol/internal";

type OnChange = (created: readonly string[], deleted: readonly string[]) => void;

/** Listeners for topic creation and deletion, by namespace. */
export class TopicWatchers {
  readonly #byNamespace = new Map<string, Set<{ readonly onChange: OnChange }>>();
  readonly #logger: Logger;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Returns an idempotent unsubscribe function. */
  add(namespace: NamespaceName, onChange: OnChange): () => void {
    const key = namespace.toString();
    const watchers = this.#byNamespace.get(key) ?? new Set();
    this.#byNamespace.set(key, watchers);
    const watcher = { onChange };
    watchers.add(watcher);
    return () => {
      watchers.delete(watcher);
      if (watchers.size === 0 && this.#byNamespace.get(key) === watchers) this.#byNamespace.delete(key);
    };
  }

  /** Reports a completed change to topics in one namespace. Like Pulsar, reports only persistent topics. */
  notify(change: "created" | "deleted", topics: readonly TopicName[]): void {
    const stored = topics.filter((topic) => topic.isPersistent);
    const [first] = stored;
    if (first === undefined) return;
    const names = stored.map((topic) => topic.toString());
    for (const { onChange } of Array.from(this.#byNamespace.get(first.namespace.toString()) ?? [])) {
      try {
        if (change === "created") onChange(names, []);
        else onChange([], names);
      } catch (error) {
        this.#logger.error("Topic watcher failed", { namespace: first.namespace.toString(), error });
      }
    }
  }
}
