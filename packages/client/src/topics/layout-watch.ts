import { type CommandScalableTopicUpdate, encodeCommand, TopicName } from "@pulsewire/protocol";
import {
  classicNameOf,
  DEAD_LETTER_SUFFIX,
  RETRY_SUFFIX,
  scalableTopicNameProblem,
} from "@pulsewire/protocol/internal";
import type { BrokerUrls, Connection } from "../connection/connection.ts";
import { fromServerError } from "../connection/server-errors.ts";
import type { ClientContext } from "../core/client-context.ts";
import { AuthorizationError, InvalidTopicNameError, LookupError, NotSupportedError } from "../errors.ts";
import { startWatch, Watch, type WatchRequest } from "../session/watch.ts";
import { hasCode } from "../util/has-code.ts";
import { Layout } from "./layout.ts";
import { checkScalableName } from "./topic-partitions.ts";

interface LayoutRequest {
  readonly signal: AbortSignal | undefined;
  readonly autoCreate: boolean;
}

/** Tracks the layout of a `topic://` name, which may still belong to a classic topic. */
export class LayoutWatch extends Watch {
  /** The controller's address as of the last response. Brokers do not push changes to it. */
  controller: BrokerUrls = { brokerServiceUrl: undefined, brokerServiceUrlTls: undefined };
  readonly #request: LayoutRequest;
  #layout: Layout | undefined;
  /** Set until a new connection has delivered a layout. Its epoch may be lower, e.g. on another cluster. */
  #acceptsAny = true;
  #missingSinceMs: number | undefined;

  private constructor(topic: string, context: ClientContext, request: LayoutRequest) {
    super("scalable topic watch", topic, context);
    this.#request = request;
  }

  /** Rejects like Session.open, and with NotSupportedError if the broker has no scalable topics. */
  static async open(topic: string, context: ClientContext, request: LayoutRequest): Promise<LayoutWatch> {
    checkScalableName(topic);
    const watch = new LayoutWatch(topic, context, request);
    await watch.open(request.signal);
    return watch;
  }

  /** The same object until the segments change. */
  get layout(): Layout {
    if (this.#layout === undefined) throw new LookupError("the layout is not known yet", { topic: this.topic });
    return this.#layout;
  }

  protected async connect(signal: AbortSignal): Promise<Connection> {
    const { connector, serviceConnector } = this.context;
    const { topic } = this;
    let connection: Connection;
    try {
      connection = await connector.connect(topic, { signal });
    } catch (error) {
      if (hasCode(error, "INVALID_TOPIC_NAME")) throw notSupported(topic, error);
      const isDenied = hasCode(error, "AUTHORIZATION");
      if (serviceConnector !== undefined && !isDenied) throw error;
      // A grant on a classic topic does not cover its topic:// name. And the HTTP lookup of an older broker fails in
      // ways that do not name the cause.
      connection = await connector.connect(classicNameOf(topic), { signal }).catch((other: unknown) => {
        if (!isDenied) throw error;
        throw hasCode(other, "AUTHORIZATION") ? denied(topic, error) : other;
      });
    }
    if (connection.features.supportsScalableTopics !== true) throw notSupported(topic);
    return connection;
  }

  protected async request(connection: Connection, options: WatchRequest, isRefresh: boolean): Promise<void> {
    const { clock, operationTimeoutMs } = this.context;
    this.#acceptsAny ||= !isRefresh;
    try {
      await this.#find(connection, options);
      this.#missingSinceMs = undefined;
    } catch (cause) {
      if (this.#layout === undefined || !hasCode(cause, "TOPIC_NOT_FOUND")) throw cause;
      // Brokers report every failure to build a layout this way, so only a lasting one means that it was deleted.
      this.#missingSinceMs ??= clock.monotonicNow();
      if (clock.monotonicNow() - this.#missingSinceMs >= operationTimeoutMs) throw cause;
      throw new LookupError(cause.message, { topic: this.topic, cause });
    }
  }

  async detach(connection: Connection): Promise<void> {
    connection.write(encodeCommand("SCALABLE_TOPIC_CLOSE", { sessionId: this.id }));
  }

  /** Creating a scalable topic is the last resort, because it would hide a classic topic of the same name. */
  async #find(connection: Connection, options: WatchRequest): Promise<void> {
    const classicName = classicNameOf(this.topic);
    if (this.#layout !== undefined) {
      return this.#watch(connection, this.#layout.isClassic ? classicName : this.topic, false, options);
    }
    let denial: unknown;
    try {
      return await this.#watch(connection, this.topic, false, options);
    } catch (error) {
      if (hasCode(error, "AUTHORIZATION")) denial = error;
      else if (!hasCode(error, "TOPIC_NOT_FOUND")) throw error;
    }
    try {
      await this.context.lookup.partitions(classicName, { signal: options.signal, autoCreate: false });
    } catch (error) {
      if (hasCode(error, "AUTHORIZATION")) throw denied(this.topic, error);
      if (!hasCode(error, "TOPIC_NOT_FOUND")) throw error;
      if (denial !== undefined) throw denied(this.topic, denial);
      return this.#request.autoCreate
        ? this.#create(connection, options)
        : this.#watch(connection, this.topic, false, options);
    }
    return this.#watch(connection, classicName, false, options);
  }

  /** Only a new topic's name is checked, because any name works for a classic topic. */
  async #create(connection: Connection, options: WatchRequest): Promise<void> {
    const { topic } = this;
    const classicName = classicNameOf(topic);
    const problem = scalableTopicNameProblem(TopicName.parse(classicName).localName);
    if (problem === undefined) return this.#watch(connection, topic, true, options);
    if (![DEAD_LETTER_SUFFIX, RETRY_SUFFIX].some((suffix) => topic.endsWith(`-${suffix}`))) {
      throw new InvalidTopicNameError(`invalid topic ${JSON.stringify(topic)}: ${problem}`, { topic });
    }
    // These names contain the subscription's, which may be valid, so they get a classic topic.
    await this.context.lookup.partitions(classicName, { signal: options.signal });
    return this.#watch(connection, classicName, false, options);
  }

  #watch(connection: Connection, name: string, createIfMissing: boolean, options: WatchRequest): Promise<void> {
    const { id, topic } = this;
    void this.detach(connection);
    const frame = encodeCommand("SCALABLE_TOPIC_LOOKUP", { sessionId: id, topic: name, createIfMissing });
    return startWatch<void>(
      connection,
      { id, frame, topic },
      { ...options, clock: this.context.clock },
      (response) => ({
        onLayout: (update) => {
          try {
            this.#apply(update);
            response.resolve();
          } catch (error) {
            response.reject(error);
          }
        },
        onConnectionClosed: (error) => this.session.connectionLost(connection, error),
      }),
    );
  }

  #apply({ dag, error = 0, message }: CommandScalableTopicUpdate): void {
    if (dag === undefined) throw fromServerError(error, message, { topic: this.topic });
    const layout = new Layout(this.topic, dag);
    const previous = this.#layout;
    // The broker builds layouts concurrently, so they can arrive out of order.
    if (previous !== undefined && !this.#acceptsAny && layout.isOlderThan(previous)) return;
    this.#acceptsAny = false;
    this.controller = { brokerServiceUrl: dag.controllerBrokerUrl, brokerServiceUrlTls: dag.controllerBrokerUrlTls };
    if (previous?.equals(layout) === true) return;
    this.#layout = layout;
    this.onChange();
  }
}

/** Returns a topic's current layout. Rejects like {@link LayoutWatch.open}. */
export async function fetchLayout(...request: Parameters<typeof LayoutWatch.open>): Promise<Layout> {
  const watch = await LayoutWatch.open(...request);
  await watch.close();
  return watch.layout;
}

function denied(topic: string, cause: unknown): AuthorizationError {
  const grant = `"produce" or "consume" on the namespace, on ${topic} if it is scalable, or on ${classicNameOf(topic)} if it is not migrated yet`;
  const serverError = hasCode(cause, "AUTHORIZATION") ? cause.serverError : undefined;
  return new AuthorizationError(`not authorized to use ${topic}: grant the role ${grant}`, {
    topic,
    serverError,
    cause,
  });
}

function notSupported(topic: string, cause?: unknown): NotSupportedError {
  const message = `${topic} is a scalable topic, which needs Apache Pulsar 5 or later with scalableTopicsEnabled`;
  return new NotSupportedError(message, { topic, cause });
}
