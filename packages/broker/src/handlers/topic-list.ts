import {
  type CommandGetTopicsOfNamespace,
  type CommandWatchTopicList,
  type CommandWatchTopicListClose,
  NamespaceName,
  ServerError,
  TopicsMode,
  topicListHash,
} from "@pulsewire/protocol";
import { isNonPersistent, isSystemTopic, withoutDomain } from "@pulsewire/protocol/internal";
import { ServerFailure } from "../server-failure.ts";
import { checkMayList } from "./request-checks.ts";
import type { Session } from "./session.ts";
import { createTopicPattern, type TopicPattern } from "./topic-pattern.ts";

type ListMode = "PERSISTENT" | "NON_PERSISTENT" | "ALL";

/** Per connection. */
const MAX_WATCHERS = 1000;

/** Omits the topic list if the client's hash shows that it is up to date. */
export function onGetTopicsOfNamespace(session: Session, body: CommandGetTopicsOfNamespace): void {
  const namespace = NamespaceName.parse(body.namespace);
  checkMayList(session, namespace);
  const all = listTopics(session, namespace, listModeOf(body.mode));
  const pattern = body.topicsPattern ?? "";
  const isEvaluated = pattern !== "" && pattern.length <= session.core.config.topicListWatcherMaxPatternLength;
  const matches = isEvaluated ? createTopicPattern(pattern) : undefined;
  const topics = matches === undefined ? all : all.filter(matches);
  const topicsHash = topicListHash(topics);
  const changed = body.topicsHash !== topicsHash;
  session.connection.send("GET_TOPICS_OF_NAMESPACE_RESPONSE", {
    requestId: body.requestId,
    topics: changed ? topics : [],
    filtered: matches !== undefined,
    topicsHash,
    changed,
  });
}

/** Responds with the matching persistent topics, then reports creations and deletions. */
export function onWatchTopicList(session: Session, body: CommandWatchTopicList): void {
  const { connection, watchers, core } = session;
  const { requestId, watcherId } = body;
  const namespace = NamespaceName.parse(body.namespace);
  checkMayList(session, namespace);
  const matches = patternOf(session, body.topicsPattern);
  const topics = new Set(listTopics(session, namespace, "PERSISTENT").filter(matches));
  if (!watchers.has(watcherId)) {
    if (watchers.size >= MAX_WATCHERS) {
      throw new ServerFailure(ServerError.NotAllowedError, "This connection has too many topic list watchers");
    }
    const isWatched = (topic: string): boolean => !isNonPersistent(topic) && !isSystemTopic(topic) && matches(topic);
    const stop = core.topics.watch(namespace, (created, deleted) => {
      const newTopics = created.filter((topic) => isWatched(topic) && !topics.has(topic));
      const deletedTopics = deleted.filter((topic) => topics.has(topic));
      if (newTopics.length + deletedTopics.length === 0) return;
      for (const topic of newTopics) topics.add(topic);
      for (const topic of deletedTopics) topics.delete(topic);
      connection.send("WATCH_TOPIC_UPDATE", { watcherId, newTopics, deletedTopics, topicsHash: topicListHash(topics) });
    });
    watchers.set(watcherId, stop);
  }
  const topicsHash = topicListHash(topics);
  const topic = body.topicsHash === topicsHash ? [] : [...topics];
  connection.send("WATCH_TOPIC_LIST_SUCCESS", { requestId, watcherId, topic, topicsHash });
}

function patternOf({ core }: Session, text: string): TopicPattern {
  const limit = core.config.topicListWatcherMaxPatternLength;
  // The domain does not count toward the limit here, although it does in GET_TOPICS_OF_NAMESPACE.
  if (withoutDomain(text).length > limit) {
    const reason = `Unable to create topic list watcher: topicsPattern is longer than maximum: ${limit}`;
    throw new ServerFailure(ServerError.NotAllowedError, reason);
  }
  const pattern = createTopicPattern(text);
  if (pattern !== undefined) return pattern;
  throw new ServerFailure(
    ServerError.NotAllowedError,
    "Unable to create topic list watcher: unsupported topicsPattern",
  );
}

/** Closing an unknown watcher succeeds. */
export function onWatchTopicListClose({ connection, watchers }: Session, body: CommandWatchTopicListClose): void {
  watchers.get(body.watcherId)?.();
  watchers.delete(body.watcherId);
  connection.send("SUCCESS", { requestId: body.requestId });
}

/** Returns the sorted full topic names, or an empty list if the namespace does not exist. */
function listTopics({ core }: Session, namespace: NamespaceName, mode: ListMode): string[] {
  if (!core.catalog.hasNamespace(namespace)) return [];
  return core.topics.list(namespace, mode).filter((topic) => !isSystemTopic(topic));
}

function listModeOf(mode: number | undefined): ListMode {
  if (mode === TopicsMode.ALL) return "ALL";
  return mode === TopicsMode.NON_PERSISTENT ? "NON_PERSISTENT" : "PERSISTENT";
}
