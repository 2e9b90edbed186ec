import { type CommandGetTopicsOfNamespace, NamespaceName, topicListHash } from "@pulsewire/protocol";
import { checkMayList } from "./request-checks.ts";
import type { Session } from "./session.ts";
import { listModeOf, listTopics } from "./topic-list.ts";
import { createTopicPattern } from "./topic-pattern/topic-pattern.ts";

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
