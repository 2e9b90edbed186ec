import { expect, it } from "vitest";
import type { ClusterState } from "../src/roles/cluster-state.ts";
import { checkBacklogAge, checkRetention } from "../src/roles/policy-checks/backlog-quotas.ts";
import type { PolicyCheck } from "../src/roles/policy-checks/policy-check.ts";
import { adminOf, serve } from "./fake-service.ts";

const topic = "persistent://public/default/orders";
const quota = { limitTime: 3600, policy: "producer_exception" };

/** Checks a topic that has an age quota of an hour, and one message of the given age. */
async function findingsOf(check: PolicyCheck, plan: object, ageMinutes = 0): Promise<string[]> {
  const headers = {
    "x-pulsar-message-id": "1:0",
    "x-pulsar-publish-time": new Date(Date.now() - ageMinutes * 60_000).toISOString(),
  };
  const { url } = await serve((response) => response.writeHead(200, headers).end());
  const stats = { subscriptions: {}, backlogSize: 1, oldestBacklogMessageAgeSeconds: ageMinutes * 60 };
  const cluster = {
    admin: adminOf(url),
    call: {},
    policy: async (name: string) => (name === "backlog-age-quota" ? quota : undefined),
    stats: async () => new Map([[topic, stats]]),
  } as unknown as ClusterState;
  const kinds: string[] = [];
  for await (const { kind } of check({ target: topic, declared: [], uses: [], changes: [], ...plan }, cluster))
    kinds.push(kind);
  return kinds;
}

it.each([
  ["a new subscription", { declared: [{ topic, subscriptions: new Map([["audit", { position: "earliest" }]]) }] }],
  ["a producer", { uses: [{ topic, role: "api", actions: ["produce"] }] }],
])("reports %s only if a message is older than the age quota's seconds", async (_, plan) => {
  expect(await findingsOf(checkBacklogAge, plan, 30)).toEqual([]);
  expect(await findingsOf(checkBacklogAge, plan, 90)).toEqual(["backlog"]);
});

it("reports a retention only if it does not exceed the age quota's seconds", async () => {
  const retain = (minutes: number) => ({ changes: [{ kind: "retention", minutes, megabytes: -1 }] });
  expect(await findingsOf(checkRetention, retain(61))).toEqual([]);
  expect(await findingsOf(checkRetention, retain(60))).toEqual(["retention-quota"]);
});
