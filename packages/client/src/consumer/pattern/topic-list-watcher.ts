import type { CommandWatchTopicListSuccess, CommandWatchTopicUpdate } from "@pulsewire/protocol";
import type { ClientContext } from "../../client-context.ts";
import type { Connection, TopicListHandler } from "../../connection/connection.ts";
import type { PulsarError } from "../../errors.ts";
import { Session } from "../../session/session.ts";
import type { AttachAttempt, Attachment, TopicConnector } from "../../session/session-types.ts";

/** What is watched, and who is told. */
export interface TopicListWatcherOptions {
  readonly namespace: string;
  /** Without a domain. */
  readonly pattern: string;
  readonly context: ClientContext;
  /** Connects to any broker. */
  readonly connector: TopicConnector;
  /** `topicListHash` of the topics that are known; asked each time the watcher is attached. */
  readonly knownHash: () => string;
  /** All topics that match, when they are not the known ones. */
  readonly onList: (topics: readonly string[]) => void;
  /** Topics that came and went since. */
  readonly onUpdate: (created: readonly string[], deleted: readonly string[]) => void;
  /** It will hear nothing (more), e.g. NotSupportedError of a broker without watchers, or NotAllowedError for the pattern. */
  readonly onFailed: (error: unknown) => void;
}

/**
 * Has a broker tell of the persistent topics of a namespace that come and go (PIP-145). It outlives its connection: after a
 * loss it is attached to another, and hears what has changed meanwhile.
 */
export class TopicListWatcher implements Attachment {
  readonly #options: TopicListWatcherOptions;
  readonly #watcherId: number;
  readonly #session: Session;
  /** The answer to WATCH_TOPIC_LIST and what came after it, until the session is ready. */
  #answer: { readonly success: CommandWatchTopicListSuccess; readonly askedWith: string } | undefined;
  #early: CommandWatchTopicUpdate[] = [];
  #connection: Connection | undefined;

  constructor(options: TopicListWatcherOptions) {
    const { context, connector, namespace } = options;
    this.#options = options;
    // Ids of watchers are apart from those of consumers: any that no other watcher of the client has will do.
    this.#watcherId = context.nextConsumerId();
    this.#session = new Session({
      ...context,
      connector,
      kind: "topic list watcher",
      topic: namespace,
      attachment: this,
    });
  }

  /** Begins to watch; to be called once. */
  start(): void {
    this.#session.open().catch((error: unknown) => this.#options.onFailed(error));
  }

  /** Never rejects. Nobody is told anything afterwards. */
  close(): Promise<void> {
    return this.#session.close();
  }

  async attach(connection: Connection, { timeoutMs, signal }: AttachAttempt): Promise<void> {
    const { namespace, pattern: topicsPattern, knownHash } = this.#options;
    this.#connection = connection;
    this.#answer = undefined;
    this.#early = [];
    connection.attachTopicListWatcher(this.#watcherId, this.#createHandler(connection));
    const topicsHash = knownHash();
    const body = { watcherId: this.#watcherId, namespace, topicsPattern, topicsHash };
    const success = await connection.request("WATCH_TOPIC_LIST", body, { timeoutMs, signal, topic: namespace });
    this.#answer = { success, askedWith: topicsHash };
  }

  async detach(connection: Connection): Promise<void> {
    connection.detachTopicListWatcher(this.#watcherId);
    if (!connection.isOpen) return;
    const { namespace: topic } = this.#options;
    await connection.request("WATCH_TOPIC_LIST_CLOSE", { watcherId: this.#watcherId }, { topic });
  }

  onReady(): void {
    const answer = this.#answer;
    // Without a change there is no list.
    if (answer !== undefined && answer.success.topicsHash !== answer.askedWith) {
      this.#options.onList(answer.success.topic ?? []);
    }
    const early = this.#early;
    this.#answer = undefined;
    this.#early = [];
    for (const update of early) this.#onUpdate(update);
  }

  onDisconnected(): void {
    this.#connection?.detachTopicListWatcher(this.#watcherId);
    this.#connection = undefined;
  }

  onFailed(error: PulsarError): void {
    this.#options.onFailed(error);
  }

  #createHandler(connection: Connection): TopicListHandler {
    return {
      onTopicListUpdate: (update) => {
        if (this.#connection !== connection) return;
        this.#session.served();
        // It may come together with the answer, which has the list that it changes.
        if (this.#session.connection === connection) this.#onUpdate(update);
        else this.#early.push(update);
      },
      onConnectionClosed: (error) => this.#session.connectionLost(connection, error),
    };
  }

  #onUpdate({ newTopics = [], deletedTopics = [] }: CommandWatchTopicUpdate): void {
    this.#options.onUpdate(newTopics, deletedTopics);
  }
}
