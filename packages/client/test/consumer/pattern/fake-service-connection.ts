import type { CommandWatchTopicList } from "@pulsewire/protocol";
import { topicListHash } from "@pulsewire/protocol";
import type { TopicListHandler } from "../../../src/connection/connection.ts";
import { type NotConnectedError, NotSupportedError } from "../../../src/errors.ts";
import { FakeConsumerConnection } from "../fake-consumer-connection.ts";

/** A fake connection that supports topic list watchers. */
export class FakeServiceConnection extends FakeConsumerConnection {
  override readonly features: { readonly supportsTopicWatchers: boolean };
  readonly watches: CommandWatchTopicList[] = [];
  #watcher: TopicListHandler | undefined;

  /** @param topics returns the full names that the watcher reports */
  constructor(topics: () => readonly string[], supportsTopicWatchers = true) {
    super();
    this.features = { supportsTopicWatchers };
    this.answers.set("WATCH_TOPIC_LIST", (body) => {
      if (!supportsTopicWatchers) return Promise.reject(new NotSupportedError("no topic watchers"));
      const watch = body as CommandWatchTopicList;
      this.watches.push(watch);
      const topicsHash = topicListHash(topics());
      return { topic: watch.topicsHash === topicsHash ? [] : topics(), topicsHash };
    });
  }

  override attachTopicListWatcher(_watcherId?: number, handler?: TopicListHandler): void {
    this.#watcher = handler;
  }

  override detachTopicListWatcher(): void {
    this.#watcher = undefined;
  }

  get hasWatcher(): boolean {
    return this.#watcher !== undefined;
  }

  /** Delivers a WATCH_TOPIC_UPDATE. */
  sendUpdate(newTopics: readonly string[], deletedTopics: readonly string[] = []): void {
    this.#watcher?.onTopicListUpdate({ watcherId: 0, newTopics, deletedTopics, topicsHash: "" });
  }

  override close(error?: NotConnectedError): void {
    const watcher = this.#watcher;
    this.#watcher = undefined;
    super.close(error);
    if (watcher !== undefined && error !== undefined) watcher.onConnectionClosed(error);
  }
}
