import type { BrokerCore } from "../core/broker-core.ts";
import type { Position } from "../position/position.ts";
import type { Subscription } from "../subscription/subscription.ts";
import type { PersistentTopic, SubscribeRequest } from "./topic.ts";

export interface SubscriptionFactories {
  /** Loads the stored subscriptions. */
  open(core: BrokerCore, topic: PersistentTopic): Iterable<Subscription>;
  durable(
    core: BrokerCore,
    topic: PersistentTopic,
    name: string,
    start: Position | "earliest" | "latest",
    properties: Readonly<Record<string, string>>,
    readCompacted: boolean,
  ): Subscription;
  reader(core: BrokerCore, topic: PersistentTopic, name: string, request: SubscribeRequest): Subscription;
}
