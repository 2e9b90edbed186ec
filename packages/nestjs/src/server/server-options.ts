import type { AnyDefinition, Resolved } from "@pulsewire/protocol/internal";
import type { PulsarConnection } from "../connection.ts";
import { OptionReader } from "../option-reader.ts";
import { type PulsarHandlerConfig, readHandlerConfigs } from "../options/configure-handlers.ts";
import { CONSUMER_OPTIONS, type PulsarConsumerOptions } from "../options/handler-options.ts";
import { readControlTopic } from "../requests/control-topic.ts";
import { type PulsarTopicSetup, readTopicSetup } from "../topic-setup.ts";
import { PULSAR_TRANSPORT } from "../transport.ts";

/** Options for {@link PulsarServer}. The consumer options act as defaults for all handlers. */
export interface PulsarServerOptions<Topic = string> extends PulsarConsumerOptions {
  /** Client options (at least `serviceUrl`), or an existing client that you are responsible for closing. */
  readonly client: PulsarConnection;
  /** Subscription name, usually the service's name. Messages are split among the instances that share it. */
  readonly subscription: string;
  /**
   * The `tenant/namespace` for short topic names, including dead letter topics. Default `public/default`.
   * With any other, a definition needs a full name.
   */
  readonly namespace?: string | undefined;
  /**
   * Topics and options by handler name, such as `Orders.store`. They override the handler's decorator. `listen()` fails
   * if a name matches no handler.
   */
  readonly handlers?: Readonly<Record<string, PulsarHandlerConfig | undefined>> | undefined;
  /**
   * Milliseconds to wait for running handlers on shutdown. Default 10 000, minimum 0.
   *
   * While a slow call finishes, new stored requests go back to the broker, which counts as an attempt. The next instance
   * always calls the handler, but may have no retries left.
   */
  readonly drainTimeoutMs?: number | undefined;
  /**
   * How `listen()` behaves while the broker is unreachable. With `fail`, the default, it rejects after the client's
   * `operationTimeoutMs`. With `retry`, it waits for the broker. With `background`, it resolves after at most 3 seconds,
   * so that a hybrid application can serve HTTP. The server then logs and retries every error until it has subscribed.
   *
   * In every mode, a shutdown or a permanent error, such as a missing grant, rejects a pending `listen()`.
   */
  readonly startup?: "fail" | "retry" | "background" | undefined;
  /**
   * With false, each request handler also reads the non-persistent topic of its name, for callers with the same setting.
   * Those requests and their replies never reach a disk. Events stay stored. A caller that still stores its requests
   * gets its reply, and the server warns. A definition's own setting takes precedence. Default true.
   *
   * Retries and paused requests then wait in their instance, so `retry.mode`, `deadLetter`, `maxCrashes` and `shareWork`
   * don't apply. A closing instance answers the requests that it has received until `drainTimeoutMs`.
   */
  readonly storeRequests?: boolean | undefined;
  /** Maximum replies per request awaiting a receipt. A stream that exceeds it fails. Default 10 000, minimum 1. */
  readonly maxPendingReplies?: number | undefined;
  /**
   * The non-persistent topic on which callers cancel reply streams. A short name resolves in `namespace`. Instances and
   * services can share it. Default `<subscription>-control`. If the persistent topic of that name has a schema, the
   * server does not create this one, so give it a partition or choose another name.
   */
  readonly controlTopic?: string | undefined;
  /**
   * Milliseconds without a request from a caller before its reply producer closes, so that the broker can delete the
   * topics of callers that have exited. Default 60 000, minimum 1.
   */
  readonly replyProducerIdleMs?: number | undefined;
  /**
   * Makes `listen()` first create the handlers' topics and subscriptions, and their retry, dead letter and control topics.
   * Default: relies on topic auto-creation.
   *
   * Only topics with a known name can be created, so set `deadLetter.topic` on a handler with a RegExp.
   */
  readonly declareTopics?: PulsarTopicSetup<Topic> | undefined;
  /** Default {@link PULSAR_TRANSPORT}. Use a different id for each server in an application. */
  readonly transportId?: symbol | undefined;
}

export type ResolvedServerOptions = Resolved<
  Omit<PulsarServerOptions, keyof PulsarConsumerOptions | "client">,
  "declareTopics"
>;

/** Applies defaults to the server's own options. @throws InvalidConfigurationError listing every invalid one */
export function resolveServerOptions(options: PulsarServerOptions<string | AnyDefinition>): ResolvedServerOptions {
  const read = new OptionReader("PulsarServer options", options);
  read.client();
  read.rejectSerializers();
  // Validated in listen(), once they are merged with each handler's options.
  read.skip(...CONSUMER_OPTIONS);
  const namespace = read.namespace();
  const resolved: ResolvedServerOptions = {
    namespace,
    declareTopics: readTopicSetup(read, namespace),
    handlers: readHandlerConfigs(read),
    drainTimeoutMs: read.integer("drainTimeoutMs", { default: 10_000, min: 0 }),
    storeRequests: read.boolean("storeRequests", true),
    maxPendingReplies: read.integer("maxPendingReplies", { default: 10_000, min: 1 }),
    controlTopic: readControlTopic(read, options.subscription),
    replyProducerIdleMs: read.int32("replyProducerIdleMs", 60_000),
    startup: read.oneOf("startup", ["fail", "retry", "background"], "fail"),
    transportId: read.value("transportId", PULSAR_TRANSPORT, (value) => typeof value === "symbol", "a symbol"),
  };
  read.finish();
  return resolved;
}
