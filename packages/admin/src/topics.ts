import type { CallOptions } from "@pulsewire/client";
import { MessageId, type MessageIdFields } from "@pulsewire/protocol";
import { isNonPersistent, isScalable } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { checkActions } from "./actions.ts";
import { ClassicCall } from "./classic-call.ts";
import { eraseMember } from "./erase-member.ts";
import type { DeleteOptions } from "./options.ts";
import {
  checkInteger,
  checkTime,
  describePartitions,
  namespacePath,
  namespaceSegments,
  parseAnyTopic,
  partitionsOf,
  segment,
  subscriptionPath,
  topicPath,
} from "./paths.ts";
import { type PeekedMessage, peekMessages, readById } from "./peek.ts";
import type { AuthAction, Permissions } from "./policies.ts";
import { unlessMissing } from "./requests.ts";
import { escapedPath } from "./scalable/names.ts";
import { hasScalable, requireNoScalable } from "./scalable/same-name.ts";
import type {
  LongRunningProcessStatus,
  PartitionedTopicMetadata,
  PartitionedTopicStats,
  PersistentTopicInternalStats,
  TopicStats,
} from "./stats.ts";
import {
  copySubscriptions,
  createSubscription,
  deleteSubscription,
  type Position,
  resetCursor,
  skipAllMessages,
} from "./subscriptions.ts";
import { type Content, forced, type HttpMethod, type WebService } from "./web-service.ts";

export type { Position };

/** Options for listing topics. */
export interface ListTopicsOptions extends CallOptions {
  /** Includes topics such as `__change_events`. Default false. */
  readonly includeSystemTopic?: boolean | undefined;
}

/** Options for reading statistics. */
export interface GetStatsOptions extends CallOptions {
  /** Subtracts individually acknowledged entries from `msgBacklog` exactly, which is slower. Default false. */
  readonly getPreciseBacklog?: boolean | undefined;
  /** Reports `earliestMsgPublishTimeInBacklog`, which reads from storage. Default false. */
  readonly getEarliestTimeInBacklog?: boolean | undefined;
}

/**
 * Topic and subscription operations, available as `admin.topics`. Topic names may be short, as in the client. A
 * partition is the topic `NAME-partition-N`.
 *
 * If a change fails on some partitions, the error names them. `skipAllMessages`, `resetCursor` and `deleteSubscription`
 * change the partitions that have the subscription, and reject with `NOT_FOUND` if none has it. If the role may not
 * read what a check needs, the call warns with `PULSEWIRE_ADMIN_INCOMPLETE` and skips the check.
 *
 * On a topic that was migrated to a scalable one, methods reach only the old partitions, except those for permissions.
 * Creating a topic or partition under a scalable topic's name rejects with `CONFLICT`.
 */
export class Topics {
  readonly #service: WebService;

  /** @internal */
  constructor(service: WebService) {
    this.#service = service;
  }

  /** Returns the full names of a namespace's non-partitioned topics and partitions. */
  async getList(namespace: string, options?: ListTopicsOptions): Promise<string[]> {
    const query = { mode: "ALL", includeSystemTopic: options?.includeSystemTopic };
    return await this.#service.json("GET", `${namespacePath(namespace)}/topics`, options, {
      query,
      takes: ["includeSystemTopic"],
    });
  }

  /** Returns the full names of a namespace's partitioned topics. */
  async getPartitionedTopicList(namespace: string, options?: ListTopicsOptions): Promise<string[]> {
    const query = { includeSystemTopic: options?.includeSystemTopic };
    const list = (domain: string): Promise<string[]> =>
      this.#service.json("GET", `/admin/v2/${domain}/${namespaceSegments(namespace)}/partitioned`, options, {
        query,
        takes: ["includeSystemTopic"],
      });
    return (await Promise.all(["persistent", "non-persistent"].map(list))).flat();
  }

  /** Creates a non-partitioned topic. */
  async createNonPartitionedTopic(topic: string, options?: CallOptions): Promise<void> {
    await this.#create("PUT", topic, "", options);
  }

  /** Creates a partitioned topic. */
  async createPartitionedTopic(topic: string, partitions: number, options?: CallOptions): Promise<void> {
    const body = checkInteger("partitions", partitions, 32);
    await this.#create("PUT", topic, "/partitions", options, { body });
  }

  /**
   * Increases the number of partitions. The new ones get the topic's subscriptions. After a failure, call it again with
   * the same number to complete them.
   *
   * Pulsar itself copies only the first partition's subscriptions. This method copies every durable one.
   */
  async updatePartitionedTopic(topic: string, partitions: number, options?: CallOptions): Promise<void> {
    const body = checkInteger("partitions", partitions, 32);
    const call = this.#call(topic, options);
    const before = isNonPersistent(call.name) ? [] : await call.partitions();
    // The broker also creates these.
    const restored = await call.missingOf(before);
    await this.#create("POST", topic, "/partitions", call.options, { body });
    // With one partition, the broker has copied every subscription.
    if (before.length <= 1) return;
    const added = before.length < body ? partitionsOf(call.name, body).slice(before.length) : undefined;
    await copySubscriptions(call, body, restored, added).catch((error: unknown) => {
      throw call.explain(
        error,
        `${call.name} has ${body} partitions, but some may lack subscriptions; repeat the change now`,
      );
    });
  }

  /** Creates the partitions that a partitioned topic lacks. */
  async createMissedPartitions(topic: string, options?: CallOptions): Promise<void> {
    await this.#create("POST", topic, "/createMissedPartitions", options);
  }

  /** Returns the number of partitions. Rejects with `NOT_FOUND` if the topic does not exist. */
  async getPartitionedTopicMetadata(topic: string, options?: CallOptions): Promise<PartitionedTopicMetadata> {
    return await this.#service.json("GET", `${topicPath(topic)}/partitions`, options);
  }

  /** Deletes a non-partitioned topic. `force` disconnects its producers and consumers. */
  async delete(topic: string, options?: DeleteOptions): Promise<void> {
    await this.#service.send("DELETE", topicPath(topic), options, forced(options));
  }

  /**
   * Deletes a partitioned topic. `force` disconnects its producers and consumers. Without it, the call rejects before
   * any change if a partition is in use.
   */
  async deletePartitionedTopic(topic: string, options?: DeleteOptions): Promise<void> {
    const call = this.#call(topic, options, ["force"]);
    // The broker would refuse only after it has deleted the topic's permissions and its idle partitions.
    if (options?.force !== true && call.partitionIndex < 0 && (await call.isAnyPartition(isInUse))) {
      throw call.error("deleting", 412, "the topic has producers or consumers; stop them, or use force");
    }
    await call.send("DELETE", `${topicPath(topic)}/partitions`, forced(options));
  }

  /**
   * Deletes one tenant's jobs, retries and dead letters while services run: `erase(jobs.for(tenant))`. It deletes those
   * topics with their partitions and schemas, repeats until none remains, and returns their names. For an unknown tenant,
   * it returns none. A later send creates the topic again, so revoke the tenant's access first.
   *
   * It cannot reach a shared topic: the family's plain topic, with its retries and dead letters, or a crash topic.
   * Rejects with `CONFLICT` if a client keeps creating the topics.
   *
   * @throws InvalidConfigurationError for anything but one member of a family
   */
  async erase(member: TopicDefinition, options?: CallOptions): Promise<string[]> {
    return await eraseMember(this.#service, member, this.#service.callOptions(options));
  }

  /** Closes the topic on its broker. Clients reconnect. Skips a missing partition. */
  async unload(topic: string, options?: CallOptions): Promise<void> {
    const call = this.#call(topic, options);
    await call.changeEach((one) => call.send("PUT", `${topicPath(one)}/unload`));
  }

  /** Permanently closes a non-partitioned topic to new messages, and returns the id of its last entry. */
  async terminateTopic(topic: string, options?: CallOptions): Promise<MessageId> {
    return MessageId.of(await this.#service.json("POST", `${topicPath(topic)}/terminate`, options));
  }

  /**
   * Terminates every partition, and returns the id of each one's last entry by partition index. Creates missing
   * partitions first.
   */
  async terminatePartitionedTopic(topic: string, options?: CallOptions): Promise<Map<number, MessageId>> {
    const path = `${topicPath(topic)}/terminate/partitions`;
    const call = this.#call(topic, options);
    // The broker fails on a missing partition, which a producer could also create later.
    if ((await call.missingOf(await call.partitions())).length > 0 && !isNonPersistent(call.name)) {
      await this.createMissedPartitions(topic, call.options);
    }
    const ids = await this.#service.json<Record<string, MessageIdFields>>("POST", path, call.options);
    return new Map(Object.entries(ids).map(([index, id]) => [Number(index), MessageId.of(id)]));
  }

  /** Starts compaction. Poll {@link Topics.compactionStatus} for the result. Skips a missing partition. */
  async triggerCompaction(topic: string, options?: CallOptions): Promise<void> {
    const call = this.#call(topic, options);
    await call.changeEach((one) => call.send("PUT", `${topicPath(one)}/compaction`));
  }

  /** Returns the state of the latest compaction of a non-partitioned topic or a partition. */
  async compactionStatus(topic: string, options?: CallOptions): Promise<LongRunningProcessStatus> {
    return await this.#service.json("GET", `${topicPath(topic)}/compaction`, options);
  }

  /** Returns the statistics of a non-partitioned topic or a partition. */
  async getStats(topic: string, options?: GetStatsOptions): Promise<TopicStats> {
    return await this.#service.json("GET", `${topicPath(topic)}/stats`, options, statsContent(options));
  }

  /**
   * Returns the statistics of a partitioned topic, in total and per partition. Omits a partition that is missing.
   * Rejects with `SERVER_ERROR` if the broker cannot read one, because the totals would be too low.
   */
  async getPartitionedStats(topic: string, options?: GetStatsOptions): Promise<PartitionedTopicStats> {
    const content = statsContent(options);
    const call = this.#call(topic, options, content.takes);
    const stats = await call.get<PartitionedTopicStats>("/partitioned-stats", topic, content);
    const omitted = call.omittedFrom(stats);
    const missing = await call.missingOf(omitted).catch((): string[] => []);
    call.options.signal?.throwIfAborted();
    const unread = omitted.filter((partition) => !missing.includes(partition));
    if (unread.length === 0) return stats;
    const reason = `the broker could not read ${describePartitions(unread)}; try again, or call getStats() for each partition`;
    throw call.error("reading the statistics of", 500, reason);
  }

  /** Returns the ledgers and cursors of a non-partitioned topic or a partition. */
  async getInternalStats(topic: string, options?: CallOptions): Promise<PersistentTopicInternalStats> {
    return await this.#service.json("GET", `${topicPath(topic)}/internalStats`, options);
  }

  /** Returns the id of the last message in a non-partitioned topic or a partition. */
  async getLastMessageId(topic: string, options?: CallOptions): Promise<MessageId> {
    return MessageId.of(await this.#service.json("GET", `${topicPath(topic)}/lastMessageId`, options));
  }

  /** Returns the names of a topic's subscriptions. */
  async getSubscriptions(topic: string, options?: CallOptions): Promise<string[]> {
    return await this.#service.json("GET", `${topicPath(topic)}/subscriptions`, options);
  }

  /**
   * Creates a durable subscription, which retains messages from that position until they are acknowledged. A message id
   * needs its own topic or partition. A broker without batch index acknowledgement starts at the id's whole batch.
   *
   * Creates missing partitions. Checks a message id as {@link Topics.resetCursor} does.
   */
  async createSubscription(
    topic: string,
    subscription: string,
    position: Position,
    options?: CallOptions,
  ): Promise<void> {
    await createSubscription(this.#call(topic, options), subscription, position);
  }

  /**
   * Deletes a subscription and its backlog. `force` disconnects its consumers. Without it, the call rejects before any
   * change if the subscription is in use on any partition.
   */
  async deleteSubscription(topic: string, subscription: string, options?: DeleteOptions): Promise<void> {
    await deleteSubscription(this.#call(topic, options, ["force"]), subscription, options?.force);
  }

  /**
   * Acknowledges the first `count` entries of the backlog, on a non-partitioned topic or a partition. A batch is one
   * entry.
   */
  async skipMessages(topic: string, subscription: string, count: number, options?: CallOptions): Promise<void> {
    const path = `${subscriptionPath(topic, subscription)}/skip/${checkInteger("count", count, 32)}`;
    await this.#service.send("POST", path, options);
  }

  /** Clears the subscription's backlog. Warns if a partition lacks the subscription. */
  async skipAllMessages(topic: string, subscription: string, options?: CallOptions): Promise<void> {
    await skipAllMessages(this.#call(topic, options), subscription);
  }

  /**
   * Moves a subscription to a position, or to the first message published at or after a time (a Date, or milliseconds
   * since the epoch). A message id needs its own topic or partition. Warns if a partition lacks the subscription.
   *
   * The id may be inside a batch. Without `acknowledgmentAtBatchIndexLevelEnabled`, the broker delivers the whole
   * batch. An id that is older than the topic's first ledger means the earliest message. Any other id whose ledger the
   * topic does not have is rejected, and so is the id of another partition.
   */
  async resetCursor(
    topic: string,
    subscription: string,
    to: Position | Date | number,
    options?: CallOptions,
  ): Promise<void> {
    await resetCursor(this.#call(topic, options), subscription, to);
  }

  /**
   * Returns up to `count` messages from the start of the backlog without consuming them, on a non-partitioned topic or
   * a partition. Sends one request per entry. Rejects with `NOT_FOUND` if the subscription does not exist.
   */
  async peekMessages(
    topic: string,
    subscription: string,
    count: number,
    options?: CallOptions,
  ): Promise<PeekedMessage[]> {
    return await peekMessages(this.#call(topic, options), subscription, count);
  }

  /**
   * Returns a message, without a subscription. On a partitioned topic, the id selects the partition. An id without a
   * batch index means the first message of its batch. Rejects with `NOT_FOUND` if the topic does not have it, and
   * with NotSupportedError for a chunked message or an encrypted batch, which need a reader.
   */
  async getMessageById(topic: string, messageId: MessageId, options?: CallOptions): Promise<PeekedMessage> {
    const call = this.#call(topic, options);
    const { one } = await readById(call, messageId);
    if (one !== undefined) return one;
    throw call.error(`reading ${String(messageId)} of`, 404, "the entry has no committed message with this id");
  }

  /** Like {@link Topics.getMessageById}, but returns every message of the id's batch. */
  async getMessagesById(topic: string, messageId: MessageId, options?: CallOptions): Promise<PeekedMessage[]> {
    return (await readById(this.#call(topic, options), messageId)).all;
  }

  /**
   * Returns the position of the first entry published at or after a time, on a non-partitioned topic or a partition. It
   * is past the end if there is none. For a time before the first entry, Pulsar 5 returns `MessageId.earliest`.
   */
  async getMessageIdByTimestamp(topic: string, time: Date | number, options?: CallOptions): Promise<MessageId> {
    return MessageId.of(await this.#service.json("GET", `${topicPath(topic)}/messageid/${checkTime(time)}`, options));
  }

  /** Returns the permissions on a topic, including those granted on its namespace. Accepts `topic://` names. */
  async getPermissions(topic: string, options?: CallOptions): Promise<Permissions> {
    const call = this.#service.callOptions(options);
    const isOnSegments =
      typeof topic === "string" && isScalable(topic) && (await hasScalable(this.#service, topic, call));
    const path = isOnSegments ? escapedPath(topic) : topicPath(parseAnyTopic(topic).toString());
    return await this.#service.json("GET", `${path}/permissions`, call);
  }

  /** Replaces a role's permissions on the topic. Accepts `topic://` names, and covers both names of a migrated topic. */
  async grantPermission(
    topic: string,
    role: string,
    actions: readonly AuthAction[],
    options?: CallOptions,
  ): Promise<void> {
    await this.#changePermissions("POST", topic, role, options, { body: checkActions(actions) });
  }

  /**
   * Removes a role's permissions on the topic, under both names if it was migrated. Those granted on the namespace, or
   * on a partition's partitioned topic, remain.
   */
  async revokePermissions(topic: string, role: string, options?: CallOptions): Promise<void> {
    await this.#changePermissions("DELETE", topic, role, options);
  }

  #call(topic: string, options: CallOptions | undefined, takes?: readonly string[]): ClassicCall {
    return new ClassicCall(this.#service, topic, options, takes);
  }

  async #create(
    method: HttpMethod,
    topic: string,
    route: string,
    given?: CallOptions,
    content?: Content,
  ): Promise<void> {
    const path = `${topicPath(topic)}${route}`;
    const call = this.#service.callOptions(given);
    await requireNoScalable(this.#service, topic, call);
    await this.#service.send(method, path, call, content);
  }

  /** The broker checks a segment against the `topic://` name, and a former partition against the classic one. */
  async #changePermissions(
    method: HttpMethod,
    topic: string,
    role: string,
    given?: CallOptions,
    content?: Content,
  ): Promise<void> {
    const route = `/permissions/${segment("role", role)}`;
    const name = parseAnyTopic(topic);
    const classicPath = topicPath(name.toString());
    const call = this.#service.callOptions(given);
    const send = (path: string) => this.#service.send(method, `${path}${route}`, call, content);
    if (!name.isPartition && (await hasScalable(this.#service, topic, call))) {
      await send(escapedPath(topic));
      await unlessMissing(send(classicPath));
    }
    // Until a migration, which copies the permissions, clients reach the classic topic by either name.
    else await send(classicPath);
  }
}

function statsContent(options: GetStatsOptions | undefined): Content {
  const { getPreciseBacklog, getEarliestTimeInBacklog } = options ?? {};
  const query = { getPreciseBacklog, getEarliestTimeInBacklog };
  return { query, takes: Object.keys(query) };
}

function isInUse({ publishers, subscriptions }: TopicStats): boolean {
  return publishers.length > 0 || Object.values(subscriptions).some(({ consumers }) => consumers.length > 0);
}
