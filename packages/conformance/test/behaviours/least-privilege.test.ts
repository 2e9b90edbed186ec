// @module-tag each-pulsar
import { describe } from "vitest";
import { onOwnBroker } from "../../src/suite/on-each-broker.ts";
import { clientRows } from "./security/least-privilege/client-rows.ts";
import { integrationRows } from "./security/least-privilege/integration-rows.ts";
import { missingTopics } from "./security/least-privilege/missing-topics.ts";
import { planAndApply } from "./security/least-privilege/plan-and-apply.ts";
import { subscriptionPrefix } from "./security/least-privilege/subscription-prefix.ts";
import { topicLists } from "./security/least-privilege/topic-lists.ts";

const locked = {
  authorization: true,
  config: {
    allowAutoTopicCreation: false,
    allowAutoSubscriptionCreation: false,
    // One test shortens the duration for its namespace.
    brokerDeleteInactiveTopicsEnabled: true,
    brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 3600,
    brokerDeleteInactiveTopicsFrequencySeconds: 1,
  },
} as const;

// The rows are those of docs/reference/cluster.md.
onOwnBroker("a broker with authorization and without auto-creation", locked, (behaviour, brokerName) => {
  describe.concurrent("least privilege", () => {
    clientRows(behaviour, brokerName);
    integrationRows(behaviour);
    subscriptionPrefix(behaviour);
    missingTopics(behaviour);
    topicLists(behaviour);
    planAndApply(behaviour);
  });
});
