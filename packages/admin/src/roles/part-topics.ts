// Lists what each part of the client needs, from the options that create it. Nothing here connects.
import {
  type ConsumerOptions,
  type FamilyWorkerOptions,
  InvalidConfigurationError,
  type NamespaceDeclaration,
  type ProducerOptions,
  type ReaderOptions,
  type Schema,
  type TableViewOptions,
  type TopicDeclaration,
  type WorkerSettings,
} from "@pulsewire/client";
import {
  applyDefinition,
  asTopicList,
  callerNeeds,
  consumerNeeds,
  deadLetterTopicsOf,
  familyOf,
  handlingNeeds,
  isTopicNeed,
  OptionReader,
  planWorker,
  producerNeed,
  readerNeed,
  resolveCallerOptions,
  resolveConsumerOptions,
  resolveProducerOptions,
  resolveReaderOptions,
  TRANSACTION_NEED,
  tableViewNeed,
} from "@pulsewire/client/internal";
import type { CallerOptions } from "@pulsewire/client/requests";
import {
  invalidOption,
  isFamily,
  isText,
  isUnknownOption,
  type OptionProblem,
  plainTopicOf,
  type TopicOption,
  unknownOption,
} from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";

/** @inline */
type Topic = string | TopicDefinition;

const VIEW_OPTIONS: readonly string[] = Object.keys({
  requireCompaction: true,
  unreadableMessageListener: true,
} satisfies Record<Exclude<keyof TableViewOptions, keyof ReaderOptions>, true>);

/**
 * Returns what `client.createWorker(options)` needs: its topics, retry topic, dead letter topic and crash topic, with
 * their subscriptions, grants and schema. The handler is optional. For a family, it lists those of the plain topic, and
 * its namespace's grants cover the tenants.
 *
 * The topics of a `topicsPattern` are unknown, so they are left out. Its grant on the namespace is part of the dead letter
 * topic's entry, so with `deadLetter: false`, list it with {@link consumerTopics}.
 *
 * @throws InvalidConfigurationError listing every invalid option
 */
export function workerTopics<T>(
  options: (WorkerSettings<T, TopicOption<T>> | Omit<FamilyWorkerOptions<T>, "handler">) & {
    readonly handler?: unknown;
    readonly batch?: unknown;
  },
): TopicDeclaration[] {
  const complete = { ...options, handler: () => {} };
  return asTopicList(handlingNeeds(planWorker(complete)));
}

/**
 * Returns what `client.createProducer(options)` needs. It also covers `request.pulsar.publish()` in Express. For a
 * family or one of its members, it returns what publishing to any tenant needs, so it also covers a route that picks one.
 *
 * @throws InvalidConfigurationError
 */
export function producerTopics<T>(options: ProducerOptions<T, Topic>): TopicDeclaration[] {
  const { topic, initialSubscriptionName, accessMode, encryptionKeys } = options ?? {};
  const single = isFamily(topic) ? { ...options, topic: plainTopicOf(topic) } : options;
  return topicsOf("producer options", single, "producer").map((each) =>
    producerNeed({ ...each, ...(familyOf(topic) && { topic }), initialSubscriptionName, accessMode, encryptionKeys }),
  );
}

/**
 * Returns what `client.createReader(options)` needs.
 *
 * @throws InvalidConfigurationError
 */
export function readerTopics<
  Options extends {
    readonly topic?: Topic | undefined;
    readonly topics?: readonly Topic[] | undefined;
    // biome-ignore lint/suspicious/noExplicitAny: the value's type does not matter here.
    readonly schema?: Schema<any> | undefined;
  },
>(options: Options): TopicDeclaration[] {
  return topicsOf("reader options", options, "reader").map(({ topic, schema }) => readerNeed(topic, schema));
}

/**
 * Returns what `client.createTableView(options)` needs: a reader's grant, and compaction.
 *
 * @throws InvalidConfigurationError
 */
export function tableViewTopics<T>(options: TableViewOptions<T, Topic>): TopicDeclaration[] {
  const { requireCompaction } = options ?? {};
  return topicsOf("table view options", options, "reader").map((each) => tableViewNeed({ ...each, requireCompaction }));
}

/**
 * Returns what `client.subscribe(options)` needs, including its retry and dead letter topics. The topics of a
 * `topicsPattern` are unknown, so they are left out, and so are the names of `useLegacyTopics`.
 *
 * @param partitions of each consumed topic. Only needed for a `deadLetterPolicy` without `deadLetterTopic` or
 * `retryEnable`, because each partition then has its own dead letter topic. Default 0.
 * @throws InvalidConfigurationError listing every invalid option
 */
export function consumerTopics<T>(
  options: ConsumerOptions<T, Topic>,
  partitions: number = 0,
): (TopicDeclaration | NamespaceDeclaration)[] {
  const read = new OptionReader("consumerTopics() arguments", { partitions });
  read.integer("partitions", { default: 0, min: 0, max: 100_000 });
  read.finish();
  const named = applyDefinition("consumer options", options) as ConsumerOptions<unknown>;
  const { deadLetterPolicy, retryEnable } = resolveConsumerOptions(named, Math.random);
  const needs = consumerNeeds(named, deadLetterTopicsOf(named, partitions));
  if (deadLetterPolicy === undefined || deadLetterPolicy.deadLetterTopic !== undefined || retryEnable) return needs;
  // The count is declared, so that a topic of the other kind is reported.
  const sources = needs.length - deadLetterTopicsOf(named, partitions).length;
  return needs.map((need, index) => (index < sources && isTopicNeed(need) ? { ...need, partitions } : need));
}

/**
 * Returns what `createCaller(options)` needs: the requests in `checkRoutes`, and the `replyTopic`. The grants between the
 * caller and a service follow once both are in one {@link ClusterDeclaration}.
 *
 * @throws InvalidConfigurationError listing every invalid option, or if `checkRoutes` is missing
 */
export function callerTopics(options: Omit<CallerOptions, "client">): TopicDeclaration[] {
  const client = { createProducer() {}, subscribe() {} } as unknown as CallerOptions["client"];
  const resolved = resolveCallerOptions({ ...options, client });
  if (resolved.routes.length > 0) return callerNeeds(resolved);
  const problem = invalidOption("checkRoutes", options.checkRoutes, "the requests that the caller sends");
  throw new InvalidConfigurationError("caller options", [problem]);
}

/** Returns the grant that `client.transaction()` needs, in addition to those of its producers and consumers. */
export function transactionTopics(): NamespaceDeclaration[] {
  return [{ ...TRANSACTION_NEED }];
}

function topicsOf(
  subject: string,
  options: object,
  part: "producer" | "reader",
): { topic: string; schema: Schema<unknown> | undefined }[] {
  const named = applyDefinition<{ topics?: string[]; schema?: Schema<unknown> }>(subject, options);
  const read = new OptionReader(subject, named);
  const areNames = (value: unknown): value is string[] => Array.isArray(value) && value.every(isText);
  const topics = read.has("topics")
    ? read.required("topics", [], areNames, "an array of topics")
    : [read.requiredText("topic")];
  read.skip(...Object.keys(named ?? {}));
  read.addProblems(unknownOptions(named, part));
  read.finish();
  return topics.map((topic) => ({ topic, schema: named.schema }));
}

/** Returns only unknown names, because a list may omit what it does not need, such as a start position or a key reader. */
function unknownOptions(options: object, part: "producer" | "reader"): OptionProblem[] {
  const complete = { ...options, topic: "t", topics: undefined };
  try {
    if (part === "producer") resolveProducerOptions(complete);
    else resolveReaderOptions(complete, Math.random);
    return [];
  } catch (error) {
    if (!(error instanceof InvalidConfigurationError)) throw error;
    const unknown = error.problems.filter(isUnknownOption);
    if (part === "producer") return unknown;
    // A table view is a reader, so readerTopics() takes its options too.
    return unknown
      .filter(({ option }) => !VIEW_OPTIONS.includes(option))
      .map((problem) => ({ ...unknownOption("", problem.option, VIEW_OPTIONS), ...problem }));
  }
}
