import { isNonPersistent, isScalable, type WarningCode } from "@pulsewire/protocol/internal";
import { internalsOf } from "../../client-internals.ts";
import type { ReceivedEntry } from "../../consumer/receiving/received-message.ts";
import { isReplicatedSubscription } from "../../geo-replication.ts";
import { hasReplicatedIdentity } from "../../message-identity.ts";
import { type Job, receivedEntryOf } from "../jobs/job.ts";
import type { HandlingPlan } from "../plan/handling-plan.ts";
import type { Phase, Rule, RuleContext } from "../rule.ts";

/** Warns once of each set-up that repeats or loses work across clusters. */
export class ReplicationWarnings implements Rule {
  readonly #context: RuleContext;
  readonly #isReplicated: boolean;
  readonly #warned: Set<WarningCode> = new Set();

  constructor(context: RuleContext) {
    const { plan, services } = context;
    const mode = internalsOf(services.client)?.geoReplication;
    this.#context = context;
    this.#isReplicated = durableTopicsOf(plan).some((topic) =>
      isReplicatedSubscription({ ...plan.consumer, topic }, mode),
    );
  }

  onPhase(phase: Phase): void {
    const { plan, services } = this.#context;
    if (phase !== "running" || this.#isReplicated || !internalsOf(services.client)?.canFailOver) return;
    const topics = durableTopicsOf(plan);
    if (topics.length === 0) return;
    const advice = topics.some(isScalable)
      ? "Apache Pulsar does not replicate scalable topics"
      : 'Give the client geoReplication: "standby", and do not turn off replicateSubscriptionState';
    this.#warn(
      "PULSEWIRE_SUBSCRIPTION_NOT_REPLICATED",
      `can fail over, but does not replicate its subscription, so another cluster would repeat or skip messages. ${advice}`,
    );
  }

  onQueued({ metadata: { replicatedFrom }, source }: ReceivedEntry<unknown>): void {
    if (replicatedFrom === undefined || source.restore === undefined || this.#isReplicated) return;
    this.#warn(
      "PULSEWIRE_RETRY_REPLICATED",
      `received a retry from the cluster ${JSON.stringify(replicatedFrom)}. With handlers in both clusters, retries double at each attempt. Set geoReplication on the clients of every region`,
    );
  }

  onTaken({ received }: Job): void {
    if (!this.#isReplicated || this.#warned.has("PULSEWIRE_ID_NOT_REPLICATED")) return;
    if (hasReplicatedIdentity(received)) return;
    // An undecodable batch may have valid ids, but they are in its payload and cannot be checked.
    if (receivedEntryOf(received).decodeError !== undefined) return;
    this.#warn(
      "PULSEWIRE_ID_NOT_REPLICATED",
      `received a message from the producer ${JSON.stringify(received.producerName)} that has another context.id in each cluster, so a repeat after a failover would look new. Set geoReplication on the publisher's client, or a valid PULSEWIRE_ID in another language`,
    );
  }

  #warn(code: WarningCode, text: string): void {
    if (this.#warned.has(code)) return;
    this.#warned.add(code);
    this.#context.services.reports.onWarning(this.#context.plan.label, code, text);
  }
}

/** Returns the topics, or the pattern, on which the subscription has a position to replicate. */
function durableTopicsOf({ label, consumer, readsNonPersistent }: HandlingPlan): string[] {
  if (consumer.subscriptionMode === "NonDurable") return [];
  if (consumer.topicsPattern === undefined) return label.split(",").filter((topic) => !isNonPersistent(topic));
  return readsNonPersistent && consumer.regexSubscriptionMode !== "AllTopics" ? [] : [label];
}
