// What a topic with `topicPer` needs: a namespace that creates each tenant's topic, and no second subscription.
import type { AutoSubscriptionCreationOverride, AutoTopicCreationOverride } from "../../policies.ts";
import type { ClusterState } from "../cluster-state.ts";
import { namespaceOf } from "../wanted.ts";
import type { Finding, Scope } from "./policy-check.ts";

const COMPACTION = "__compaction";

/** Reads only the namespace's policies, because a new tenant's topic has none of its own. */
export async function* checkFamilyCreation({ target, uses }: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  const own = uses.filter(({ familySubscription }) => familySubscription !== undefined);
  if (own.length === 0) return;
  const policies = cluster.policiesOf(target);
  const topics = policies?.["autoTopicCreationOverride"] as AutoTopicCreationOverride | undefined;
  const subscriptions = policies?.["autoSubscriptionCreationOverride"] as AutoSubscriptionCreationOverride | undefined;
  // Producers without a schema register none.
  const schemas = own.every(({ schema }) => schema?.info === undefined) || policies?.["is_allow_auto_update_schema"];
  const settings = [
    ["auto-topic-creation", "topic", topics?.allowAutoTopicCreation, "allowAutoTopicCreation"],
    [
      "auto-subscription-creation",
      "subscription",
      subscriptions?.allowAutoSubscriptionCreation,
      "allowAutoSubscriptionCreation",
    ],
    ["schema-auto-update", "schema", schemas, "isAllowAutoUpdateSchemaEnabled"],
  ] as const;
  for (const [kind, subject, policy, brokerSetting] of settings) {
    if (policy ?? cluster.broker?.[brokerSetting] !== "false") continue;
    const text = `${target} has topicPer, but clients may not create a new tenant's ${subject}; turn on the policy ${kind} for ${namespaceOf(target)}`;
    yield { kind, text };
  }
}

/** Publishers send to the tenants' topics, which have only the family's subscription. */
export async function* checkFamilySubscriptions(scope: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  const { target, uses, declared, changes } = scope;
  const own = uses.filter(({ familySubscription }) => familySubscription !== undefined);
  const subscription = own[0]?.familySubscription;
  if (subscription === undefined) return;
  const listed = new Set([
    ...declared.flatMap(({ subscriptions }) => [...subscriptions.keys()]),
    ...uses
      .flatMap(({ consumers = [] }) => consumers)
      .flatMap(({ subscription: name = [], isDurable = true }) => (isDurable ? name : [])),
  ]);
  const existing = new Set(
    [...(await cluster.stats(target)).values()]
      .flatMap(({ subscriptions }) => Object.entries(subscriptions))
      .flatMap(([name, { isDurable }]) => (isDurable === false || name === COMPACTION ? [] : name)),
  );
  // Without their grants, the family's publishers cannot take the jobs away from those subscriptions.
  const heldBack = changes.filter((change) =>
    change.target === namespaceOf(target)
      ? change.kind === "grant" && own.some(({ role }) => role === change.role)
      : true,
  );
  for (const name of new Set([...listed, ...existing])) {
    if (name === subscription) continue;
    const steps = [
      ...(listed.has(name) ? ["remove it from the lists"] : []),
      ...(existing.has(name) ? [`run "pulsewire subscriptions delete" once it has no backlog`] : []),
    ];
    const text = `${target} has topicPer for "${subscription}", so its subscription "${name}" would get no new jobs; give the family another name, or move "${name}" to a topic of its own and ${steps.join(" and ")}`;
    yield { kind: "subscription", text, heldBack };
  }
}
