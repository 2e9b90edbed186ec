import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Schema } from "@pulsewire/client";
import {
  backlog,
  caller,
  consumer,
  cryptoKeyReader,
  ENCRYPTED,
  entry,
  failingWorker,
  nestService,
  producer,
  reader,
  type Service,
  worker,
} from "./services.ts";
import type { Level, Site } from "./site.ts";

/** Chooses between the value that the broker refuses and a close one that it accepts. */
export type Choose = <T>(refused: T, accepted: T) => T;

export interface Row {
  readonly title: string;
  /** The kind of problem, and the broker's refusal. Omitted if `apply` makes the services work despite the policy. */
  readonly refusal?: readonly [kind: string, error: RegExp];
  /** Default: the namespace. */
  readonly levels?: readonly Level[];
  /** Set if the embedded broker does not enforce the policy. */
  readonly needsPulsar?: boolean;
  /** Prepares the cluster, and returns the services of the cluster file. */
  readonly prepare: (site: Site, choose: Choose) => Promise<readonly Service[]>;
  /** A service outside the file that worked before. */
  readonly bystander?: Service;
}

const BOTH: readonly Level[] = ["namespace", "topic"];
const AGE = { query: { backlogQuotaType: "message_age" } };
const ON_NAMESPACE = { level: "namespace" } as const;
const TEXT = { schema: Schema.string };
const CHUNKED = {
  chunkingEnabled: true,
  batchingEnabled: false,
  chunkMaxMessageSizeBytes: 1000,
  compressionType: "LZ4",
};
const large = backlog({}, Buffer.alloc(20_000));
const kept = entry(({ topic }) => ({ topic, subscriptions: ["archive"] }));
const retained = (retentionMs: number): Service => entry(({ topic }) => ({ topic, retentionMs }));
const retain = (site: Site): Promise<void> =>
  site.set("retention", { retentionTimeInMinutes: 120, retentionSizeInMB: 100 }, ON_NAMESPACE);

function ageRow(title: string, first: Service): Row {
  return {
    title: `an age quota below ${title}`,
    refusal: ["backlog", /backlog quota/iu],
    bystander: producer("admin"),
    prepare: async (site, choose) => {
      await retain(site);
      await site.set("backlogQuota", { limitTime: choose(1, 3600), policy: "producer_exception" }, AGE);
      await site.run(first);
      // Pulsar only knows the age of a closed ledger.
      await site.admin.topics.unload(site.topic);
      await site.run(large);
      await sleep(choose(2000, 0));
      return [consumer("audit", { subscriptionInitialPosition: "Earliest" })];
    },
  };
}

/** The listed producer already runs, although its role has no grant of its own. */
function runningRow(title: string, role: string): Row {
  return {
    title: `max-producers and required encryption, with the running producer of ${title}`,
    prepare: async (site) => {
      await site.set("permissions/api-*", ["produce"]);
      await site.set("maxProducersPerTopic", 1);
      await site.set("encryptionRequired", true);
      await site.run(producer(role, ENCRYPTED));
      return [kept, entry(producer(role).list, role)];
    },
  };
}

function typeRow(title: string, type: string, needed: readonly string[], ...services: Service[]): Row {
  return {
    title: `subscription types, for ${title}`,
    refusal: ["subscription-types", new RegExp(`doesn't support ${type}`, "u")],
    needsPulsar: true,
    prepare: async (site, choose) => {
      const others = ["Exclusive", "Shared", "Failover", "Key_Shared"].filter((each) => each !== type);
      await site.set("subscriptionTypesEnabled", choose(others, [type, ...needed]));
      return services;
    },
  };
}

/** `needed` is the lowest limit that the services work with. */
function limitRow(
  kind: string,
  routes: string,
  title: string,
  needed: number,
  services: Service[],
  running: Service[] = [],
): Row {
  return {
    title: `${kind}, with ${title}`,
    refusal: [kind, /max(imum number of)? (producers|consumers|subscriptions|topics)/u],
    levels: kind === "max-topics" ? ["namespace"] : BOTH,
    needsPulsar: ["max-subscriptions", "max-topics"].includes(kind),
    prepare: async (site, choose) => {
      await site.set(routes, choose(needed - 1, needed));
      if (running.length > 0) await site.run(...running);
      return services;
    },
  };
}

const PRODUCERS = ["max-producers", "maxProducersPerTopic|maxProducers"] as const;
const CONSUMERS = ["max-consumers", "maxConsumersPerTopic|maxConsumers"] as const;
const SUBSCRIPTIONS = ["max-subscriptions", "maxSubscriptionsPerTopic"] as const;
const other = consumer("admin", { subscription: "other" });

export const POLICY_ROWS: readonly Row[] = [
  {
    title: "a size quota below the retained messages",
    refusal: ["backlog", /backlog quota/iu],
    levels: BOTH,
    bystander: producer("admin"),
    prepare: async (site, choose) => {
      await retain(site);
      await site.set("backlogQuota", { limitSize: choose(19_000, 25_000), policy: "producer_exception" });
      await site.run(large);
      return [consumer("audit", { subscriptionInitialPosition: "Earliest" })];
    },
  },
  {
    title: "a size quota, with a subscription at the latest message that only one partition has",
    refusal: ["backlog", /backlog quota/iu],
    levels: ["topic"],
    bystander: producer("admin"),
    prepare: async (site, choose) => {
      await retain(site);
      await site.set("backlogQuota", { limitSize: 19_000, policy: "producer_request_hold" });
      await site.run(backlog({ topic: `${site.topic}-partition-1` }, Buffer.alloc(20_000)));
      if (choose(true, false))
        await site.admin.topics.createSubscription(`${site.topic}-partition-0`, "billing", "latest");
      return [consumer("audit", { subscriptionInitialPosition: "Latest" })];
    },
  },
  {
    title: "a size quota that the backlog already exceeds",
    refusal: ["backlog", /backlog quota/iu],
    prepare: async (site, choose) => {
      await site.set("backlogQuota", {
        limitSize: 19_000,
        policy: choose("producer_exception", "consumer_backlog_eviction"),
      });
      await site.run(other, large);
      return [producer("api")];
    },
  },
  { ...ageRow("the retained messages", large), levels: BOTH },
  ageRow("a message in compressed chunks", backlog(CHUNKED, randomBytes(5000))),
  {
    title: "a size quota that a worker's own topics exceed",
    prepare: async (site) => {
      const billing = worker("billing", { maxCrashes: 2 });
      await site.apply([billing]);
      for (const name of ["orders-billing-RETRY", "pulsewire-crashes-billing"]) {
        await site.run(backlog({ topic: `${site.namespace}/${name}` }, Buffer.alloc(20_000)));
      }
      await site.set("backlogQuota", { limitSize: 19_000, policy: "producer_exception" });
      return [billing];
    },
  },
  {
    title: "an age quota above retentionMs",
    refusal: ["retention-quota", /Retention Quota must exceed/u],
    needsPulsar: true,
    levels: BOTH,
    prepare: async (site, choose) => {
      await site.set("retention", { retentionTimeInMinutes: 0, retentionSizeInMB: 0 }, ON_NAMESPACE);
      await site.set("backlogQuota", { limitTime: choose(600, 599), policy: "producer_exception" }, AGE);
      return [retained(600_000)];
    },
  },
  {
    ...typeRow("an ordered worker", "Key_Shared", [], worker("billing", { ordering: "key" })),
    levels: [...BOTH, "global"],
  },
  typeRow("a worker's retries", "Shared", [], producer("api"), failingWorker("billing")),
  typeRow("a worker's crash topic", "Exclusive", ["Shared"], worker("billing", { maxCrashes: 2 })),
  typeRow("a reader", "Exclusive", [], reader("pages")),
  typeRow("requests", "Exclusive", ["Shared"], nestService, caller),
  {
    title: "a subscription that another role owns",
    refusal: ["subscription-permissions", /not authorized/u],
    prepare: async (site, choose) => {
      await site.set("permissions/subscription/billing", choose(["audit"], ["audit", "billing"]));
      // The broker exempts a tenant's admins.
      return [worker("billing"), consumer("owner")];
    },
  },
  {
    title: "subscription names that start with the role",
    refusal: ["subscription", /prefixed|start with/u],
    prepare: async (site, choose) => {
      await site.set("subscriptionAuthMode", "Prefix");
      return [consumer(choose("audit", "bill"), { subscriptionMode: "NonDurable" }), reader("pages")];
    },
  },
  {
    title: "a wildcard role on a new partitioned topic",
    refusal: ["wildcard-role", /not authorized/u],
    needsPulsar: true,
    prepare: async (_, choose) => [worker("billing-*"), entry(({ topic }) => ({ topic, partitions: choose(2, 0) }))],
  },
  {
    title: "a wildcard role without a grant on the namespace",
    refusal: ["wildcard-role", /not authorized/u],
    levels: ["topic"],
    needsPulsar: true,
    prepare: async (_, choose) => [
      consumer("*-billing"),
      entry(({ namespace }) => ({ namespace, actions: [choose("produce", "consume")] }), "*-billing"),
    ],
  },
  {
    title: "auto-subscription-creation, with subscriptionProperties",
    refusal: ["auto-subscription-creation", /Subscription does not exist/u],
    levels: BOTH,
    prepare: async (site, choose) => {
      await site.set("autoSubscriptionCreation", { allowAutoSubscriptionCreation: false });
      return [consumer("billing", choose({ subscriptionProperties: { team: "a" } }, {}))];
    },
  },
  {
    title: "no automatic topics, subscriptions or schemas",
    prepare: async (site) => {
      await site.set("autoTopicCreation", { allowAutoTopicCreation: false });
      await site.set("autoSubscriptionCreation", { allowAutoSubscriptionCreation: false });
      await site.set("isAllowAutoUpdateSchema", false);
      await site.set("schemaValidationEnforced", true);
      return [producer("api", TEXT, "tea"), failingWorker("billing", TEXT)];
    },
  },
  {
    title: "required encryption",
    refusal: ["encryption-required", /Encryption is required/u],
    prepare: async (site, choose) => {
      await site.set("encryptionRequired", true);
      await site.apply([kept]);
      await site.run(producer("admin", ENCRYPTED));
      return [
        producer("api", choose<object>({}, ENCRYPTED)),
        failingWorker("billing", { consumer: { cryptoKeyReader } }),
      ];
    },
  },
  {
    title: "required encryption, for a deployed role whose keys are outside its list",
    prepare: async (site) => {
      await site.set("encryptionRequired", true);
      await site.apply([kept, producer("api", ENCRYPTED)]);
      return [kept, { ...producer("api", ENCRYPTED), list: producer("api").list }];
    },
  },
  {
    title: "schema validation, with a schema that only the topic has",
    refusal: ["schema-validation", /without a schema/u],
    levels: BOTH,
    prepare: async (site, choose) => {
      await site.set("schemaValidationEnforced", true);
      await site.run(producer("admin", TEXT, "tea"));
      return [kept, producer("api", choose({}, { schema: Schema.autoProduceBytes }))];
    },
  },
  {
    title: "schema validation, with the first schema of a topic in use",
    refusal: ["schema-validation", /without a schema/u],
    levels: BOTH,
    bystander: producer("admin"),
    prepare: async (site, choose) => {
      if (choose(true, false)) await site.set("schemaValidationEnforced", true);
      await site.run(producer("admin"));
      return [consumer("billing", TEXT)];
    },
  },
  {
    title: "ALWAYS_INCOMPATIBLE, with the first schema of a topic",
    refusal: ["schema", /ALWAYS_INCOMPATIBLE/u],
    prepare: async (site, choose) => {
      await site.set("schemaCompatibilityStrategy", "ALWAYS_INCOMPATIBLE");
      // The first consumer registers the schema, and the broker refuses the next.
      const instances = [consumer("billing", TEXT), consumer("billing", TEXT)];
      return choose(instances, [kept, entry(({ topic }) => ({ topic, ...TEXT }))]);
    },
  },
  {
    title: "a maximum delay below the retry delay",
    refusal: ["delayed-delivery", /max allowed delivery delay/u],
    needsPulsar: true,
    prepare: async (site, choose) => {
      await site.set("delayedDelivery", { active: true, tickTime: 1000, maxDeliveryDelayInMillis: choose(1500, 3000) });
      return [
        producer("api"),
        failingWorker("billing", { retry: { maxAttempts: 3, minDelayMs: 300, multiplier: 10 } }),
      ];
    },
  },
  {
    title: "a terminated topic",
    refusal: ["terminated", /terminated/u],
    prepare: async (site, choose) => {
      await site.run();
      await site.admin.topics.terminateTopic(site.topic);
      return [kept, choose(producer("api"), reader("pages"))];
    },
  },
  limitRow(...PRODUCERS, "two listed roles", 2, [kept, producer("api"), producer("import")]),
  limitRow(...PRODUCERS, "another team's producer", 2, [kept, producer("api")], [producer("admin")]),
  runningRow("a tenant's admin", "owner"),
  runningRow("a role that matches a wildcard", "api-1"),
  limitRow(...CONSUMERS, "a worker and a reader", 2, [worker("billing"), reader("pages")]),
  limitRow(...CONSUMERS, "another team's consumer", 2, [consumer("billing")], [other]),
  limitRow(...CONSUMERS, "a new subscription of a role that needs no grant", 2, [consumer("owner")], [other]),
  limitRow("max-consumers-per-subscription", "maxConsumersPerSubscription", "two roles", 2, [
    consumer("eu"),
    consumer("us"),
    reader("pages"),
  ]),
  limitRow(...SUBSCRIPTIONS, "another team's subscription", 2, [worker("billing")], [other]),
  limitRow(...SUBSCRIPTIONS, "a worker and a reader", 2, [worker("billing"), reader("pages")]),
  limitRow(
    "max-topics",
    "maxTopicsPerNamespace",
    "partitions",
    4,
    [entry(({ topic }) => ({ topic: `${topic}-2`, partitions: 3 }))],
    [other],
  ),
];

/** The settings of the broker that `DEFAULT_ROWS` need. */
export const STRICT_DEFAULTS = {
  backlogQuotaDefaultLimitBytes: 19_000,
  subscriptionTypesEnabled: "Exclusive,Shared",
  maxSubscriptionsPerTopic: 2,
  maxNumPartitionsPerPartitionedTopic: 3,
  maxTopicsPerNamespace: 5,
  topicLevelPoliciesEnabled: false,
  transactionCoordinatorEnabled: true,
};

export const DEFAULT_ROWS: readonly Row[] = [
  {
    title: "a size quota",
    refusal: ["backlog", /backlog quota/iu],
    levels: BOTH,
    bystander: producer("admin"),
    prepare: async (site, choose) => {
      await retain(site);
      await site.run(choose(large, producer("admin")));
      return [kept];
    },
  },
  {
    title: "subscription types",
    refusal: ["subscription-types", /doesn't support Failover/u],
    prepare: async (site, choose) => {
      if (choose(false, true)) await site.set("subscriptionTypesEnabled", ["Exclusive", "Failover"]);
      await site.run();
      return [worker("billing", { ordering: "topic" })];
    },
  },
  {
    title: "Key_Shared in a policy, but not in the broker's types",
    refusal: ["subscription-types", /disabled by broker/u],
    prepare: async (site, choose) => {
      await site.set("subscriptionTypesEnabled", ["Exclusive", "Failover", "Key_Shared"]);
      return [worker("billing", { ordering: choose("key", "topic") })];
    },
  },
  {
    title: "transactions, in a namespace without Exclusive subscriptions",
    // Pulsar 5 keeps closing the topic, without giving the client a reason.
    refusal: ["subscription-types", /Transaction Buffer|doesn't support Exclusive|timed out/u],
    prepare: async (site, choose) => {
      await site.set("subscriptionTypesEnabled", choose(["Shared"], ["Shared", "Exclusive"]));
      const start = async (): Promise<unknown> => {
        const options = { topic: site.topic, subscription: "billing", subscriptionType: "Shared" } as const;
        // This call reports why the topic cannot load, while `receive()` would only wait.
        return await (await site.connect("billing").subscribe(options)).getLastMessageIds();
      };
      return [{ ...consumer("billing"), start }];
    },
  },
  {
    title: "max-subscriptions",
    refusal: ["max-subscriptions", /maximum number of subscriptions/u],
    prepare: async (site, choose) => {
      if (choose(false, true)) await site.set("maxSubscriptionsPerTopic", 0);
      return [kept, consumer("billing"), reader("pages")];
    },
  },
  {
    title: "max-topics",
    refusal: ["max-topics", /maximum number of topics/u],
    prepare: async (site, choose) => {
      await site.admin.topics.createPartitionedTopic(`${site.topic}-2`, 3);
      if (choose(false, true)) await site.set("maxTopicsPerNamespace", 0);
      return [kept, entry(({ topic }) => ({ topic, partitions: 3 }))];
    },
  },
  {
    title: "the most partitions",
    refusal: ["partitions", /partitions should be less/u],
    prepare: async (_, choose) => [kept, entry(({ topic }) => ({ topic, partitions: choose(4, 3) }))],
  },
  {
    title: "no topic policies",
    refusal: ["topic-policies", /policies is disabled/u],
    levels: BOTH,
    prepare: async (site, choose) => {
      await retain(site);
      return [kept, retained(choose(121, 120) * 60_000)];
    },
  },
  {
    title: "no wildcard roles",
    refusal: ["wildcard-role", /not authorized/u],
    prepare: async (_, choose) => [consumer(choose("billing-*", "billing"))],
  },
];
