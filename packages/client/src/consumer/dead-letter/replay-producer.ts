import type { SchemaInfo } from "@pulsewire/protocol";
import { parentTopicOf } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../../core/client-context.ts";
import type { Message } from "../../message.ts";
import { isSameSchema } from "../../schema/is-registered.ts";
import { SchemaPropertyCache } from "../../schema/schema-property.ts";
import type { ConsumerContext } from "../consumer-context.ts";
import { ReceivedMessage } from "../receiving/received-message.ts";
import { copyMessage, DEAD_LETTER_PROPERTIES } from "./dead-letter-message.ts";
import { DeadLetterProducer } from "./dead-letter-producer.ts";
import { markCopy } from "./other-copies.ts";

export interface ReplaySettings {
  /** From `internalsOf()`. */
  readonly context: ClientContext;
  readonly signal: AbortSignal;
  readonly retryTopic: string;
  /** The retry topic's schemas. */
  readonly versions: readonly SchemaInfo[];
}

/** A dead letter's first location, and the properties that its handler should see. */
export interface ReplayOrigin {
  /** A full name. */
  readonly topic: string;
  readonly subscription: string;
  readonly position: string | undefined;
  readonly isLocal: boolean;
  readonly properties: Readonly<Record<string, string>>;
}

/** Returns dead letters to their subscription's retry topic, as copies that have not failed yet. */
export class ReplayProducer {
  readonly #settings: ReplaySettings;
  readonly #producer: DeadLetterProducer;
  // Producers recognise a schema by its identity.
  readonly #carried: SchemaPropertyCache<SchemaInfo> = new SchemaPropertyCache((info) => info);
  readonly #stored: Map<string, SchemaInfo | undefined> = new Map();
  readonly #checked: WeakSet<SchemaInfo> = new WeakSet();
  #previous: Promise<unknown> = Promise.resolve();

  constructor(settings: ReplaySettings) {
    const { signal, retryTopic: topic } = settings;
    // A client has one context, which its consumers get too.
    const context = settings.context as ConsumerContext;
    this.#settings = settings;
    const options = { topic, batchingEnabled: false, chunkingEnabled: true };
    this.#producer = new DeadLetterProducer({ context, signal, options }, undefined, undefined);
  }

  /** Resolves once the copy is persisted. Rejects like `createProducer` and `send`. */
  async send(deadLetter: Message<unknown>, origin: ReplayOrigin): Promise<void> {
    // Every message waits for the lookups before it, so that none overtakes another.
    const lookup = this.#previous.then(() => this.#schemaOf(deadLetter));
    this.#previous = lookup.catch(() => {});
    const schema = await lookup;
    if (schema !== undefined && !this.#checked.has(schema)) {
      this.#checked.add(schema);
      if (!this.#declares(schema)) this.#producer.carry(schema);
    }
    const copy = { ...copyMessage(deadLetter, { ...origin, isCopy: false }), properties: propertiesOf(origin) };
    await this.#producer.send(markCopy(copy, this.#settings.retryTopic, origin.subscription), deadLetter, schema);
  }

  /**
   * A copy carries a schema that the topic lacks in a property, which only this client reads. A topic with schemas may
   * have a Java consumer, which would then decode a binary payload with the wrong one.
   */
  #declares(schema: SchemaInfo): boolean {
    const { versions } = this.#settings;
    return schema.type === "JSON" ? versions.some((each) => isSameSchema(schema, each)) : versions.length > 0;
  }

  /** Also finds the schema of a message that is null or encrypted, and so was not decoded. */
  async #schemaOf(deadLetter: Message<unknown>): Promise<SchemaInfo | undefined> {
    const { topic, schemaVersion } = deadLetter;
    const entry = ReceivedMessage.entryOf(deadLetter);
    const carried = entry && this.#carried.of(topic, entry.metadata);
    if (carried !== undefined || !schemaVersion?.length) return carried;
    const key = `${Buffer.from(schemaVersion).toString("hex")} ${parentTopicOf(topic)}`;
    // Lookups run one after another, so only their results need to be kept. A failed one is retried by the next message.
    if (!this.#stored.has(key))
      this.#stored.set(key, (await this.#settings.context.lookup.schema(topic, schemaVersion))?.info);
    return this.#stored.get(key);
  }
}

/** With no retries and the whole topic as its origin, a handler sees the message as it was published. */
function propertiesOf({ topic, subscription, position, properties }: ReplayOrigin): Record<string, string> {
  const names = DEAD_LETTER_PROPERTIES;
  const namesPartition = /^\d+:\d+:\d/.test(position ?? "");
  return {
    ...properties,
    [names.realTopic]: namesPartition ? parentTopicOf(topic) : topic,
    [names.realSubscription]: subscription,
    ...(position !== undefined && { [names.originMessageId]: position, [names.oldOriginMessageId]: position }),
    [names.reconsumeTimes]: "0",
  };
}
