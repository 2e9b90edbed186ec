// Chooses the dead letter topics of a command, and the subscription that holds the dead letters of each.
import type { SubscriptionStats } from "@pulsewire/admin";
import { MessageId } from "@pulsewire/client";
import { TopicName } from "@pulsewire/protocol";
import {
  isNonPersistent,
  isScalable,
  namespaceTopicsOf,
  PARTITION_SUFFIX,
  parentTopicOf,
} from "@pulsewire/protocol/internal";
import type { Context } from "../../context.ts";
import { CommandError, EXIT } from "../../errors.ts";
import { COMPACTION, compactedEntries, otherClustersOf, unreadCompactedEntries } from "../../holdings.ts";
import { isNothing } from "../../loss.ts";
import { deadLetterTopicsAmong } from "../../messages/dead-letter-topics.ts";
import { existingPartitions, fullName, unlessMissing } from "../../messages/receiving.ts";

export interface TopicFlags {
  readonly subscription?: string;
  readonly sourceTopic?: string;
  readonly sourceSubscription?: string;
}

export interface DeadLetterTopic {
  readonly topic: string;
  /** Undefined if the topic has no durable subscription. */
  readonly subscription: string | undefined;
  /** The partitions that exist, or the topic itself. */
  readonly partitions: readonly Partition[];
  /** Set if the topic also holds the dead letters of other source topics. */
  readonly onlyFrom?: string | undefined;
}

export interface Partition {
  readonly name: string;
  /** The durable ones. */
  readonly subscriptions: ReadonlyMap<string, SubscriptionStats>;
  /** The last entry when the command started. A replayed message may fail again and return after it. */
  readonly end: MessageId;
  readonly ledgerIds: readonly bigint[];
  readonly otherClusters: readonly string[];
}

const BY_SOURCE = "--source-topic and --source-subscription";
/** A larger number in a name is not taken for a partition index. */
const MAX_PARTITIONS = 100_000;
/** Also matches inside a name, as in `orders-partition-0-billing-DLQ`. */
const PARTITION = new RegExp(`${PARTITION_SUFFIX}(\\d+)(?=-|$)`, "g");

export async function chooseTopics(
  context: Context,
  given: string | undefined,
  { subscription, sourceTopic, sourceSubscription }: TopicFlags,
): Promise<DeadLetterTopic[]> {
  let names: Pick<DeadLetterTopic, "topic" | "onlyFrom">[];
  if (given === undefined && sourceTopic !== undefined && sourceSubscription !== undefined) {
    names = await findBySource(context, classicName(sourceTopic), sourceSubscription);
  } else if (given !== undefined && sourceTopic === undefined && sourceSubscription === undefined) {
    names = [{ topic: classicName(given) }];
    if (isNonPersistent(given))
      throw new CommandError(`${given} is non-persistent, so it keeps no dead letters`, EXIT.usage);
  } else throw new CommandError(`pass either a dead letter topic, or both ${BY_SOURCE}`, EXIT.usage);

  const topics = await Promise.all(
    names.map(async (each) => ({ ...each, partitions: await partitionsOf(context, each.topic) })),
  );
  const isKnown = topics.some(({ partitions }) =>
    partitions.some((each) => each.subscriptions.has(subscription ?? "")),
  );
  return topics.map((each) => ({ ...each, subscription: chooseSubscription(each, subscription, isKnown) }));
}

function classicName(topic: string): string {
  // Brokers do not report which entries of a segment are acknowledged.
  if (!isScalable(topic)) return fullName(topic);
  const advice = `use "read" or "consume" on the dead letter topic, and pipe into "produce"`;
  throw new CommandError(`${topic} is a scalable topic; ${advice}`, EXIT.usage);
}

async function findBySource(
  context: Context,
  source: string,
  subscription: string,
): Promise<Pick<DeadLetterTopic, "topic" | "onlyFrom">[]> {
  const { admin, signal, terminal } = context;
  if (parentTopicOf(source) !== source) {
    throw new CommandError(`--source-topic takes a whole topic, such as ${parentTopicOf(source)}`, EXIT.usage);
  }
  const names = await topicsBeside(context, source);
  // Counted from the names, because dead letter topics outlive their source.
  const partitions = [...names]
    .filter((name) => name.startsWith(source))
    .flatMap((name) => [...name.matchAll(PARTITION)].map(([, index]) => Number(index) + 1))
    .reduce((most, count) => (count > MAX_PARTITIONS ? most : Math.max(most, count)), 0);
  const own = deadLetterTopicsAmong(names, source, subscription, partitions).filter((name) => !isNonPersistent(name));
  const shared = namespaceTopicsOf("persistent", TopicName.parse(source).namespace.toString(), subscription);
  const found = [
    ...own.map((topic) => ({ topic })),
    ...(names.has(shared.deadLetterTopic) ? [{ topic: shared.deadLetterTopic, onlyFrom: source }] : []),
  ];
  if (own.length > 0) return found;
  // A misspelled name must not look like a subscription without dead letters.
  const lists = (await existingPartitions(context, source)).map((partition) =>
    unlessMissing(admin.topics.getSubscriptions(partition, { signal })),
  );
  if (!(await Promise.all(lists)).flat().includes(subscription)) {
    throw new CommandError(`${source} has no subscription "${subscription}"`, EXIT.notFound);
  }
  if (found.length === 0) terminal.note(`"${subscription}" of ${source} has no dead letter topic with a default name`);
  return found;
}

/** Lists the topics in a topic's namespace, with partitioned ones under their base name. */
async function topicsBeside({ admin, signal }: Context, topic: string): Promise<Set<string>> {
  const names = await admin.topics.getList(TopicName.parse(topic).namespace.toString(), { signal });
  return new Set(names.map(parentTopicOf));
}

async function partitionsOf(context: Context, topic: string): Promise<Partition[]> {
  const names = await unlessMissing(existingPartitions(context, topic));
  if (names === undefined) throw await missingTopicError(context, topic);
  const partitions = await Promise.all(names.map((name) => unlessMissing(inspectPartition(context, name))));
  return partitions.filter((partition) => partition !== undefined);
}

async function inspectPartition({ admin, signal, terminal }: Context, name: string): Promise<Partition> {
  const stats = await admin.topics.getStats(name, { signal });
  const internal = await admin.topics.getInternalStats(name, { signal });
  const { lastConfirmedEntry, ledgers } = internal;
  const durable = Object.entries(stats.subscriptions).filter(
    ([each, { isDurable }]) => isDurable && each !== COMPACTION,
  );
  // A subscription keeps its backlog in the log. An older dead letter may survive only as a compacted entry.
  const unread =
    durable.length === 0
      ? [compactedEntries(internal)]
      : durable.map(([each]) => unreadCompactedEntries(internal, each));
  if (!unread.every(isNothing)) {
    terminal.note(`warning: ${name} is compacted, and may hold more dead letters; "read --compacted" prints them`);
  }
  const ledgerIds = ledgers.map(({ ledgerId }) => BigInt(ledgerId));
  const otherClusters = otherClustersOf(stats);
  return { name, subscriptions: new Map(durable), end: MessageId.parse(lastConfirmedEntry), ledgerIds, otherClusters };
}

async function missingTopicError(context: Context, topic: string): Promise<CommandError> {
  // The role may lack the right to list the namespace.
  const names = await topicsBeside(context, topic).catch(() => []);
  const siblings = [...names].filter((name) => name.replace(PARTITION, "") === topic).sort();
  const advice = `, but each partition has its own: ${siblings.join(", ")}; pass ${BY_SOURCE} to use them all`;
  return new CommandError(`topic ${topic} does not exist${siblings.length === 0 ? "" : advice}`, EXIT.notFound);
}

/** @param isKnown whether any of the command's topics has the given subscription */
function chooseSubscription(
  { topic, partitions }: Pick<DeadLetterTopic, "topic" | "partitions">,
  given: string | undefined,
  isKnown: boolean,
): string | undefined {
  const names = [...new Set(partitions.flatMap(({ subscriptions }) => [...subscriptions.keys()]))];
  const choices = names.map((name) => `"${name}"`).join(", ") || "none";
  if (given === undefined) {
    if (names.length <= 1) return names[0];
    throw new CommandError(
      `${topic} has several subscriptions; pass --subscription with one of ${choices}`,
      EXIT.usage,
    );
  }
  // A misspelled name would create a subscription, and replay messages a second time.
  if (names.includes(given) || (isKnown && names.length === 0)) return given;
  throw new CommandError(`${topic} has no subscription "${given}"; it has ${choices}`, EXIT.notFound);
}
