import type { CommandWatchTopicList } from "@pulsewire/protocol";
import { topicListHash } from "@pulsewire/protocol";
import { NotSupportedError } from "../../../src/errors.ts";
import { FakeConsumerConnection } from "../fake-consumer-connection.ts";

/** A fake connection that supports topic list watchers. */
export class FakeServiceConnection extends FakeConsumerConnection {
  readonly watches: CommandWatchTopicList[] = [];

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

  get hasWatcher(): boolean {
    return this.watcher !== undefined;
  }

  /** Delivers a WATCH_TOPIC_UPDATE. */
  sendUpdate(newTopics: readonly string[], deletedTopics: readonly string[] = []): void {
    this.watcher?.onTopicListUpdate?.({ watcherId: 0, newTopics, deletedTopics, topicsHash: "" });
  }
}
