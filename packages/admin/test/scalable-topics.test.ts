// Failures that a real broker does not produce on request.
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { adminOf, reply, serve } from "./fake-service.ts";

const TOPIC = "/admin/v2/scalable/public/default/t";
const ACTIVE = { name: "segment://public/default/t/0000-ffff-1", state: "ACTIVE", terminated: false };
const subscription = (more = {}) => ({ segments: { 1: {} }, consumers: [], uncoveredSegmentIds: [], ...more });
const stats = (subscriptions = {}, segments: object = { 1: ACTIVE }) => ({
  layout: { segments },
  producers: [],
  subscriptions,
});

/** Answers each listed request with a status or a body. Otherwise reads find nothing, and changes succeed. */
async function start(answers: Readonly<Record<string, number | string | object>>) {
  const { url, requests } = await serve((response) => {
    const { method, url: target = "" } = response.req;
    const answer = answers[`${method} ${target.split("?")[0]}`] ?? (method === "GET" ? 404 : 204);
    if (typeof answer === "number") return reply(answer)(response);
    return reply(200, typeof answer === "string" ? answer : JSON.stringify(answer))(response);
  });
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
  const changes = () => requests.map(({ line }) => line).filter((line) => !line.startsWith("GET"));
  return { topics: adminOf(url, { logger }).scalableTopics, warnings, changes };
}

it("warns and sends the request if the role may not read what a check needs", async () => {
  const { topics, warnings, changes } = await start({
    [`GET ${TOPIC}`]: 403,
    [`GET ${TOPIC}/stats`]: 403,
    "GET /admin/v2/persistent/public/default/t/partitions": 403,
  });
  await topics.createScalableTopic("t", 1);
  await topics.createSubscription("t", "s", "STREAM");
  await topics.seekSubscription("t", "s", 0);
  await topics.clearBacklog("t", "s");
  await topics.deleteSubscription("t", "s");
  await topics.deleteScalableTopic("t");
  expect(changes()).toHaveLength(6);
  expect(warnings).toEqual(Array(6).fill(expect.stringContaining("skipped a check of topic://public/default/t")));
});

it("rejects if the broker keeps a deleted subscription", async () => {
  const { topics } = await start({ [`GET ${TOPIC}/stats`]: stats({ s: subscription() }) });
  await expect(topics.deleteSubscription("t", "s")).rejects.toThrow("kept the subscription");
});

it("rejects if a created subscription lacks a segment", async () => {
  const { topics } = await start({ [`GET ${TOPIC}/stats`]: stats({ s: subscription({ uncoveredSegmentIds: [1] }) }) });
  await expect(topics.createSubscription("t", "s", "QUEUE")).rejects.toThrow("did not create it on every segment");
});

it("warns if the broker does not show the type of a created subscription", async () => {
  const { topics, warnings } = await start({ [`GET ${TOPIC}/stats`]: stats({ s: subscription({ type: "QUEUE" }) }) });
  await topics.createSubscription("t", "s", "QUEUE");
  await topics.createSubscription("t", "s", "STREAM");
  expect(warnings).toEqual([expect.stringContaining('may not have stored subscription "s" as STREAM')]);
});

it("does not take a segment without statistics for an unused one", async () => {
  const { topics, changes } = await start({
    [`GET ${TOPIC}`]: { segments: {} },
    [`GET ${TOPIC}/stats`]: stats({}, { 1: { ...ACTIVE, terminated: undefined } }),
    [`GET ${TOPIC}/segments/1/stats`]: 500,
  });
  await expect(topics.deleteScalableTopic("t")).rejects.toMatchObject({ code: "SERVER_ERROR" });
  expect(changes()).toEqual([]);
});

it("rejects if the broker keeps the classic topic of a deleted topic", async () => {
  const { topics } = await start({
    [`GET ${TOPIC}`]: { segments: { 0: { legacyTopicName: "persistent://public/default/t" } } },
    "GET /admin/v2/persistent/public/default/t/partitions": { partitions: 0 },
  });
  await expect(topics.deleteScalableTopic("t", { force: true })).rejects.toThrow(
    "persistent://public/default/t remains",
  );
});

it("creates the other subscriptions of a migration after one fails, and names that one", async () => {
  const subscriptions = { a: subscription(), b: subscription() };
  const { topics, changes } = await start({
    "GET /admin/v2/persistent/public/default/t/partitions": { partitions: 0 },
    "GET /admin/v2/persistent/public/default/t/stats": { subscriptions },
    [`GET ${TOPIC}/stats`]: stats(subscriptions),
    [`PUT ${TOPIC}/subscriptions/a`]: 500,
  });
  await expect(topics.migrateToScalable("t")).rejects.toThrow('repeat it now: could not create subscription "a"');
  expect(changes()).toContain(`PUT ${TOPIC}/subscriptions/b?type=STREAM`);
});

it.each([
  ["5.0.1", "t%41", "t%41"],
  ["5.0.2", "t%41", "t%2541"],
  ["5.0.10", "t%41", "t%2541"],
  [403, "t@(a+b)", "t@(a+b)"],
])("on version %s, addresses %s as %s", async (version, name, inPath) => {
  const { topics } = await start({
    "GET /admin/v2/brokers/version": version,
    [`GET /admin/v2/scalable/public/default/${inPath}`]: { epoch: 7, segments: {} },
  });
  expect(await topics.getMetadata(name)).toMatchObject({ epoch: 7 });
});
