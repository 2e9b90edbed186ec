import {
  DEFAULT_MAX_PRODUCERS,
  DEFAULT_REPLY_SUBSCRIPTION,
  DEFAULT_REQUEST_TIMEOUT_MS,
  type Destination,
  isUnstored,
  type ProducerSettings,
  type ReplyTopic,
  resolveProducerOptions,
  routeRequest,
  type SettingsOf,
  temporaryReplyTopic,
  withProducerDefaults,
} from "@pulsewire/client/internal";
import {
  type AnyDefinition,
  escapedIdIn,
  isDefinition,
  isRecord,
  isString,
  parseMemberName,
  type Resolved,
  topicNameOf,
  withDomain,
} from "@pulsewire/protocol/internal";
import { isFromModule, type PulsarConnection } from "../connection.ts";
import { checkDefinition } from "../definitions.ts";
import { nestedOptionProblems } from "../migration/options.ts";
import { OptionReader } from "../option-reader.ts";
import { type PulsarTopicSetup, readTopicSetup } from "../topic-setup.ts";
import { topicOfPattern } from "../wire/topic-of-pattern.ts";

/** Options for {@link PulsarClientProxy}. */
export interface PulsarClientProxyOptions<Topic = string> {
  /** Client options (at least `serviceUrl`), or an existing client that you are responsible for closing. */
  readonly client: PulsarConnection;
  /**
   * The `tenant/namespace` for short topic names and the reply topic. Default `public/default`.
   * With any other, a definition needs a full name.
   */
  readonly namespace?: string | undefined;
  /**
   * Makes `connect()` reject unless the broker responds within `requestTimeoutMs`. If the proxy is a provider, as with
   * `ClientsModule`, the application then fails to start. Default false: connects on the first event or request.
   */
  readonly eagerConnect?: boolean | undefined;
  /**
   * The definitions or topic names that this proxy sends to. `PulsarHealthIndicator.isReady()` is `down` until the broker
   * has accepted a producer for each, which checks its topic, grant and schema. A request's definition also checks the
   * reply topic. List a topic as your calls name it, because a name does not have its definition's schema. Default none.
   *
   * With this option or `replyTopic`, the proxy also gets the start check, unless it has `declareTopics`.
   */
  readonly checkRoutes?: readonly (string | AnyDefinition)[] | undefined;
  /** Milliseconds that `send()` waits for each reply, including time spent connecting. Default 30 000, minimum 1. */
  readonly requestTimeoutMs?: number | undefined;
  /**
   * With false, requests and replies use non-persistent topics, so they are faster and never reach a disk. The service
   * needs the same setting. Events stay stored. A definition's own setting takes precedence. Default true.
   */
  readonly storeRequests?: boolean | undefined;
  /**
   * Options for all producers. Unlike in the client, `blockIfQueueFull` defaults to true. Unless a batching option is
   * set, a batch holds at most 16 messages of one event loop turn, and a request travels alone if it has a key or is
   * among the first 32 pending.
   *
   * This adds no delay, and messages without a key go to each partition in turn.
   *
   * Any batching option restores the client's sizes and delay, here also for requests. Larger batches raise
   * throughput and compress better, but one instance may get a whole burst. For slow handlers, `batchingEnabled: false`
   * spreads events most evenly, at a much lower maximum rate.
   *
   * `sendTimeoutMs` limits `emit()`, including the time to connect. A message that times out before its producer exists
   * is never published, but one that times out later may be.
   *
   * A message whose key comes from its schema is not batched.
   */
  readonly producer?: ProducerSettings | undefined;
  /**
   * Per-topic producer overrides, keyed by pattern or by a definition's name: `[orders.name]`. A definition cannot be
   * combined with a `schema` here, but replaces the `schema` in `producer`. Its `hashingScheme` likewise refuses
   * another one here, and replaces the one in `producer`. A family's entry also applies to its members.
   */
  readonly producers?: Readonly<Record<string, ProducerSettings>> | undefined;
  /**
   * Maximum cached producers. The least recently used one is closed first. Default 1000, minimum 1. The producers of
   * tenants' topics don't count, and close when they are idle.
   */
  readonly maxProducers?: number | undefined;
  /**
   * The topic for replies. Set it if the cluster creates no topics, or grants by topic. All replicas of a service can
   * share one, and each then receives the replies to all of them. The proxy subscribes at start. Default: a temporary
   * topic, `reply-<uuid>`, which the first request creates.
   */
  readonly replyTopic?: string | undefined;
  /**
   * The durable subscription that keeps `replyTopic` from being deleted. Default `caller`. With
   * `subscriptionAuthMode=Prefix` it must start with the role.
   */
  readonly replySubscription?: string | undefined;
  /**
   * Creates `replyTopic` and the topics in `producers` before the first event or request. Implies `eagerConnect`, so
   * `connect()` waits for it. Default: relies on topic auto-creation.
   */
  readonly declareTopics?: PulsarTopicSetup<Topic> | undefined;
}

export interface ResolvedProxyOptions
  extends Resolved<
    Omit<PulsarClientProxyOptions, "producer" | "producers" | "checkRoutes">,
    "replyTopic" | "declareTopics"
  > {
  /** The destinations in `checkRoutes`. */
  readonly routes: readonly Destination[];
  /** The full names of the topics in `producers`. */
  readonly producerTopics: readonly string[];
  readonly settingsOf: SettingsOf;
  /** Whether the topic's producer encodes values with a schema. */
  readonly hasSchema: (topic: string) => boolean;
}

/** Applies defaults. @throws InvalidConfigurationError listing every invalid option */
export function resolveProxyOptions(options: PulsarClientProxyOptions<string | AnyDefinition>): ResolvedProxyOptions {
  const given = options ?? {};
  // A client, or a test's mock of the module's, has members instead of options.
  const isClient = isFromModule(given) || "subscribe" in Object(given.client);
  const problems = nestedOptionProblems({ client: isClient ? {} : given.client, producer: given.producer });
  const read = new OptionReader("PulsarClientProxy options", given, { prefix: "", problems });
  read.client();
  read.rejectSerializers();
  const namespace = read.namespace();
  const declareTopics = readTopicSetup(read, namespace);
  const eagerConnect = read.boolean("eagerConnect", false) || declareTopics !== undefined;
  const requestTimeoutMs = read.int32("requestTimeoutMs", DEFAULT_REQUEST_TIMEOUT_MS);
  const storeRequests = read.boolean("storeRequests", true);
  const maxProducers = read.int32("maxProducers", DEFAULT_MAX_PRODUCERS);
  const producer: ProducerSettings = read.value("producer", {}, isRecord, "an object");
  const producers =
    read.value("producers", undefined, areSettings, "an object of producer options keyed by topic") ?? {};
  const replyTopic = read.text("replyTopic");
  const replySubscription = read.text("replySubscription") ?? DEFAULT_REPLY_SUBSCRIPTION;
  const checkRoutes = read.value("checkRoutes", [], areRoutes, "an array of definitions or topic names");
  read.finish();
  const routes = checkRoutes.map((pattern): Destination => {
    const topic = topicOfPattern(topicNameOf(pattern), namespace);
    checkDefinition(pattern, topic);
    return isDefinition(pattern) ? routeRequest({ topic, definition: pattern }, storeRequests) : { topic };
  });
  const { client } = options;
  const byTopic = new Map(Object.entries(producers).map(([pattern, own]) => [topicOfPattern(pattern, namespace), own]));
  const byUnstoredTopic = new Map([...byTopic].map(([topic, own]) => [withDomain("non-persistent", topic), own]));
  const overridesOf = (topic: string, definition?: AnyDefinition): ProducerSettings | undefined =>
    byTopic.get(topic) ??
    (escapedIdIn(topic) === undefined ? undefined : byTopic.get(parseMemberName(topic)?.family ?? topic)) ??
    (isUnstored(definition, storeRequests) ? byUnstoredTopic.get(topic) : undefined);
  const settingsOf: SettingsOf = (topic, definition) => {
    // The schema for all producers is only a default.
    const shared = definition === undefined ? producer : { ...producer, schema: undefined };
    return withProducerDefaults(topic, shared, definition, overridesOf(topic, definition));
  };
  // Fails at the start, instead of at the first message. A topic's own options may complete the shared ones.
  for (const topic of byTopic.size > 0 ? byTopic.keys() : ["any"])
    resolveProducerOptions({ ...settingsOf(topic), topic });
  const hasSchema = (topic: string): boolean =>
    producer.schema !== undefined || overridesOf(topic)?.schema !== undefined;
  return {
    client,
    namespace,
    eagerConnect,
    requestTimeoutMs,
    storeRequests,
    maxProducers,
    replyTopic,
    replySubscription,
    declareTopics,
    routes,
    producerTopics: [...byTopic.keys()],
    settingsOf,
    hasSchema,
  };
}

/** Each call returns a new temporary topic, unless `replyTopic` is set. */
export function replyTopicOf({
  replyTopic,
  replySubscription,
  namespace,
  declareTopics,
}: ResolvedProxyOptions): ReplyTopic {
  if (replyTopic === undefined) return temporaryReplyTopic(namespace, replySubscription);
  const kind = declareTopics === undefined ? "named" : "declared";
  return { topic: topicOfPattern(replyTopic, namespace), subscription: replySubscription, kind };
}

function areRoutes(value: unknown): value is readonly (string | AnyDefinition)[] {
  return Array.isArray(value) && value.every((route) => isString(route) || isDefinition(route));
}

function areSettings(value: unknown): value is Readonly<Record<string, ProducerSettings>> {
  return isRecord(value) && Object.values(value).every(isRecord);
}
