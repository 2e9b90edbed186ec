import { CONSUMER_PARAMETERS, formatEndpointPath, MAX_RECEIVER_QUEUE_SIZE } from "@pulsewire/protocol/websocket";
import { OptionReader } from "../options/option-reader.ts";
import { toQuery } from "../options/query.ts";
import { parseTopic, readTopic, type Topic } from "../options/topic.ts";
import { readSchema, type Schema } from "../schema/schema.ts";
import { LONGEST_MS } from "../util/clock.ts";
import type { MessageDecryptor } from "./message-decryptor.ts";

/** How the consumers of a subscription share its messages. */
export type SubscriptionType = "Exclusive" | "Failover" | "Shared" | "Key_Shared";
/** Whether a subscription outlives its consumers. */
export type SubscriptionMode = "Durable" | "NonDurable";
/** Where a subscription that does not exist yet starts. */
export type SubscriptionInitialPosition = "Latest" | "Earliest";
/** What becomes of a message that cannot be decrypted. */
export type CryptoFailureAction = "FAIL" | "DISCARD" | "CONSUME";

/** When and where messages that were delivered too often are put aside. */
export interface DeadLetterPolicy {
  /** Negative acknowledgements and ack timeouts that still lead to a redelivery, at least 1. A crash is not counted. */
  readonly maxRedeliverCount: number;
  /** Default `<topic>-<subscription>-DLQ`. */
  readonly deadLetterTopic?: string | undefined;
  /**
   * Durable subscription to create on the dead letter topic, so that the broker keeps the dead letters. Default none, which
   * logs a warning. Apache Pulsar's own WebSocket service ignores it: create the subscription yourself there.
   */
  readonly initialSubscriptionName?: string | undefined;
}

/** Options of `client.subscribe`: of one topic, of several, or of all that match a pattern. */
export type ConsumerOptions<T = Uint8Array> =
  | (ConsumerSettings<T> & {
      /** Topic to consume from, e.g. `orders` or `persistent://tenant/namespace/orders`. */
      readonly topic: string;
      readonly topics?: undefined;
      readonly topicsPattern?: undefined;
    })
  | (ConsumerSettings<T> & {
      /** Topics to consume from, at least one. */
      readonly topics: readonly string[];
      readonly topic?: undefined;
      readonly topicsPattern?: undefined;
    })
  | (ConsumerSettings<T> & {
      /** Java regular expression for the full names of topics of one namespace: `persistent://public/default/orders-.*`. */
      readonly topicsPattern: string;
      readonly topic?: undefined;
      readonly topics?: undefined;
    });

/** Options of every consumer. Durations are in milliseconds. */
export interface ConsumerSettings<T = Uint8Array> {
  /** Name of the subscription. */
  readonly subscription: string;
  /** Default "Exclusive". */
  readonly subscriptionType?: SubscriptionType | undefined;
  /** Default "Durable". */
  readonly subscriptionMode?: SubscriptionMode | undefined;
  /** Default "Latest". */
  readonly subscriptionInitialPosition?: SubscriptionInitialPosition | undefined;
  /** Name in the broker's statistics. By default the service gives one. */
  readonly consumerName?: string | undefined;
  /** Default 0, the highest. Shared: lower ones get messages when the others are busy. Failover: who is active. */
  readonly priorityLevel?: number | undefined;
  /** How payloads become values. Default `Schema.bytes`. */
  readonly schema?: Schema<T> | undefined;
  /** Messages that the service sends ahead of the application. Default 1000, from 1 to 1000. */
  readonly receiverQueueSize?: number | undefined;
  /**
   * How the service is told that there is room. Default false: by acknowledgements, so that never more than
   * `receiverQueueSize` messages are unacknowledged. True: by permits, which this client gives as messages are taken. Always
   * so with `ackTimeoutMs` and `decryption`, and where messages do not come again: else messages that are never
   * acknowledged would fill the window for good.
   */
  readonly pullMode?: boolean | undefined;
  /** Milliseconds after which a message that is not acknowledged comes again. Default 0: never; else at least 1000. */
  readonly ackTimeoutMs?: number | undefined;
  /** Milliseconds after which a negatively acknowledged message comes again. Default 60 000. */
  readonly negativeAckRedeliveryDelayMs?: number | undefined;
  /** Puts aside what was delivered too often. Off by default. Has no effect on Exclusive and Failover, which do not count. */
  readonly deadLetterPolicy?: DeadLetterPolicy | undefined;
  /** Decrypts messages here. Default none. */
  readonly decryption?: MessageDecryptor | undefined;
  /**
   * What becomes of a message that cannot be decrypted. Default "FAIL": it is not handed out and stays on the subscription.
   * "DISCARD": it is acknowledged. "CONSUME": it is handed out as it is, with its `encryptionContext`.
   * A message that was decrypted but cannot be decompressed is never discarded.
   */
  readonly cryptoFailureAction?: CryptoFailureAction | undefined;
}

/** The options with every default filled in. */
export interface ResolvedConsumerOptions<T> {
  /** Undefined with several topics. */
  readonly topic: Topic | undefined;
  /** Path and parameters of each session. */
  readonly path: string;
  readonly subscription: string;
  readonly consumerName: string | undefined;
  readonly schema: Schema<T>;
  readonly receiverQueueSize: number;
  readonly usesPermits: boolean;
  /** Whether messages that were not acknowledged come again after a reconnect. */
  readonly redelivers: boolean;
  readonly deadLetterPolicy: DeadLetterPolicy | undefined;
  readonly decryption: MessageDecryptor | undefined;
  readonly cryptoFailureAction: CryptoFailureAction;
}

/** Fills in the defaults. @throws InvalidConfigurationError listing every option that cannot be used */
export function resolveConsumerOptions<T>(given: ConsumerOptions<T>): ResolvedConsumerOptions<T> {
  const { subscriptionType, subscriptionMode, subscriptionInitialPosition, cryptoFailureAction } = CONSUMER_PARAMETERS;
  const options = new OptionReader("consumer options", given);
  const { topic, selection } = readSelection(options);
  const subscription = options.requiredText("subscription");
  const mode = options.oneOf("subscriptionMode", subscriptionMode.values, subscriptionMode.default);
  const ackTimeoutMillis = options.integer("ackTimeoutMs", 0, 0, LONGEST_MS);
  if (ackTimeoutMillis > 0 && ackTimeoutMillis < 1000) options.problem("ackTimeoutMs", "0 or at least 1000");
  const decryption = options.object<MessageDecryptor>("decryption", ["decrypt"]);
  const action = options.oneOf("cryptoFailureAction", cryptoFailureAction.values, cryptoFailureAction.default);
  const redelivers = topic?.endpoint.domain !== "non-persistent" && mode === "Durable";
  const wantsPermits = options.boolean("pullMode", false);
  const usesPermits = wantsPermits || ackTimeoutMillis > 0 || decryption !== undefined || !redelivers;
  const consumerName = options.text("consumerName");
  const receiverQueueSize = options.integer("receiverQueueSize", MAX_RECEIVER_QUEUE_SIZE, 1, MAX_RECEIVER_QUEUE_SIZE);
  const deadLetterPolicy = readDeadLetterPolicy(options);
  const parameters = {
    ackTimeoutMillis,
    subscriptionType: options.oneOf("subscriptionType", subscriptionType.values, subscriptionType.default),
    subscriptionMode: mode,
    subscriptionInitialPosition: options.oneOf(
      "subscriptionInitialPosition",
      subscriptionInitialPosition.values,
      subscriptionInitialPosition.default,
    ),
    receiverQueueSize,
    consumerName,
    priorityLevel: options.integer("priorityLevel", 0, 0),
    ...deadLetterPolicy,
    pullMode: usesPermits,
    negativeAckRedeliveryDelay: options.integer("negativeAckRedeliveryDelayMs", 60_000, 0, LONGEST_MS),
    // Whoever decrypts here needs to see everything.
    cryptoFailureAction: decryption === undefined ? action : "CONSUME",
  } as const;
  const schema = readSchema<T>(options);
  options.finish();
  const endpoint =
    topic === undefined
      ? formatEndpointPath({ kind: "multi-topic-consumer", subscription })
      : formatEndpointPath({ kind: "consumer", ...topic.endpoint, subscription });
  const path = `${endpoint}?${selection}${toQuery(parameters)}`;
  return Object.freeze({
    topic,
    path,
    subscription,
    consumerName,
    schema,
    receiverQueueSize,
    usesPermits,
    redelivers,
    deadLetterPolicy,
    decryption,
    cryptoFailureAction: action,
  });
}

function readSelection(options: OptionReader): { readonly topic: Topic | undefined; readonly selection: string } {
  const given = ["topic", "topics", "topicsPattern"].filter((name) => options.has(name));
  for (const name of given.slice(1)) options.problem(name, `left out with ${given[0]}`);
  const topics = options.value(
    "topics",
    undefined,
    isTopicList,
    "an array of topic names, at least one and without commas",
  );
  const pattern = options.text("topicsPattern");
  options.text("topic");
  if (options.has("topics"))
    return { topic: undefined, selection: `topics=${encodeURIComponent(topics?.join() ?? "")}&` };
  if (pattern !== undefined) return { topic: undefined, selection: `topicsPattern=${encodeURIComponent(pattern)}&` };
  return { topic: readTopic(options), selection: "" };
}

function readDeadLetterPolicy(options: OptionReader): DeadLetterPolicy | undefined {
  if (!options.has("deadLetterPolicy")) return undefined;
  const policy = options.nested("deadLetterPolicy");
  const maxRedeliverCount = policy.integer("maxRedeliverCount", 1, 1);
  if (!policy.has("maxRedeliverCount")) policy.problem("maxRedeliverCount", "an integer from 1");
  const deadLetterTopic = policy.text("deadLetterTopic");
  const initialSubscriptionName = policy.text("initialSubscriptionName");
  policy.finish();
  return { maxRedeliverCount, deadLetterTopic, initialSubscriptionName };
}

function isTopicList(value: unknown): value is readonly string[] {
  const isName = (name: unknown): boolean =>
    typeof name === "string" && !name.includes(",") && parseTopic(name) !== undefined;
  return Array.isArray(value) && value.length > 0 && value.every(isName);
}
