// The policies that refuse a kind of consumer.

import { domainOf, isNonPersistent, isScalable } from "@pulsewire/protocol/internal";
import { listIn } from "../../policies/broker-defaults.ts";
import type { AutoSubscriptionCreationOverride } from "../../policies.ts";
import type { ClusterState } from "../cluster-state.ts";
import type { Finding, Scope } from "./policy-check.ts";

export async function* checkSubscriptionTypes({ target, uses }: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  // Pulsar does not apply this policy to non-persistent topics.
  if (isNonPersistent(target)) return;
  for (const { role, consumers = [] } of uses) {
    for (const { subscription, type: given } of consumers) {
      // A stream consumer reads each segment exclusively.
      const type = isScalable(target) && given !== "Shared" ? "Exclusive" : given;
      const refusal = await refusalOfType(type, target, cluster);
      if (refusal === undefined) continue;
      const purpose = subscription === undefined ? "to read" : `for "${subscription}" on`;
      yield {
        kind: "subscription-types",
        text: `${role} needs the subscription type ${type} ${purpose} ${target}, but ${refusal}`,
      };
    }
  }
}

/** With transactions on, the broker reads a topic of its own whenever it loads another one of the namespace. */
export async function* checkTransactionBuffer({ target }: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  const hasTransactions = cluster.broker?.["transactionCoordinatorEnabled"];
  if (hasTransactions === "false") return;
  const refusal = await refusalOfType("Exclusive", `persistent://${target}/__transaction_buffer_snapshot`, cluster);
  if (refusal === undefined) return;
  const text = `a broker with transactions needs the subscription type Exclusive to load any topic of ${target}, but ${refusal}`;
  yield { kind: "subscription-types", text, isUncertain: hasTransactions === undefined };
}

/** Returns the cause and the remedy, or undefined if the topic allows that type. */
async function refusalOfType(type: string, topic: string, cluster: ClusterState): Promise<string | undefined> {
  const lacks = (enabled: readonly string[]): boolean => enabled.length > 0 && !enabled.includes(type);
  // A policy can add any other type to the broker's.
  if (type === "Key_Shared") {
    if (cluster.broker?.["subscriptionKeySharedEnable"] === "false")
      return "the broker has it turned off; set subscriptionKeySharedEnable";
    if (lacks(listIn(cluster.broker, "subscriptionTypesEnabled")))
      return "the broker has it turned off; add it to the broker's subscriptionTypesEnabled";
  }
  const enabled = (await cluster.policy<string[]>("subscription-types", topic)) ?? [];
  return lacks(enabled)
    ? `the policy subscriptionTypesEnabled allows only ${enabled.toSorted().join(", ")}; add it there`
    : undefined;
}

/** `apply` leaves a subscription with properties to its consumer. */
export async function* checkSubscriptionCreation(
  { target, uses, declared }: Scope,
  cluster: ClusterState,
): AsyncIterable<Finding> {
  if (domainOf(target) !== "persistent") return;
  for (const { role, consumers = [] } of uses) {
    for (const { subscription: name, isDurable = true } of consumers) {
      if (name === undefined || !isDurable || declared.some(({ subscriptions }) => subscriptions.has(name))) continue;
      const policy = await cluster.policy<AutoSubscriptionCreationOverride>("auto-subscription-creation", target);
      if (policy?.allowAutoSubscriptionCreation !== false) return;
      const all = [...(await cluster.stats(target)).values()];
      if (all.some(({ subscriptions }) => Object.hasOwn(subscriptions, name))) continue;
      yield {
        kind: "auto-subscription-creation",
        text: `${role} would create the subscription "${name}" itself, which ${target} forbids; create it with its properties, or turn on auto-subscription-creation`,
      };
    }
  }
}
