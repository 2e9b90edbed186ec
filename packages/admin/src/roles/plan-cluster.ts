// Compares a cluster with what its roles need. Only reads.
import type { CallOptions, SchemaInfo } from "@pulsewire/client";
import { DEAD_LETTER_SUFFIX, isNonPersistent, RETRY_SUFFIX, withDomain } from "@pulsewire/protocol/internal";
import type { PulsarAdmin } from "../admin.ts";
import type { Policies } from "../policies.ts";
import { isDenied, mapLimited, unlessMissing } from "../requests.ts";
import type { ClusterPlan, ClusterProblem } from "./cluster-change.ts";
import { type ClusterNeeds, topicNeedsOf } from "./cluster-declaration.ts";
import { planGrant } from "./plan-grants.ts";
import { planPolicies } from "./plan-policies.ts";
import { planSchemas } from "./plan-schemas.ts";
import { planTopic } from "./plan-topics.ts";
import { isSystemNamespace, namespaceOf, ownerOf, wantedGrants, wantedNamespaces, wantedSchemas } from "./wanted.ts";

export interface PlanOptions extends CallOptions {
  /** Whether an existing topic may get more partitions. */
  readonly addsPartitions?: boolean | undefined;
  /** Rejects if a new schema must not be registered. */
  readonly checkSchema?: ((info: SchemaInfo) => Promise<void>) | undefined;
}

export async function planCluster(admin: PulsarAdmin, needs: ClusterNeeds, options: PlanOptions): Promise<ClusterPlan> {
  const call = { signal: options.signal };
  const namespaces = await mapLimited(wantedNamespaces(needs), (name) => planNamespace(admin, name, call));
  const usable = new Map(namespaces.filter(({ problems }) => problems.length === 0).map((each) => [each.name, each]));
  const policiesOf = (target: string): Policies | undefined => usable.get(namespaceOf(target))?.policies;
  const defaults = await brokerDefaults(admin, call);
  const inheritedBy = (topic: string): Policies => {
    const own = Object.entries(policiesOf(topic) ?? {}).filter(([, value]) => Boolean(value));
    return { ...defaults, ...Object.fromEntries(own) };
  };
  const isUsable = (target: string): boolean => usable.has(namespaceOf(target));
  const topics = needs.topics.filter(({ topic }) => isUsable(topic));
  const ofTopics = await mapLimited(topics, (declared) =>
    planTopic(admin, declared, needs.topics, options.addsPartitions, call),
  );
  const created = ofTopics.flatMap(({ changes }) => changes.filter(({ kind }) => kind === "topic"));
  const isNew = (topic: string): boolean => created.some(({ target }) => target === topic);
  const schemas = [...wantedSchemas(needs)].filter(([topic]) => isUsable(topic));
  // A topic that does not fit its entry may not exist at all.
  const absent = ofTopics.flatMap(({ problems }) => problems).filter(({ kind }) => kind === "topic");
  const isAbsent = (topic: string): boolean => absent.some(({ target }) => ownerOf(target) === topic);
  const grants = wantedGrants(needs).filter(({ target }) => isUsable(target) && !isAbsent(target));
  const plans: Partial<ClusterPlan>[] = [
    ...namespaces,
    ...ofTopics,
    ...(await mapLimited(schemas, async ([topic, uses]) => {
      const untyped = inheritedBy(topic)["schema_validation_enforced"] ? untypedWriters(needs, topic) : [];
      const { changes, problems } = await planSchemas(admin, topic, uses, options);
      const all = [...problems, ...untyped];
      // A new version could lock out a service that works today.
      return { changes: all.length > 0 ? [] : changes, problems: all };
    })),
    ...(await mapLimited(grants, (grant) => planGrant(admin, grant, policiesOf(grant.target), call))),
    ...(await mapLimited(topics, (declared) =>
      planPolicies(admin, needs, declared, isNew(declared.topic) ? inheritedBy(declared.topic) : undefined, call),
    )),
    { problems: [...prefixProblems(needs, policiesOf), ...replyProblems(needs)] },
  ];
  return {
    changes: plans.flatMap(({ changes = [] }) => changes),
    problems: [...new Map(plans.flatMap(({ problems = [] }) => problems).map((each) => [each.text, each])).values()],
  };
}

/** Returns some of the broker's defaults as a namespace's policies. Only a superuser may read them. */
async function brokerDefaults(admin: PulsarAdmin, call: CallOptions): Promise<Policies> {
  const settings = await admin
    .request<Record<string, string | undefined>>("GET", "/admin/v2/brokers/configuration/runtime", call)
    .catch(() => call.signal?.throwIfAborted());
  const numberOf = (name: string): number => Number(settings?.[name] ?? 0);
  return {
    schema_validation_enforced: settings?.["isSchemaValidationEnforced"] === "true",
    retention_policies: {
      retentionTimeInMinutes: numberOf("defaultRetentionTimeInMinutes"),
      retentionSizeInMB: numberOf("defaultRetentionSizeInMB"),
    },
  };
}

async function planNamespace(
  admin: PulsarAdmin,
  name: string,
  call: CallOptions,
): Promise<ClusterPlan & { readonly name: string; readonly policies?: Policies }> {
  const problem = (kind: string, text: string) => ({ name, changes: [], problems: [{ kind, target: name, text }] });
  const [tenant = ""] = name.split("/");
  try {
    const policies = await unlessMissing(admin.namespaces.getPolicies(name, call));
    if (policies !== undefined) return { name, policies, changes: [], problems: [] };
    if (isSystemNamespace(name))
      return problem("namespace", `${name} does not exist; enable transactions on the cluster`);
    if ((await unlessMissing(admin.namespaces.getNamespaces(tenant, call))) === undefined) {
      return problem("tenant", `the tenant of ${name} does not exist; correct the name, or have a superuser create it`);
    }
    return { name, changes: [{ kind: "namespace", target: name }], problems: [] };
  } catch (error) {
    if (!isDenied(error)) throw error;
    return problem("access", `cannot inspect ${name}; use a superuser, or an admin of the tenant "${tenant}"`);
  }
}

function prefixProblems(needs: ClusterNeeds, policiesOf: (topic: string) => Policies | undefined): ClusterProblem[] {
  return topicNeedsOf(needs).flatMap(({ role, topic, actions, subscriptions = [] }) => {
    if (policiesOf(topic)?.["subscription_auth_mode"] !== "Prefix" || !actions?.includes("consume")) return [];
    const names = subscriptions.map((each) => (typeof each === "string" ? each : each.name));
    const target = namespaceOf(topic);
    return names
      .filter((name) => !name.startsWith(role))
      .map((name) => ({
        kind: "subscription",
        target,
        text: `${target} requires subscription names that start with the role; rename "${name}" to "${role}-${name}"`,
      }));
  });
}

/** Finds the roles that publish without a schema. Retries and dead letters take their topic's. */
function untypedWriters(needs: ClusterNeeds, target: string): ClusterProblem[] {
  if ([DEAD_LETTER_SUFFIX, RETRY_SUFFIX].some((suffix) => target.endsWith(`-${suffix}`))) return [];
  const writers = topicNeedsOf(needs).filter(
    (need) => ownerOf(need.topic) === target && need.actions?.includes("produce"),
  );
  return writers
    .filter(({ role }) => !writers.some((other) => other.role === role && other.schema?.info))
    .map(({ role }) => ({
      kind: "schema",
      target,
      text: `${role} publishes to ${target} without a schema, which its namespace forbids once it has one; use the definition there too`,
    }));
}

/** Finds the requests whose replies could never arrive. */
function replyProblems(needs: ClusterNeeds): ClusterProblem[] {
  const all = topicNeedsOf(needs);
  const isAnswered = (topic: string): boolean => all.some((need) => need.topic === topic && need.controlTopic);
  const hasWriter = (topic: string): boolean =>
    all.some((need) => need.topic === topic && need.actions?.includes("produce"));
  return all.flatMap(({ role, topic, replyTopic }) => {
    const other = withDomain(isNonPersistent(topic) ? "persistent" : "non-persistent", topic);
    if (replyTopic && !isAnswered(topic) && isAnswered(other) && !hasWriter(replyTopic)) {
      const text = `${role} sends requests to ${topic}, but the service reads ${other}; give both the same storeRequests`;
      return [{ kind: "replies", target: topic, text }];
    }
    if (replyTopic === null && isAnswered(topic)) {
      const text = `${role} sends requests to ${topic}, but no grant can cover a temporary reply topic; set replyTopic`;
      return [{ kind: "replies", target: topic, text }];
    }
    if (typeof replyTopic !== "string" || hasWriter(replyTopic)) return [];
    const remedy = 'list the requests in checkRoutes, and add the service that answers them, or its "produce" grant';
    return [{ kind: "replies", target: replyTopic, text: `no role may publish to ${replyTopic}; ${remedy}` }];
  });
}
