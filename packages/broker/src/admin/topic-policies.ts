import type { TopicName } from "@pulsewire/protocol";
import type { Policies } from "../catalog/policies.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import type { BrokerConfig } from "../options/broker-config.ts";
import type { JsonValue } from "../storage/storage.ts";
import type { AdminRequest } from "./admin-request.ts";
import { httpError, topicNotFound } from "./http-errors.ts";
import { EMPTY_OK, type HttpResponse, json, NO_CONTENT } from "./http-exchange.ts";
import { JsonInput } from "./json-input.ts";
import { MESSAGE_SIZE_REASON, type PolicyField, policyToJson, TOPIC_POLICY_FIELDS } from "./policy-fields.ts";
import { quotaMapToJson, readQuota, readQuotaType, withQuota } from "./policy-values.ts";
import type { Route } from "./router.ts";
import { topicRoute } from "./topic-routes.ts";
import { topicOf } from "./topic-target.ts";
import { unenforcedPolicies } from "./unenforced-policies.ts";

/** With `applied=true`, a route returns the effective policy, including namespace and broker defaults. */
export function topicPolicyRoutes(core: BrokerCore): Route[] {
  return [
    ...TOPIC_POLICY_FIELDS.flatMap((field) => fieldRoutes(core, field)),
    ...quotaRoutes(core),
    ...unenforcedPolicies("topic", (request) => topicWithPolicies(core, request)).flatMap(({ method, path, handle }) =>
      topicRoute(method, `/${path}`, "tenant-admin", handle),
    ),
  ];
}

function fieldRoutes(core: BrokerCore, field: PolicyField): Route[] {
  const show = (request: AdminRequest): HttpResponse => {
    const topic = topicWithPolicies(core, request);
    const value = request.flag("applied")
      ? (policyToJson(field.key, core.catalog.policiesOf(topic)) ?? brokerDefault(field.key, core.config))
      : (policyToJson(field.key, core.catalog.topicPolicies(topic)) ?? field.unset);
    if (value !== undefined) return json(value);
    return field.emptyStatus === undefined ? EMPTY_OK : { status: field.emptyStatus };
  };
  const set = (request: AdminRequest): HttpResponse => {
    const inQuery = request.query(field.path);
    const input = inQuery === undefined ? request.body : new JsonInput(inQuery, field.path);
    const read: Policies = input.isNull ? { [field.key]: undefined } : field.read(input);
    if ((read.maxMessageSize ?? 0) > core.config.maxMessageSizeBytes) throw httpError(412, MESSAGE_SIZE_REASON);
    return change(core, request, read);
  };
  const path = `/${field.path}`;
  return [
    ...topicRoute("GET", path, "tenant-admin", show),
    ...topicRoute(field.setMethod, path, "tenant-admin", set),
    ...topicRoute("DELETE", path, "tenant-admin", (request) => change(core, request, { [field.key]: undefined })),
  ];
}

function quotaRoutes(core: BrokerCore): Route[] {
  const show = (request: AdminRequest): HttpResponse => {
    const topic = topicWithPolicies(core, request);
    if (!request.flag("applied")) return json(quotaMapToJson(core.catalog.topicPolicies(topic).backlogQuotaMap));
    const none = { limitSize: -1, limitTime: -1, policy: "producer_request_hold" } as const;
    const applied = core.catalog.policiesOf(topic).backlogQuotaMap;
    return json(quotaMapToJson({ destination_storage: none, message_age: none, ...applied }));
  };
  const set = (request: AdminRequest): HttpResponse => {
    const topic = topicWithPolicies(core, request);
    const type = readQuotaType(request.query("backlogQuotaType"));
    const quota = readQuota(request.body, topic.namespace);
    core.catalog.setTopicPolicies(topic, withQuota(core.catalog.topicPolicies(topic), type, quota));
    return NO_CONTENT;
  };
  const remove = (request: AdminRequest): HttpResponse => {
    const topic = topicWithPolicies(core, request);
    const type = readQuotaType(request.query("backlogQuotaType"));
    core.catalog.setTopicPolicies(topic, withQuota(core.catalog.topicPolicies(topic), type, undefined));
    return NO_CONTENT;
  };
  return [
    ...topicRoute("GET", "/backlogQuotaMap", "tenant-admin", show),
    ...topicRoute("POST", "/backlogQuota", "tenant-admin", set),
    ...topicRoute("DELETE", "/backlogQuota", "tenant-admin", remove),
  ];
}

function change(core: BrokerCore, request: AdminRequest, policies: Partial<Policies>): HttpResponse {
  const topic = topicWithPolicies(core, request);
  core.catalog.setTopicPolicies(topic, { ...core.catalog.topicPolicies(topic), ...policies });
  return NO_CONTENT;
}

/** @throws ServerFailure 404 if no topic or partitioned topic has this name, or 412 for a change to a partition */
function topicWithPolicies({ catalog, topics }: BrokerCore, request: AdminRequest): TopicName {
  const topic = topicOf(request);
  // The change would apply to every partition.
  if (topic.isPartition && request.http.method !== "GET") {
    throw httpError(412, "Not allowed to set/get topic policy for a partition");
  }
  if (!topics.has(topic) && catalog.partitions(topic) === undefined) throw topicNotFound(topic);
  return topic;
}

function brokerDefault(key: keyof Policies, config: BrokerConfig): JsonValue | undefined {
  switch (key) {
    case "retentionPolicies":
      return { retentionTimeInMinutes: 0, retentionSizeInMB: 0 };
    case "messageTtlInSeconds":
    case "maxProducersPerTopic":
    case "maxConsumersPerTopic":
    case "maxConsumersPerSubscription":
    case "compactionThreshold":
    case "subscriptionExpirationTimeMinutes":
      return 0;
    case "deduplicationEnabled":
      return config.deduplicationEnabled;
    case "maxUnackedMessagesPerConsumer":
      return config.maxUnackedMessagesPerConsumer;
    case "maxUnackedMessagesPerSubscription":
      return config.maxUnackedMessagesPerSubscription;
    case "delayedDelivery":
      return { tickTime: 1000, active: true, maxDeliveryDelayInMillis: 0 };
    case "inactiveTopicPolicies":
      return {
        inactiveTopicDeleteMode: "delete_when_no_subscriptions",
        maxInactiveDurationSeconds: Math.ceil(config.inactiveTopicMaxDurationMs / 1000),
        deleteWhileInactive: config.inactiveTopicDeletionEnabled,
      };
    case "schemaCompatibilityStrategy":
      return config.schemaCompatibilityStrategy;
    case "schemaValidationEnforced":
      return config.schemaValidationEnforced;
    case "autoSubscriptionCreation":
      return { allowAutoSubscriptionCreation: config.allowAutoSubscriptionCreation };
    case "authPolicies":
    case "autoTopicCreation":
    case "backlogQuotaMap":
    case "encryptionRequired":
    case "isAllowAutoUpdateSchema":
    case "maxMessageSize":
    case "publishMaxMessageRate":
    case "subscriptionAuthMode":
      return undefined;
  }
}
