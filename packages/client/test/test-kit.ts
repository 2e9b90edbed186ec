import { type CommandBodies, type FeatureFlags, type Int64, ServerError } from "@pulsewire/protocol";
import { type Clock, DEFAULT_BACKOFF, silentLogger } from "@pulsewire/protocol/internal";
import { resolveClientOptions } from "../src/connection/client-options.ts";
import type {
  BrokerUrls,
  Connection,
  ConsumerHandler,
  ProducerHandler,
  RequestOptions,
  WatchHandler,
} from "../src/connection/connection.ts";
import type { ConnectionPoolOptions } from "../src/connection/connection-pool.ts";
import type { Dialer } from "../src/connection/dialer.ts";
import type { RequestType, ResponseBody } from "../src/connection/request-types.ts";
import { fromServerError } from "../src/connection/server-errors.ts";
import type { ConsumerContext } from "../src/consumer/consumer-context.ts";
import { createProducer } from "../src/create/create-producer.ts";
import { NotConnectedError, type PulsarError, TopicNotFoundError } from "../src/errors.ts";
import type { ClusterLinkOptions } from "../src/failover/cluster-link.ts";
import { noAuthentication } from "../src/security/auth/authentication.ts";
import { createReconnectLimiter } from "../src/session/reconnect-limiter.ts";
import { Limiter } from "../src/util/limiter.ts";
import { ManualClock, reactions } from "./util/manual-clock.ts";

export const TOPIC = "persistent://public/default/t";

/** Creates a client context with default settings, no jitter and only non-partitioned topics. */
export function testContext(
  clock: Clock,
  overrides: Partial<Omit<ConsumerContext, "lookup">> & { lookup?: Partial<ConsumerContext["lookup"]> } = {},
): ConsumerContext {
  const unexpected = (): Promise<never> => Promise.reject(new Error("unexpected call"));
  return {
    clock,
    random: () => 0,
    logger: silentLogger,
    backoff: DEFAULT_BACKOFF,
    reconnectLimiter: createReconnectLimiter(clock),
    operationTimeoutMs: 30_000,
    memoryLimiter: new Limiter(0),
    createProducer,
    nextProducerId: () => 1,
    nextConsumerId: () => 1,
    connector: { connect: unexpected },
    serviceConnector: undefined,
    ...overrides,
    lookup: {
      lookup: unexpected,
      schema: unexpected,
      partitions: async (topic, options) => {
        if (options?.autoCreate === false && topic.endsWith("-RETRY")) throw new TopicNotFoundError("no such topic");
        return 0;
      },
      topicsOfNamespace: async () => [],
      ...overrides.lookup,
    },
  };
}

/** Returns the default options for a connection, pool or cluster link that uses the given dialer. */
export function testOptions(
  clock: Clock,
  dialer: Dialer,
  serviceUrl = "pulsar://entry",
): ConnectionPoolOptions & ClusterLinkOptions {
  let connectionId = 1;
  return {
    ...resolveClientOptions({ serviceUrl }),
    clock,
    dialer,
    random: () => 0,
    authentication: noAuthentication,
    inFlight: new Limiter(10),
    nextConnectionId: () => connectionId++,
    onOpened: () => {},
    onClosed: () => {},
  };
}

let nextConnectionId = 1;

/** A connection that records requests and holds one handler of each kind. Override `write()` to accept frames. */
export class TestConnection implements Connection {
  /** Unique, so that `toEqual` tells connections apart. */
  readonly id = nextConnectionId++;
  readonly remote = "broker:6650";
  protocolVersion = 21;
  features: FeatureFlags = {};
  maxMessageSizeBytes = 5 * 1024 * 1024;
  queuedBytes = 0;
  isOpen = true;
  producer: ProducerHandler | undefined;
  consumer: ConsumerHandler | undefined;
  watcher: WatchHandler | undefined;
  readonly requests: { readonly type: RequestType; readonly body: unknown }[] = [];
  /** Sets the response to a request type, or a promise of it. The default is an empty success. */
  readonly answers = new Map<RequestType, (body: unknown, options: RequestOptions) => unknown>();
  readonly #pending = new Set<(error: Error) => void>();
  #requestId = 0;

  request<T extends RequestType>(
    type: T,
    body: Omit<CommandBodies[T], "requestId">,
    options: RequestOptions = {},
  ): Promise<ResponseBody<T>> {
    if (!this.isOpen) return Promise.reject(new NotConnectedError("closed"));
    this.requests.push({ type, body });
    const response = this.respond(type, body, options);
    return new Promise((resolve, reject) => {
      this.#pending.add(reject);
      const { signal } = options;
      signal?.addEventListener("abort", () => reject(signal.reason));
      void Promise.resolve(response)
        .then((value) => resolve(value as ResponseBody<T>), reject)
        .finally(() => this.#pending.delete(reject));
    });
  }

  /** Returns the response to a request, or a promise of it. */
  respond(type: RequestType, body: unknown, options: RequestOptions): unknown {
    return this.answers.get(type)?.(body, options) ?? {};
  }

  nextRequestId(): Int64 {
    return ++this.#requestId;
  }

  write(_frame: Uint8Array): boolean {
    throw new Error("unexpected write");
  }

  onceDrained(callback: () => void): void {
    queueMicrotask(callback);
  }

  attachProducer(_id: number, handler: ProducerHandler): void {
    this.producer = handler;
  }

  detachProducer(): void {
    this.producer = undefined;
  }

  attachConsumer(_id: number, handler: ConsumerHandler): void {
    this.consumer = handler;
  }

  detachConsumer(): void {
    this.consumer = undefined;
  }

  attachWatcher(_id: number, handler: WatchHandler): void {
    this.watcher = handler;
  }

  detachWatcher(): void {
    this.watcher = undefined;
  }

  /** Simulates a lost socket. */
  close(error: PulsarError = new NotConnectedError("connection reset")): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    for (const reject of this.#pending) reject(error);
    const handlers = [this.producer, this.consumer, this.watcher];
    this.producer = this.consumer = this.watcher = undefined;
    for (const handler of handlers) handler?.onConnectionClosed(error);
  }
}

/** Provides a client context in which each connect creates a new connection. */
export class TestBroker<C extends Connection> {
  readonly clock = new ManualClock();
  readonly context: ConsumerContext;
  readonly connections: C[] = [];
  /** The redirect hint and the migration target of each connect. */
  readonly hints: (BrokerUrls | undefined)[] = [];
  readonly clusters: (BrokerUrls | undefined)[] = [];
  /** If set, connection attempts fail with this error. */
  isDown: Error | undefined;
  /** Runs on each new connection before it is used. */
  prepare: (connection: C) => void = () => {};

  constructor(createConnection: () => C, overrides: Partial<ConsumerContext> = {}) {
    this.context = testContext(this.clock, {
      connector: {
        connect: async (_topic, { hint, cluster }) => {
          this.hints.push(hint);
          this.clusters.push(cluster);
          if (this.isDown !== undefined) throw this.isDown;
          const connection = createConnection();
          this.prepare(connection);
          this.connections.push(connection);
          return connection;
        },
      },
      ...overrides,
    });
  }

  /** The newest connection. */
  get connection(): C {
    return nth(this.connections, -1);
  }

  /** Advances the clock until there is a new connection. By default, allows only the first backoff. */
  async reconnect(withinMs = 100): Promise<C> {
    const before = this.connections.length;
    for (let waitedMs = 0; waitedMs < withinMs && this.connections.length === before; waitedMs += 100) {
      await this.clock.advance(100);
    }
    await reactions();
    if (this.connections.length === before) throw new Error(`no reconnect within ${withinMs} ms`);
    return this.connection;
  }
}

/** Returns a promise's value ("resolved" if it has none), its error code, or "pending". */
export async function outcome(promise: Promise<unknown>): Promise<unknown> {
  let state: unknown = "pending";
  promise.then(
    (value) => {
      state = value ?? "resolved";
    },
    (error?: { code?: string }) => {
      state = error?.code ?? error;
    },
  );
  await reactions();
  return state;
}

/** Creates the client error for a broker error code. */
export function brokerError(error: keyof typeof ServerError, topic?: string): PulsarError {
  return fromServerError(ServerError[error], `test ${error}`, { topic });
}

/** Returns an element, or throws if it is missing. */
export function nth<T>(list: readonly T[], index: number): T {
  const value = list.at(index);
  if (value === undefined) throw new Error(`nothing at ${index}`);
  return value;
}
