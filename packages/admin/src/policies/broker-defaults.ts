// Reads the defaults of policies from a broker's configuration.
import type { CallOptions } from "@pulsewire/client";
import type { PulsarAdmin } from "../admin.ts";
import type { Policy } from "./table.ts";

/** A broker's runtime configuration. The embedded broker's lacks most settings. */
export type BrokerConfiguration = Readonly<Record<string, string | undefined>>;

/** Returns undefined after any failure. Only a superuser may read it, and a hosted cluster may block the route. */
export function readBrokerConfiguration(
  admin: PulsarAdmin,
  call: CallOptions,
): Promise<BrokerConfiguration | undefined> {
  return admin
    .request<BrokerConfiguration>("GET", "/admin/v2/brokers/configuration/runtime", call)
    .catch(() => undefined);
}

/** Returns the items of a setting that is a list. */
export function listIn(broker: BrokerConfiguration | undefined, name: string): string[] {
  return broker?.[name]?.match(/[^\s,[\]]+/gu) ?? [];
}

/** Returns the value that applies where a policy is not set. Only the policies that a check reads are known. */
export function brokerDefaultOf({ name }: Pick<Policy, "name">, broker: BrokerConfiguration): unknown {
  const number = (setting: string, unset = 0): number => Number(broker[setting] ?? unset);
  const isOn = (setting: string): boolean => broker[setting] === "true";
  const gigabytes = number("backlogQuotaDefaultLimitGB");
  const quota = {
    limitSize: gigabytes > 0 ? Math.floor(gigabytes * 2 ** 30) : number("backlogQuotaDefaultLimitBytes", -1),
    limitTime: number("backlogQuotaDefaultLimitSecond", -1),
    policy: broker["backlogQuotaDefaultRetentionPolicy"],
  };
  const defaults: Readonly<Record<string, unknown>> = {
    retention: {
      retentionTimeInMinutes: number("defaultRetentionTimeInMinutes"),
      retentionSizeInMB: number("defaultRetentionSizeInMB"),
    },
    "message-ttl": number("ttlDurationDefaultInSeconds"),
    "subscription-expiry": number("subscriptionExpirationTimeMinutes"),
    "backlog-size-quota": quota,
    "backlog-age-quota": quota,
    "inactive-topics": {
      deleteWhileInactive: isOn("brokerDeleteInactiveTopicsEnabled"),
      inactiveTopicDeleteMode: broker["brokerDeleteInactiveTopicsMode"],
    },
    "delayed-delivery": {
      // The embedded broker has no such setting.
      active: broker["delayedDeliveryEnabled"] !== "false",
      maxDeliveryDelayInMillis: number("delayedDeliveryMaxDelayInMillis"),
    },
    "publish-rate": {
      publishThrottlingRateInMsg: number("maxPublishRatePerTopicInMessages"),
      publishThrottlingRateInByte: number("maxPublishRatePerTopicInBytes"),
    },
    "auto-subscription-creation": { allowAutoSubscriptionCreation: isOn("allowAutoSubscriptionCreation") },
    "schema-compatibility": broker["schemaCompatibilityStrategy"],
    "schema-validation": isOn("isSchemaValidationEnforced") || isOn("schemaValidationEnforced"),
    "encryption-required": isOn("encryptionRequireOnProducer"),
    "subscription-types": listIn(broker, "subscriptionTypesEnabled"),
    "max-producers": number("maxProducersPerTopic"),
    "max-consumers": number("maxConsumersPerTopic"),
    "max-consumers-per-subscription": number("maxConsumersPerSubscription"),
    "max-subscriptions": number("maxSubscriptionsPerTopic"),
    "max-topics": number("maxTopicsPerNamespace"),
  };
  return defaults[name];
}
