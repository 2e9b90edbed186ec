import type { CommandBodies, Int64 } from "@pulsewire/protocol";
import type { PulsarError } from "../errors.ts";
import type { BrokerUrls, ConsumerHandler, ProducerHandler, TopicListHandler } from "./connection.ts";

// CommandTopicMigrated.ResourceType.Producer
const MIGRATED_PRODUCER = 0;

/** A connection's producers, consumers and topic list watchers, by id. Frames with an unknown id are ignored. */
export class AttachedHandlers {
  readonly #producers: Map<Int64, ProducerHandler> = new Map();
  readonly #consumers: Map<Int64, ConsumerHandler> = new Map();
  readonly #topicListWatchers: Map<Int64, TopicListHandler> = new Map();

  get size(): number {
    return this.#producers.size + this.#consumers.size + this.#topicListWatchers.size;
  }

  attachProducer(id: number, handler: ProducerHandler): void {
    this.#producers.set(id, handler);
  }

  detachProducer(id: number): void {
    this.#producers.delete(id);
  }

  attachConsumer(id: number, handler: ConsumerHandler): void {
    this.#consumers.set(id, handler);
  }

  detachConsumer(id: number): void {
    this.#consumers.delete(id);
  }

  attachTopicListWatcher(id: number, handler: TopicListHandler): void {
    this.#topicListWatchers.set(id, handler);
  }

  detachTopicListWatcher(id: number): void {
    this.#topicListWatchers.delete(id);
  }

  producer(id: Int64): ProducerHandler | undefined {
    return this.#producers.get(id);
  }

  consumer(id: Int64): ConsumerHandler | undefined {
    return this.#consumers.get(id);
  }

  topicListWatcher(id: Int64): TopicListHandler | undefined {
    return this.#topicListWatchers.get(id);
  }

  onCloseProducer(body: CommandBodies["CLOSE_PRODUCER"]): void {
    const handler = this.#producers.get(body.producerId);
    this.#producers.delete(body.producerId);
    handler?.onClosedByBroker(assignedBroker(body));
  }

  onCloseConsumer(body: CommandBodies["CLOSE_CONSUMER"]): void {
    const handler = this.#consumers.get(body.consumerId);
    this.#consumers.delete(body.consumerId);
    handler?.onClosedByBroker(assignedBroker(body));
  }

  onTopicMigrated(body: CommandBodies["TOPIC_MIGRATED"]): void {
    const { brokerServiceUrl, brokerServiceUrlTls } = body;
    const resources = body.resourceType === MIGRATED_PRODUCER ? this.#producers : this.#consumers;
    resources.get(body.resourceId)?.onTopicMigrated({ brokerServiceUrl, brokerServiceUrlTls });
  }

  /**
   * Detaches all handlers and notifies them that the connection closed.
   *
   * @param guard isolates each callback's exceptions
   */
  closeAll(error: PulsarError, guard: (callback: () => void) => void): void {
    const handlers = [...this.#producers.values(), ...this.#consumers.values(), ...this.#topicListWatchers.values()];
    this.#producers.clear();
    this.#consumers.clear();
    this.#topicListWatchers.clear();
    for (const handler of handlers) guard(() => handler.onConnectionClosed(error));
  }
}

function assignedBroker(
  body: CommandBodies["CLOSE_PRODUCER"] | CommandBodies["CLOSE_CONSUMER"],
): BrokerUrls | undefined {
  const { assignedBrokerServiceUrl: brokerServiceUrl, assignedBrokerServiceUrlTls: brokerServiceUrlTls } = body;
  return brokerServiceUrl || brokerServiceUrlTls ? { brokerServiceUrl, brokerServiceUrlTls } : undefined;
}
