// Shared with the `pulsewire` command and the embedded broker. Not part of the public API.

export { describePartitions, partitionsOf, subscriptionPath } from "../paths.ts";
export { type BrokerConfiguration, brokerDefaultOf, readBrokerConfiguration } from "../policies/broker-defaults.ts";
export { checkPolicy, isEmptyRate, isOptional, valueTypeOf } from "../policies/check.ts";
export { inheritedPolicy, policyInEffect, type Setting } from "../policies/in-effect.ts";
export { policyClientOf } from "../policies/methods.ts";
export { isSameValue } from "../policies/policy-client.ts";
export { type Level, type Place, POLICIES, type Policy } from "../policies/table.ts";
export type { Field, IntegerType, ScalarType } from "../policies/values.ts";
export { hasReadCache, withReadCache } from "../read-cache.ts";
export { mapLimited, unlessMissing } from "../requests.ts";
export { applyChanges } from "../roles/apply-plan.ts";
export { type ClusterChange, type ClusterPlan, type ClusterProblem, describeChange } from "../roles/cluster-change.ts";
export { type ClusterNeeds, readCluster } from "../roles/cluster-declaration.ts";
export { planCluster } from "../roles/plan-cluster.ts";
export { POLICY_PROBLEM_KINDS, type PolicyProblemKind } from "../roles/policy-checks/policy-check.ts";
export { allCommandsOf, commandOf } from "../roles/topic-commands.ts";
export { familyNamespaces, namespaceOf, wantedNamespaces } from "../roles/wanted.ts";
export { findStranded, inspectEntry, isMarker, readPartitions } from "./inspect.ts";
