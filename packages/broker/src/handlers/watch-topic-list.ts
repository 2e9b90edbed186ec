import { type CommandWatchTopicList, NamespaceName, ServerError, topicListHash } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { checkMayList } from "./request-checks.ts";
import type { Session } from "./session.ts";
import { isUserTopic, listTopics } from "./topic-list.ts";
import { createTopicPattern, type TopicPattern } from "./topic-pattern/topic-pattern.ts";

/** Per connection. */
const MAX_WATCHERS = 1000;

/** The domain does not count toward the length limit here, although it does in GET_TOPICS_OF_NAMESPACE. */
const DOMAIN = /^[a-z-]+:\/\//;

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
    const isWatched = (topic: string): boolean =>
      topic.startsWith("persistent://") && isUserTopic(topic) && matches(topic);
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
  if (text.replace(DOMAIN, "").length > limit) {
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
