import { once } from "node:events";
import { type ClientSettings, type Logger, type Message, PulsarClient } from "@pulsewire/client";
import { adaptPino, type Infer, internalsOf } from "@pulsewire/client/internal";
import { closeOptionsOf, maxDecodedBytes, safeLogger, silentLogger } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import type { ErrorRequestHandler, RequestHandler } from "express";
import { Availability } from "./broker/availability.ts";
import { PartitionWaits } from "./broker/partition-waits.ts";
import { ProducerPools } from "./broker/producer-pools.ts";
import { checkRouteProducerOptions, type RouteProducerOptions } from "./broker/route-producers.ts";
import type { RouteTopic } from "./broker/route-topic.ts";
import { createLiveness, createReadiness, type ReadinessOptions } from "./health/health-routes.ts";
import { RouteChecks } from "./health/route-checks.ts";
import { Callbacks } from "./http/callbacks.ts";
import { createErrorHandler } from "./http/handlers.ts";
import { PendingRequests, streamBodySize } from "./http/pending-requests.ts";
import { createMiddleware } from "./middleware.ts";
import { OptionReader, withoutOptions } from "./option-reader.ts";
import type { BodyResult } from "./publish/body-result.ts";
import type { PublishOptions } from "./publish/publish-options.ts";
import { createPublishRoute } from "./publish/publish-route.ts";
import type { PullOptions } from "./pull/pull-options.ts";
import { createPullRoute } from "./pull/pull-route.ts";
import { type GracefulShutdownOptions, prepareShutdown } from "./shutdown/graceful-shutdown.ts";
import type { HttpServer } from "./shutdown/http-server.ts";
import { Lifecycle } from "./shutdown/lifecycle.ts";
import {
  resolveSharedSseOptions,
  resolveSseOptions,
  type SharedSseOptions,
  type SseOptions,
} from "./sse/sse-options.ts";
import { createSseRoute } from "./sse/sse-route.ts";
import { clientWithDeadlines } from "./websocket/client-with-deadlines.ts";
import { ExpressGateway, type WebSocketOptions } from "./websocket/express-gateway.ts";

/** Options for `createPulsar`. Either `serviceUrl` or `client` is required. */
export interface ExpressPulsarOptions {
  /** `pulsar://host:6650`, or `pulsar+ssl://` for TLS. */
  readonly serviceUrl?: string | undefined;
  /** Additional options for the client created from `serviceUrl`, such as authentication and TLS. */
  readonly clientOptions?: ClientSettings | undefined;
  /** An existing client to use. You are responsible for closing it and its workers. */
  readonly client?: PulsarClient | undefined;
  /**
   * Producer options for all routes. The client's defaults apply, except `maxPendingMessages` (1000, responds with 429
   * when exceeded) and `sendTimeoutMs` (10 000, responds with 504).
   */
  readonly producer?: RouteProducerOptions | undefined;
  /**
   * Maximum topics with an open producer. At the limit, an idle producer is evicted or the request gets a 503. Default
   * 100. The tenants' topics of `topicPer` do not count, but above this number, a new producer closes those of them that
   * were unused for a minute.
   */
  readonly maxTopics?: number | undefined;
  /**
   * Approximate memory for publish requests in progress, including their parsed bodies. Further requests get a 429, the
   * largest first. Pulls have a separate limit of the same size. Their acknowledgements, and the request bodies of event
   * streams, each have a quarter of it. Default: an eighth of the heap, from 64 to 512 MiB.
   *
   * If your own handlers publish, use `errorHandler()` or another error handler. Express's default one responds in a
   * later phase of the event loop, so the parsed bodies of a whole burst of refused requests can stay in memory until then.
   */
  readonly maxPendingRequestBytes?: number | undefined;
  /**
   * Milliseconds to wait for a connection to the cluster before responding with 503. The default is 900, and is
   * extended up to `attachTimeoutMs` while an OAuth 2.0 token loads. A value that you set is never extended. It also
   * replaces `attachTimeoutMs` as the time that a partition may be without a broker before its keys get a 503. During a
   * reconnect, a publish waits only about four seconds for a token.
   */
  readonly connectTimeoutMs?: number | undefined;
  /**
   * Timeout in milliseconds for opening a topic, including the connection and lookup, and for a publish that waits for a
   * moving topic. Default 10 000.
   */
  readonly attachTimeoutMs?: number | undefined;
  /**
   * Milliseconds that a route waits for one of your callbacks, such as `authorize`, or for the idempotency store, before
   * responding with 503. Default 60 000.
   *
   * It does not apply to `onError`, or to a `body` function that is still reading the request.
   */
  readonly callbackTimeoutMs?: number | undefined;
  /** A logger, e.g. `console`. Without one, failures and probable mistakes become process warnings. */
  readonly logger?: Logger | undefined;
}

/**
 * A message of a definition always has a valid value. Without a definition, `Value` is `never`.
 *
 * @inline
 */
type StreamMessage<Value> = NoInfer<
  [Value] extends [never] ? Message<Uint8Array> : Message<Value> & { readonly value: Value }
>;

/**
 * Without a definition, a snapshot lists strings or anything that is sent as JSON.
 *
 * @inline
 */
type SnapshotValue<Value> = NoInfer<[Value] extends [never] ? unknown : Value>;

/** Creates server-sent event routes. */
export interface CreateSse {
  /** Opens one reader per client. */
  <Value = never>(options: SseOptions<string | TopicDefinition<Value>, StreamMessage<Value>>): RequestHandler;
  /**
   * Shares one reader among caught-up clients and keeps a history for reconnects. Suits many clients on few topics.
   *
   * A client that falls behind has its own reader until it catches up, or permanently if the stream mixes persistent
   * and non-persistent topics.
   */
  readonly shared: <Value = never>(
    options: SharedSseOptions<string | TopicDefinition<Value>, StreamMessage<Value>, SnapshotValue<Value>>,
  ) => RequestHandler;
}

/** The Pulsar integration for an Express application. */
export interface ExpressPulsar extends AsyncDisposable {
  readonly client: PulsarClient;
  /** Returns middleware that sets `request.pulsar`. */
  middleware(): RequestHandler;
  /**
   * Creates a route that publishes the request body.
   *
   * @typeParam Given never set it. It lets the compiler compare the result of `body` with the definition.
   * @throws InvalidConfigurationError
   */
  publish<Given = unknown>(
    options: PublishOptions<string | TopicDefinition, BodyResult<Given>> & Infer<Given>,
  ): RequestHandler;
  /**
   * Creates a route that streams a topic as server-sent events, resuming from the client's last position. `sse.shared`
   * uses one reader per topic. @throws InvalidConfigurationError
   */
  readonly sse: CreateSse;
  /**
   * Creates pull and acknowledge routes for callers that cannot keep a connection open. Mount them with
   * `app.use("/pull", ...)` after `express.json()`. @throws InvalidConfigurationError
   */
  pull(options: PullOptions<string | TopicDefinition>): RequestHandler;
  /** Creates a gateway for Pulsar's WebSocket API. Call `.attach(server)` on it. @throws InvalidConfigurationError */
  websocket(options: WebSocketOptions): ExpressGateway;
  /** Creates a liveness probe, which responds with 200 unless the process needs a restart. */
  liveness(): RequestHandler;
  /**
   * Creates a readiness probe, which responds with 200, or 503 with details. Set `checkRoutes` to stop a bad deploy.
   *
   * It fails during a shutdown, while the credentials are refused, and from when a route has found no broker until one
   * answers. The first probe tries the credentials in the background. Without `checkRoutes`, an OAuth 2.0 issuer that
   * never answers goes unnoticed.
   *
   * After its first request, a publish route detects an outage without further requests. Other routes detect it when a
   * request fails, and an open stream or WebSocket session waits.
   */
  readiness(options?: ReadinessOptions): RequestHandler;
  /** Sends client and `request.pulsar` errors as JSON with the matching status. Other errors go to `next`. */
  errorHandler(): ErrorRequestHandler;
  /**
   * Shuts the server down gracefully on SIGTERM or SIGINT, and returns a function that does the same.
   *
   * Readiness fails first, and workers and pull routes take no more messages. After `lameDuckMs`, the server stops
   * accepting connections and finishes the requests that have reached it. The client then flushes pending messages and
   * closes. A client that you supplied stays open, as do its workers.
   *
   * Connections that other code has upgraded are destroyed at `timeoutMs`, so close them first.
   *
   * After a signal, a `node:cluster` worker exits once it has nothing else to do, even if it listens for its primary's
   * messages. A pull subscription's consumer leaves once its pulled messages are settled, or else when the client
   * closes.
   *
   * @throws InvalidConfigurationError
   */
  gracefulShutdown(server: HttpServer, options?: GracefulShutdownOptions): () => Promise<void>;
  /**
   * Closes everything the routes opened, flushes pending messages and closes the client unless you supplied it. New
   * requests get a 503. Idempotent.
   *
   * @param options `timeoutMs`: milliseconds before the remaining work is aborted. Default 15 000
   */
  close(options?: { readonly timeoutMs?: number | undefined }): Promise<void>;
}

/**
 * Sets up Pulsar for an Express application. Connects on first use, or when you create a pull route.
 *
 * @throws InvalidConfigurationError
 *
 * @example
 * ```ts
 * import { createPulsar } from "@pulsewire/express";
 * import { defineTopic } from "@pulsewire/protocol/topics";
 * import express from "express";
 * import { z } from "zod";
 *
 * const tickets = defineTopic({ name: "tickets", validator: z.object({ id: z.string(), seats: z.int() }) });
 *
 * const pulsar = createPulsar({ serviceUrl: "pulsar://localhost:6650" });
 * const app = express();
 * // Anyone can call this route until you add your own middleware or `authorize`.
 * app.post("/tickets", express.json(), pulsar.publish({ topic: tickets }));
 * pulsar.gracefulShutdown(app.listen(3000));
 * ```
 */
export function createPulsar(options: ExpressPulsarOptions): ExpressPulsar {
  const read = new OptionReader("createPulsar options", options);
  const ownsClient = !read.has("client");
  const serviceUrl = ownsClient ? read.requiredText("serviceUrl") : (read.omitted("serviceUrl", "client is set") ?? "");
  const clientOptions = ownsClient ? read.anyObject("clientOptions") : read.omitted("clientOptions", "client is set");
  const givenClient = read.anyObject("client");
  const producer = read.anyObject("producer") ?? {};
  const maxTopics = read.int32("maxTopics", 100);
  const maxPendingBytes = read.integer("maxPendingRequestBytes", {
    default: Math.floor(maxDecodedBytes() / 2),
    min: 1,
  });
  const givenConnectTimeoutMs = read.int32("connectTimeoutMs", undefined);
  const attachTimeoutMs = read.int32("attachTimeoutMs", 10_000);
  const callbackTimeoutMs = read.int32("callbackTimeoutMs", 60_000);
  const givenLogger = read.anyObject("logger") ?? clientOptions?.logger ?? silentLogger;
  const otherUrl: unknown = Reflect.get(clientOptions ?? {}, "serviceUrl") ?? serviceUrl;
  if (otherUrl !== serviceUrl) read.problem("clientOptions.serviceUrl", otherUrl, "omitted, because serviceUrl is set");
  read.finish();
  checkRouteProducerOptions(producer);

  const logger = safeLogger(adaptPino(givenLogger));
  const callbacks = new Callbacks(callbackTimeoutMs, logger);
  const client = givenClient ?? new PulsarClient({ logger: givenLogger, ...clientOptions, serviceUrl });
  const { log } = callbacks;
  const availability = new Availability(client, { givenConnectTimeoutMs, attachTimeoutMs });
  const pending = new PendingRequests(maxPendingBytes);
  const maxPendingMessages = producer.maxPendingMessages ?? 1000;
  const waitOptions = { attachTimeoutMs, givenConnectTimeoutMs, maxPendingMessages };
  const waits = new PartitionWaits(client, availability, pending, waitOptions);
  const producers = new ProducerPools(client, availability, waits, {
    producer: { sendTimeoutMs: 10_000, ...producer, maxPendingMessages },
    sendTimeoutMs: producer.sendTimeoutMs === 0 ? undefined : producer.sendTimeoutMs,
    maxTopics,
    givenConnectTimeoutMs,
  });
  const lifecycle = new Lifecycle();
  const checks = new RouteChecks(client, lifecycle, log);
  const health = { client, availability, producers, lifecycle, callbacks, checks };
  // Separate limits, so that long polls and streams cannot block publishing or acknowledgements.
  const pulls = new PendingRequests(maxPendingBytes);
  const acknowledgements = new PendingRequests(maxPendingBytes / 4);
  const bodies = new PendingRequests(maxPendingBytes / 4, streamBodySize);
  const pull = { client, availability, lifecycle, callbacks, pulls, acknowledgements, checks };
  const sse = { client, availability, lifecycle, logger, callbacks, bodies, checks };

  let closing: Promise<void> | undefined;
  const forceClose = new AbortController();
  const close = async (timeoutMs: number): Promise<void> => {
    const { signal } = forceClose;
    const expired = once(signal, "abort");
    checks.close();
    await Promise.race([lifecycle.close(timeoutMs), expired]);
    // A route with `wait: "none"` has already answered for the messages that wait for their producer.
    await Promise.race([producers.whenCreated(), expired]);
    if (ownsClient) await client.close({ signal });
    else await Promise.race([producers.close(signal), expired]);
    availability.close();
    log.close();
  };
  const closeOnce = (given?: number): Promise<void> => {
    if (closing !== undefined && given === undefined) return closing;
    const timeoutMs = given ?? 15_000;
    closing ??= close(timeoutMs);
    // Each call has its own deadline, so a later call can cut the first one short.
    const timer = setTimeout(() => forceClose.abort(), timeoutMs);
    const stop = (): void => clearTimeout(timer);
    closing.then(stop, stop);
    return closing;
  };
  return {
    client,
    middleware: withoutOptions("middleware()", () =>
      createMiddleware({ client, availability, producers, pending, log }),
    ),
    publish: (given) => createPublishRoute(given, { producers, lifecycle, callbacks, pending, checks }),
    sse: Object.assign((given: SseOptions<RouteTopic, never>) => createSseRoute(resolveSseOptions(given), sse), {
      shared: (given: SharedSseOptions<RouteTopic, never>) => createSseRoute(resolveSharedSseOptions(given), sse),
    }),
    pull: (given) => createPullRoute(given, pull),
    websocket: (given) =>
      // Without options, the error must name the one that is required.
      new ExpressGateway(given ?? {}, {
        client: clientWithDeadlines(client, availability),
        lifecycle,
        logger,
        callbackTimeoutMs,
      }),
    liveness: withoutOptions("liveness()", () => createLiveness(health)),
    readiness: (given = {}) => createReadiness(given, health),
    errorHandler: withoutOptions("errorHandler()", () => createErrorHandler(log)),
    gracefulShutdown: (server, given = {}) =>
      prepareShutdown(server, given, {
        lifecycle,
        logger,
        closeWorkers: (timeoutMs, closing) =>
          ownsClient ? internalsOf(client)?.closeWorkers(timeoutMs, closing) : undefined,
        close: closeOnce,
      }),
    close: (given) => closeOnce(closeOptionsOf(given).timeoutMs),
    [Symbol.asyncDispose]: () => closeOnce(),
  };
}
