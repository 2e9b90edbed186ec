import { type MessageId, TopicName, toBigInt } from "@pulsewire/protocol";
import { memberTemplateOf, memberTopicOf, parentTopicOf } from "@pulsewire/protocol/internal";
import type { BrokerCore } from "../core/broker-core.ts";
import { BrokerError } from "../errors.ts";
import type { Entry } from "../storage/entry.ts";
import type { Subscription } from "../subscription/subscription.ts";
import { isPersistent, type PersistentTopic } from "../topic/persistent-topic.ts";
import type { AttachedProducer, Topic } from "../topic/topic.ts";
import { decodeMessages } from "./decode-messages.ts";
import { clientOf } from "./inspected-client.ts";
import type { InspectedMessage } from "./inspected-message.ts";
import type { InspectedConsumer, InspectedProducer, InspectedSubscription, InspectedTopic } from "./inspected-topic.ts";
import { type WaitOptions, waitUntil } from "./wait-until.ts";

/** A live view that remains valid across broker restarts. */
export type InspectedCore = Pick<BrokerCore, "topics" | "catalog">;

export class TopicView implements InspectedTopic {
  readonly name: string;
  readonly isPersistent: boolean;
  readonly #core: InspectedCore;
  readonly #name: TopicName;
  readonly #members: string | undefined;

  /** @param members adds the topics with this template, such as `jobs={id}=`, as if they were partitions */
  constructor(core: InspectedCore, name: TopicName, members?: string) {
    this.#members = members;
    this.#core = core;
    this.#name = name;
    this.name = name.toString();
    this.isPersistent = name.isPersistent;
  }

  get partitions(): number | undefined {
    return this.#core.catalog.partitions(this.#name);
  }

  get exists(): boolean {
    return this.#core.topics.has(this.#name) || this.partitions !== undefined || this.#memberNames().length > 0;
  }

  get isTerminated(): boolean {
    const topics = this.#topics();
    return topics.length > 0 && topics.every(({ isTerminated }) => isTerminated);
  }

  get entryCount(): number {
    return this.#stored().reduce((sum, { ledger }) => sum + ledger.entryCount, 0);
  }

  get sizeBytes(): number {
    return this.#stored().reduce((sum, { ledger }) => sum + ledger.sizeBytes, 0);
  }

  get producers(): readonly InspectedProducer[] {
    return this.#topics().flatMap(({ name, producers }) => producersOf(name, producers));
  }

  get waitingProducers(): readonly InspectedProducer[] {
    return this.#topics().flatMap(({ name, waitingProducers }) => producersOf(name, waitingProducers));
  }

  get consumers(): readonly InspectedConsumer[] {
    return this.#topics().flatMap((topic) =>
      [...topic.subscriptions.values()].flatMap((each) => consumersOf(topic, each)),
    );
  }

  get subscriptions(): readonly InspectedSubscription[] {
    const names = new Set(this.#topics().flatMap(({ subscriptions }) => [...subscriptions.keys()]));
    return [...names].map((name) => this.subscription(name));
  }

  subscription(name: string): InspectedSubscription {
    const found = this.findSubscription(name);
    if (found !== undefined) return found;
    throw new BrokerError("NOT_FOUND", `${this.name} has no subscription ${JSON.stringify(name)}`);
  }

  async lastMessageId(): Promise<MessageId | undefined> {
    const lasts = (await this.messages()).sort((a, b) => a.publishTimeMs - b.publishTimeMs);
    return lasts.at(-1)?.messageId;
  }

  messages(): Promise<InspectedMessage[]> {
    return this.messagesFrom(() => true);
  }

  async messagesFrom(isWanted: (producerName: string) => boolean): Promise<InspectedMessage[]> {
    // Read all entries before the first await to get a consistent snapshot.
    const entries = this.#stored().flatMap((topic) => entriesOf(topic).map((entry) => ({ name: topic.name, entry })));
    const messages: InspectedMessage[] = [];
    for (const { name, entry } of entries) {
      if (!isWanted(entry.metadata.producerName)) continue;
      for (const message of await decodeMessages(name, entry)) messages.push(message);
    }
    return messages;
  }

  async waitForMessages(count: number, options?: WaitOptions): Promise<InspectedMessage[]> {
    let seen = 0;
    let seenEntries = -1;
    return waitUntil(
      async () => {
        const { entryCount } = this;
        if (entryCount === seenEntries && seen < count) return undefined;
        seenEntries = entryCount;
        const messages = await this.messages();
        seen = messages.length;
        return seen >= count ? messages : undefined;
      },
      () => `${count} messages on ${this.name} (found ${seen})`,
      options,
    );
  }

  async waitForProducers(count: number, options?: WaitOptions): Promise<readonly InspectedProducer[]> {
    return waitUntil(
      () => (this.producers.length === count ? this.producers : undefined),
      () => `${count} producers on ${this.name} (found ${this.producers.length})`,
      options,
    );
  }

  async waitForConsumers(
    subscription: string,
    count: number,
    options?: WaitOptions,
  ): Promise<readonly InspectedConsumer[]> {
    const consumers = (): readonly InspectedConsumer[] => this.findSubscription(subscription)?.consumers ?? [];
    return waitUntil(
      () => (consumers().length === count ? consumers() : undefined),
      () => `${count} consumers on subscription ${subscription} of ${this.name} (found ${consumers().length})`,
      options,
    );
  }

  async waitForBacklog(subscription: string, backlog: number, options?: WaitOptions): Promise<void> {
    const present = (): number | undefined => this.findSubscription(subscription)?.backlog;
    await waitUntil(
      () => (present() === backlog ? true : undefined),
      () =>
        `a backlog of ${backlog} on subscription ${subscription} of ${this.name} (found ${present() ?? "no subscription"})`,
      options,
    );
  }

  /** Counts the entries that the broker holds back until their delivery time. */
  scheduledEntries(subscription: string): number {
    const counts = this.#topics().map(
      ({ subscriptions }) => subscriptions.get(subscription)?.dispatcher?.delayedEntries ?? 0,
    );
    return counts.reduce((sum, count) => sum + count, 0);
  }

  /** See `Dispatcher.skipDelays`. */
  skipDelays(subscription: string): void {
    for (const { subscriptions } of this.#topics()) subscriptions.get(subscription)?.dispatcher?.skipDelays();
  }

  #topics(): readonly Topic[] {
    const count = this.partitions;
    const names =
      count === undefined ? [this.#name] : Array.from({ length: count }, (_, index) => this.#name.partition(index));
    return [...names, ...this.#memberNames()]
      .map((name) => this.#core.topics.get(name))
      .filter((topic) => topic !== undefined);
  }

  #memberNames(): TopicName[] {
    if (this.#members === undefined) return [];
    const all = this.#core.topics.list(this.#name.namespace, "PERSISTENT");
    return all
      .filter((name) => memberTemplateOf(parentTopicOf(name)) === this.#members)
      .map((name) => TopicName.parse(name));
  }

  #stored(): readonly PersistentTopic[] {
    return this.#topics().filter(isPersistent);
  }

  findSubscription(name: string): InspectedSubscription | undefined {
    const parts = this.#topics().flatMap((topic) => {
      const subscription = topic.subscriptions.get(name);
      return subscription === undefined ? [] : [{ topic, subscription }];
    });
    const first = parts[0]?.subscription;
    if (first === undefined) return undefined;
    const cursors = parts.map(({ topic, subscription: { markDeletePosition, backlog } }) => {
      const { ledgerId, entryId } = markDeletePosition;
      return { topic: topic.name.toString(), markDeletePosition: { ledgerId, entryId }, backlog };
    });
    return {
      name,
      type: parts.map(({ subscription }) => subscription.type).find((type) => type !== undefined),
      isDurable: first.isDurable,
      backlog: cursors.reduce((sum, cursor) => sum + cursor.backlog, 0),
      cursors,
      consumers: parts.flatMap(({ topic, subscription }) => consumersOf(topic, subscription)),
      properties: first.properties,
    };
  }
}

/** Returns the template of a family's members, as `memberTemplateOf` would. */
export function membersOf(family: TopicName): string {
  return memberTopicOf(family.toString(), "{id}");
}

function entriesOf({ ledger }: PersistentTopic): Entry[] {
  const entries: Entry[] = [];
  let entry = ledger.readFrom(ledger.firstPosition());
  while (entry !== undefined) {
    entries.push(entry);
    entry = ledger.readFrom(ledger.next(entry.position));
  }
  return entries;
}

function producersOf(topic: TopicName, producers: readonly AttachedProducer[]): InspectedProducer[] {
  return producers.map(({ producerName, lastSequenceId, connection }) => ({
    ...clientOf(connection),
    name: producerName,
    topic: topic.toString(),
    lastSequenceId: toBigInt(lastSequenceId),
  }));
}

function consumersOf(topic: Topic, { name: subscription, consumers }: Subscription): InspectedConsumer[] {
  return consumers.map(({ consumerName, connection }) => ({
    ...clientOf(connection),
    name: consumerName,
    topic: topic.name.toString(),
    subscription,
  }));
}
