import type { SessionHandler } from "../handlers/session-handler.ts";
import type { ConsumerStatistics, ProducerStatistics, TopicStatistics } from "./session-statistics.ts";

/** When more topics than this have no open session, all of them are evicted. */
const MAX_IDLE_TOPICS = 10_000;

/** Tracks open sessions by topic. A topic stays listed after its last session closes. */
export class TopicSessions {
  /** Topic name to handler to remote address. */
  readonly #topics: Map<string, Map<SessionHandler, string>> = new Map();
  #idleTopics = 0;

  add(handler: SessionHandler, remoteConnection: string): void {
    const sessions = this.#topics.get(handler.topic);
    if (sessions === undefined) this.#topics.set(handler.topic, new Map([[handler, remoteConnection]]));
    else {
      if (sessions.size === 0) this.#idleTopics -= 1;
      sessions.set(handler, remoteConnection);
    }
  }

  delete(handler: SessionHandler): void {
    const sessions = this.#topics.get(handler.topic);
    if (sessions?.delete(handler) !== true || sessions.size > 0) return;
    this.#idleTopics += 1;
    if (this.#idleTopics > MAX_IDLE_TOPICS) this.#evictIdle();
  }

  /** Undefined for a topic that has had no session. */
  of(topic: string): TopicStatistics | undefined {
    const sessions = this.#topics.get(topic);
    return sessions === undefined ? undefined : toStatistics(sessions);
  }

  all(): Readonly<Record<string, TopicStatistics>> {
    return Object.fromEntries(Array.from(this.#topics, ([topic, sessions]) => [topic, toStatistics(sessions)]));
  }

  #evictIdle(): void {
    this.#idleTopics = 0;
    for (const [topic, sessions] of this.#topics) {
      if (sessions.size === 0) this.#topics.delete(topic);
    }
  }
}

function toStatistics(sessions: ReadonlyMap<SessionHandler, string>): TopicStatistics {
  const producerStats: ProducerStatistics[] = [];
  const consumerStats: ConsumerStatistics[] = [];
  for (const [handler, remoteConnection] of sessions) {
    const statistics = handler.statistics();
    if ("numberOfMsgPublished" in statistics) producerStats.push({ remoteConnection, ...statistics });
    else consumerStats.push({ remoteConnection, ...statistics });
  }
  return { producerStats, consumerStats };
}
