import { isNonPersistent, isScalable, type WarningCode } from "@pulsewire/protocol/internal";
import { internalsOf } from "../../client-internals.ts";
import type { ReceivedEntry } from "../../consumer/receiving/received-message.ts";
import { isReplicatedSubscription } from "../../geo-replication.ts";
import { IDENTITY_PROPERTY } from "../../message-identity.ts";
import type { Job } from "../jobs/job.ts";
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
    this.#isReplicated = isReplicatedSubscription({ ...plan.consumer, topic: plan.label }, mode);
  }

  onPhase(phase: Phase): void {
    const { plan, services } = this.#context;
    if (phase !== "running" || this.#isReplicated || !internalsOf(services.client)?.canFailOver) return;
    if (plan.consumer.subscriptionMode === "NonDurable" || isNonPersistent(plan.label)) return;
    const advice = isScalable(plan.label)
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
    if (received.properties[IDENTITY_PROPERTY] !== undefined) return;
    this.#warn(
      "PULSEWIRE_ID_NOT_REPLICATED",
      `received a message from the producer ${JSON.stringify(received.producerName)} that has another context.id in each cluster, so a repeat after a failover would look new. Set geoReplication on the publisher's client`,
    );
  }

  #warn(code: WarningCode, text: string): void {
    if (this.#warned.has(code)) return;
    this.#warned.add(code);
    this.#context.services.reports.onWarning(this.#context.plan.label, code, text);
  }
}
