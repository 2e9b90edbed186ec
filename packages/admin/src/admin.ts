import { parseJson, printAs } from "@pulsewire/protocol/internal";
import { Brokers, Clusters, Lookups } from "./cluster.ts";
import type { DeclareTopicsOptions, TopicChange } from "./declare/changes.ts";
import type { Declaration } from "./declare/declarations.ts";
import { declareTopics } from "./declare/declare-topics.ts";
import { Namespaces } from "./namespaces.ts";
import { type PulsarAdminOptions, type RequestOptions, resolveOptions } from "./options.ts";
import { invalidArgument } from "./paths.ts";
import { ScalableTopics } from "./scalable-topics.ts";
import { Schemas } from "./schemas.ts";
import { Tenants } from "./tenants.ts";
import { createTopicPolicies, type TopicPolicies } from "./topic-policies.ts";
import { Topics } from "./topics.ts";
import { type HttpMethod, WebService } from "./web-service.ts";

/**
 * A client for Pulsar's admin REST API, with the Java admin client's method names. It connects on the first request.
 * Every method accepts a `signal` in its last argument, and rejects with {@link PulsarAdminError} if the broker does.
 *
 * Every name is escaped, so a subscription may be called `a/b` or `100%`. A tenant, namespace, topic or role named `.`
 * or `..` is rejected, because no URL can address it.
 *
 * Integers beyond 2^53 − 1 are read as bigints, and bigints are written as integers. Fields that can be that large have
 * the type `Long`. Message ids are `MessageId` objects.
 *
 * A broker stores `NaN` and `Infinity` as 0 or as "not set", and truncates a fraction in an integer field. Every method
 * rejects these, and integers out of range, with InvalidConfigurationError. A policy's value may have a fraction if it
 * is above 100, such as `0.1 * 1024 ** 3` bytes. So may a field that `request()` does not know.
 *
 * Times are milliseconds or Dates. A recent date in seconds or microseconds is rejected, because the broker would
 * misread it.
 *
 * @example
 * ```ts
 * import { PulsarAdmin } from "@pulsewire/admin";
 *
 * const admin = new PulsarAdmin({ serviceUrl: "http://localhost:8080" });
 * await admin.topics.createPartitionedTopic("payouts", 4);
 * await admin.topics.createSubscription("payouts", "ledger", "earliest");
 *
 * const { subscriptions } = await admin.topics.getPartitionedStats("payouts");
 * console.log(`backlog: ${subscriptions["ledger"]?.msgBacklog}`);
 * await admin.close();
 * ```
 */
export class PulsarAdmin {
  static {
    printAs(PulsarAdmin, "PulsarAdmin", [["serviceUrl", (admin) => admin.#service.serviceUrl]]);
  }

  /** Manages tenants. */
  readonly tenants: Tenants;
  /** Manages namespaces, their policies and their permissions. */
  readonly namespaces: Namespaces;
  /** Manages topics, partitions and subscriptions. */
  readonly topics: Topics;
  /** Manages the policies of single topics. */
  readonly topicPolicies: TopicPolicies;
  /** Manages `topic://` topics, their segments and their subscriptions. Needs Pulsar 5. */
  readonly scalableTopics: ScalableTopics;
  /** Manages the schemas of topics. */
  readonly schemas: Schemas;
  /** Reports the brokers' health and version. */
  readonly brokers: Brokers;
  /** Lists clusters. */
  readonly clusters: Clusters;
  /** Finds the broker that owns a topic. */
  readonly lookups: Lookups;
  readonly #service: WebService;

  /** @throws InvalidConfigurationError listing every invalid option */
  constructor(options: PulsarAdminOptions) {
    const service = new WebService(resolveOptions(options));
    this.#service = service;
    this.tenants = new Tenants(service);
    this.namespaces = new Namespaces(service);
    this.topics = new Topics(service);
    this.topicPolicies = createTopicPolicies(service);
    this.scalableTopics = new ScalableTopics(service);
    this.schemas = new Schemas(service);
    this.brokers = new Brokers(service);
    this.clusters = new Clusters(service);
    this.lookups = new Lookups(service);
  }

  /**
   * Creates the topics and subscriptions that are missing, and returns what it changed. Never deletes
   * anything or moves a subscription, and changes nothing if everything exists. Several instances may call it at once.
   * After a failure the changes so far remain, and another call completes them.
   *
   * It restores a topic's missing partitions, but never raises their number, because keys would move and lose their
   * order. It sets a compaction threshold for a table view's topic, and leaves grants, schemas and other policies to
   * `pulsewire apply`.
   *
   * A `topic://` name means the classic topic of that name until it is migrated. The broker does not show whether a
   * scalable topic's subscriptions would outlast a split. So the call may create them again, which does not move them.
   *
   * @throws InvalidConfigurationError before any change, if a declaration is invalid, or if `partitions` does not fit
   * the kind of an existing topic or is above its number
   */
  async declareTopics(topics: readonly Declaration[], options?: DeclareTopicsOptions): Promise<TopicChange[]> {
    const call = this.#service.callOptions(options, ["onChange"]);
    return await declareTopics(this, topics, call, options?.onChange);
  }

  /**
   * Calls any route, such as `request("GET", "/admin/v2/clusters/standalone")`. Returns the parsed response, its text
   * if it is not JSON, or undefined if it is empty. `T` is not checked.
   *
   * @param path sent as written; escape names with {@link topicPath}, {@link namespacePath} or `encodeURIComponent`
   */
  async request<T = unknown>(method: HttpMethod, path: string, options?: RequestOptions): Promise<T> {
    if (!path.startsWith("/")) throw invalidArgument("path", path, 'a path that starts with "/"');
    const { body } = await this.#service.send(method, path, options, {
      ...options,
      takes: ["query", "body"],
      isAnyRoute: true,
    });
    try {
      return (body === "" ? undefined : parseJson(body, "unsafe")) as T;
    } catch (error) {
      if (error instanceof SyntaxError) return body as T;
      throw error;
    }
  }

  /** Closes the connections. Pending and later requests reject with AlreadyClosedError. */
  close(): Promise<void> {
    this.#service.close();
    return Promise.resolve();
  }

  /** Closes the admin client at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
