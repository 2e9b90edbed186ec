import type { TopicOption } from "@pulsewire/protocol/internal";
import type { CallOptions } from "../../options/call-options.ts";
import type { Consumer } from "../consumer.ts";

/** Options for {@link MultiTopicsConsumer.removeTopic}. */
export interface RemoveTopicOptions extends CallOptions {
  /** Also deletes the topic's subscription, and rejects with the broker's error if that fails. Default false. */
  readonly unsubscribe?: boolean | undefined;
}

/** A consumer whose topics can be added and removed at runtime. */
export interface MultiTopicsConsumer<T> extends Consumer<T> {
  /**
   * Subscribes to all partitions of another topic with the consumer's options. Does nothing if the topic is already
   * consumed, and retries a failed one. Rejects like `client.subscribe`, without affecting the other topics.
   */
  addTopic(topic: TopicOption<T>, call?: CallOptions): Promise<void>;

  /**
   * Flushes a topic's acknowledgements and stops consuming it. Prefetched and unacknowledged messages stay on the
   * subscription, and this consumer can no longer acknowledge them. Does nothing if the topic is not consumed.
   */
  removeTopic(topic: TopicOption<T>, options?: RemoveTopicOptions): Promise<void>;
}
