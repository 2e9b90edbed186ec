import type { ClientContext } from "../core/client-context.ts";
import { keySharedKeyOf } from "../producer/message-batcher.ts";
import { createMessageRouter, type MessageRouter } from "../producer/message-routing.ts";
import type { OutgoingMessage } from "../producer/outgoing-message.ts";
import type { ResolvedProducerOptions } from "../producer/producer-options.ts";
import { bucketOf, keyHash, type Layout, type Segment } from "../topics/layout.ts";

/** Chooses the segment and bucket of each message. */
export class SegmentRouter<T> {
  /** Routes messages without a key, and all messages until the topic is migrated. */
  readonly #classic: MessageRouter<T>;
  /** Set for SinglePartition. A fixed hash keeps messages without a key in order when their segment splits. */
  readonly #keylessHash: number | undefined;
  readonly #isKeyBased: boolean;

  constructor(options: ResolvedProducerOptions<T>, context: Pick<ClientContext, "clock" | "random">, layout: Layout) {
    this.#classic = createMessageRouter(options, context, layout.active.length);
    if (options.messageRoutingMode === "SinglePartition") this.#keylessHash = Math.floor(context.random() * 2 ** 32);
    this.#isKeyBased = options.batchingType === "KeyBased";
  }

  /**
   * Returns the message's segment, and marks it so that it is only batched with others of its bucket.
   *
   * @param batchName the key from the application's batcher
   */
  route(message: OutgoingMessage, batchName: string, layout: Layout): Segment {
    const { partitionKey: key, orderingKey } = message;
    const routingKey = key ?? orderingKey;
    const hash = routingKey === undefined ? this.#keylessHash : keyHash(routingKey);
    const segment = layout.isClassic || hash === undefined ? this.#byIndex(message, layout) : layout.segmentOf(hash);
    if (segment.isLegacy) return segment;
    const bucketHash = (orderingKey === undefined && key !== undefined ? (hash ?? 0) : keyHash(orderingKey)) & 0xffff;
    message.entryHashes = { entryHashMin: bucketHash, entryHashMax: bucketHash };
    message.batchName = `${bucketOf(segment, bucketHash)} ${this.#isKeyBased ? keySharedKeyOf(message) : batchName}`;
    return segment;
  }

  #byIndex({ partitionKey: key, orderingKey }: OutgoingMessage, layout: Layout): Segment {
    const numPartitions = layout.active.length;
    return layout.active[this.#classic({ value: null, key, orderingKey }, { numPartitions })] ?? layout.segmentOf(0);
  }
}
