import { MessageId, NamespaceName, TopicName } from "@pulsewire/protocol";
import {
  type AnyDefinition,
  hasOptions,
  invalidOption,
  isFamily,
  isText,
  listenerOptions,
  topicNameOf,
  unknownEvent,
} from "@pulsewire/protocol/internal";
import type { Policies } from "../catalog/policies.ts";
import { BrokerError } from "../errors.ts";
import { type BrokerFaults, createBrokerFaults } from "../faults/broker-faults.ts";
import { deadLettersOf } from "../inspect/dead-letters.ts";
import { clientOf, type InspectedClient } from "../inspect/inspected-client.ts";
import type { InspectedMessage } from "../inspect/inspected-message.ts";
import { type InspectedTopics, inspectTopics } from "../inspect/inspected-topics.ts";
import { type WaitUntilHandledOptions, waitUntilHandled } from "../inspect/wait-until-handled.ts";
import { callOptions } from "../options/call-options.ts";
import { invalidOptions, OptionReader } from "../options/option-reader.ts";
import { oneTopicOf } from "../options/parse-names.ts";
import { readPolicies } from "../options/resolve-policies.ts";
import type { Clock } from "../util/clock.ts";
import type { BrokerEvent, BrokerEventMap } from "./broker-events.ts";
import type { BrokerRuntime } from "./broker-runtime.ts";
import { existingTopics } from "./existing-topics.ts";
import { tokenOf } from "./locked-down.ts";
import { withBrokerErrors } from "./to-broker-error.ts";

/** Options for restarting or stopping a broker. */
export interface RestartOptions {
  /** Simulates a crash: clients are not notified and unsaved state is lost. Default: false. */
  readonly kill?: boolean | undefined;
}

/** The API shared by `EmbeddedBroker` and `EmbeddedCluster`. */
export abstract class BrokerHandle implements AsyncDisposable {
  /** Inspects topics in test assertions. */
  readonly topics: InspectedTopics;
  /** Injects faults. */
  readonly faults: BrokerFaults;
  /** The broker's clock, set by the `clock` option. */
  readonly clock: Clock;
  /** @internal */
  protected readonly runtime: BrokerRuntime;

  protected constructor(runtime: BrokerRuntime) {
    this.runtime = runtime;
    this.clock = runtime.options.clock;
    this.topics = inspectTopics(runtime.parts);
    this.faults = createBrokerFaults({
      core: runtime.parts,
      injector: runtime.faults,
      connections: () => runtime.connections(),
    });
  }

  /** True after {@link BrokerHandle.close}. */
  get isClosed(): boolean {
    return this.runtime.isClosed;
  }

  /** The connected clients. */
  get connections(): readonly InspectedClient[] {
    return Array.from(this.runtime.connections(), clientOf);
  }

  /**
   * Returns a role's token on a broker with the `lockedDown` option. The role `superuser` may do everything.
   *
   * @throws BrokerError NOT_ALLOWED without that option
   */
  token(role: string): string {
    return tokenOf(this.runtime, role);
  }

  /** Creates a namespace, and its tenant if necessary. @throws BrokerError ALREADY_EXISTS, INVALID_OPTIONS */
  createNamespace(namespace: string, policies?: Policies): void {
    withBrokerErrors(() => {
      const { catalog, config } = this.runtime.parts;
      const name = NamespaceName.parse(namespace);
      const checked = readPolicies(new OptionReader("policies", policies ?? {}));
      if (catalog.hasNamespace(name)) throw new BrokerError("ALREADY_EXISTS", `namespace ${namespace} already exists`);
      if (catalog.tenant(name.tenant) === undefined) {
        catalog.putTenant(name.tenant, { adminRoles: [], allowedClusters: [config.clusterName] });
      }
      catalog.createNamespace(name, checked);
    });
  }

  /** Creates a non-partitioned topic. @throws BrokerError ALREADY_EXISTS, or NOT_FOUND for a missing namespace */
  createTopic(topic: string | AnyDefinition): void;
  createTopic(topic: string | AnyDefinition, options?: unknown, list?: unknown): void {
    // forEach() passes an index and the list.
    if (list === undefined && (typeof options === "number" || hasOptions(options))) {
      const expected = "omitted (for partitions, use createPartitionedTopic(topic, partitions))";
      throw invalidOptions("call of createTopic()", [invalidOption("the second argument", options, expected)]);
    }
    withBrokerErrors(() => this.runtime.parts.topics.create(TopicName.parse(oneTopicOf(topic))));
  }

  /** Creates or expands a partitioned topic. @throws BrokerError ALREADY_EXISTS, NOT_FOUND, NOT_ALLOWED */
  createPartitionedTopic(topic: string | AnyDefinition, partitions: number): void {
    withBrokerErrors(() => this.runtime.parts.catalog.setPartitions(TopicName.parse(oneTopicOf(topic)), partitions));
  }

  /** Deletes a topic and its data, and disconnects its clients. @throws BrokerError NOT_FOUND */
  deleteTopic(topic: string | AnyDefinition): void {
    withBrokerErrors(() => {
      const { catalog, topics } = this.runtime.parts;
      const name = TopicName.parse(oneTopicOf(topic));
      for (const each of existingTopics({ catalog, topics }, name)) topics.delete(each, true);
      if (catalog.partitions(name) !== undefined) catalog.deletePartitions(name);
    });
  }

  /** Closes a topic to new messages and returns its last message id. @throws BrokerError NOT_FOUND, NOT_ALLOWED */
  terminate(topic: string | AnyDefinition): MessageId {
    return withBrokerErrors(() => {
      const { catalog, topics } = this.runtime.parts;
      const name = TopicName.parse(oneTopicOf(topic));
      if (catalog.partitions(name) !== undefined) {
        throw new BrokerError("NOT_ALLOWED", `${name.toString()} is partitioned: terminate its partitions one by one`);
      }
      const last = topics.get(name)?.terminate();
      if (last === undefined) throw new BrokerError("NOT_FOUND", `topic ${name.toString()} does not exist`);
      return MessageId.of({ ...last, partitionIndex: name.partitionIndex });
    });
  }

  /**
   * Waits until every message on a topic, including its retries, is acknowledged or dead-lettered. Meanwhile it skips the
   * retry delays of the topic's workers and NestJS handlers in this process. For a consumer, or a worker in another process, it
   * skips the delays of the default retry topic.
   *
   * It skips delays only while none of those handlers is running. That includes a circuit breaker's pauses and the
   * broker's failover delay. Timeouts, rate limits and messages sent with a delay keep their timing, and a timeout
   * says how many are scheduled. For a family, it waits for every tenant, including those that no worker has found yet.
   *
   * @param subscription defaults to all of the topic's subscriptions
   * @throws BrokerError TIMEOUT with the remaining backlog, or NOT_FOUND if the topic has no subscriptions
   */
  async waitUntilHandled(
    topic: string | AnyDefinition,
    subscription?: string,
    options: WaitUntilHandledOptions = {},
  ): Promise<void> {
    const name = withBrokerErrors(() => TopicName.parse(topicNameOf(topic)));
    if (subscription !== undefined && typeof subscription !== "string") {
      const usage = "to pass only options, call waitUntilHandled(topic, undefined, options)";
      throw new BrokerError("INVALID_OPTIONS", `subscription must be a string; ${usage}`);
    }
    const checked = callOptions("waitUntilHandled()", ["timeoutMs", "signal", "skipDelays"], options);
    await waitUntilHandled(this.runtime.parts, name, subscription, checked, isFamily(topic));
  }

  /**
   * Returns the messages on `<topic>-<subscription>-DLQ`, and the topic's dead letters that the subscription has stored
   * elsewhere. The `pw-reason` property holds the cause. For a family, it returns those of every tenant.
   */
  async deadLetters(topic: string | AnyDefinition, subscription: string): Promise<InspectedMessage[]> {
    const name = withBrokerErrors(() => TopicName.parse(topicNameOf(topic)));
    // An empty list would let a test pass.
    if (!isText(subscription)) {
      throw invalidOptions("call of deadLetters()", [invalidOption("subscription", subscription, "a name")]);
    }
    return deadLettersOf(this.runtime.parts, name, subscription, isFamily(topic));
  }

  /** Listens for clients connecting or disconnecting. Returns a function that removes the listener. */
  on<E extends BrokerEvent>(event: E, listener: (event: BrokerEventMap[E]) => void): () => void;
  on<E extends BrokerEvent>(event: E, listener: (event: BrokerEventMap[E]) => void, options?: unknown): () => void {
    const events: readonly BrokerEvent[] = ["connected", "disconnected"];
    if (!events.includes(event)) throw invalidOptions("listener", [unknownEvent(event, events)]);
    if (hasOptions(options)) throw invalidOptions("listener", [listenerOptions(options)]);
    return this.runtime.events.on(event, listener);
  }

  /** Restarts on the same ports. Stored data is preserved, even with in-memory storage. */
  async restart(options?: RestartOptions): Promise<void> {
    const { kill = false } = callOptions("restart()", ["kill"], options);
    await this.runtime.restart({ kill });
  }

  /**
   * Shuts down gracefully: notifies clients, stores accepted messages, and releases ports and files. Waits for any
   * restart in progress. Idempotent.
   */
  close(): Promise<void> {
    return this.runtime.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
