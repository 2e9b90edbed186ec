import { PulsarAdmin } from "@pulsewire/admin";
import { TokenAuthentication } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import type { OwnBroker } from "../../src/broker/broker-adapter.ts";
import { cliJson } from "../../src/cli/run-cli.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onOwnBroker } from "../../src/suite/on-each-broker.ts";
import { createScalable, sendNumbers } from "../../src/suite/scalable-traffic.ts";

function signIn(context: BehaviourContext<OwnBroker>, role: string) {
  const authentication = new TokenAuthentication(context.broker.token(role));
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
  const admin = new PulsarAdmin({ serviceUrl: context.broker.adminUrl, authentication, logger });
  context.onEnd(() => admin.close());
  return { admin, warnings, client: context.connect({ authentication }) };
}

const secured = { minVersion: "5.0", auth: true, authorization: true };

onOwnBroker("managing scalable topics without a superuser", secured, (behaviour) => {
  behaviour("grants and revokes on both names of a migrated topic", async (context) => {
    const { admin, topic: classic } = context;
    const topic = classic.replace("persistent:", "topic:");
    await admin.topics.createSubscription(classic, "s", "earliest");
    await admin.topics.grantPermission(topic, "before", ["consume"]);
    await admin.scalableTopics.migrateToScalable(topic);
    await admin.topics.grantPermission(classic, "after", ["produce", "consume"]);
    await admin.topics.revokePermissions(classic, "before");
    for (const name of [classic, topic]) {
      expect(Object.keys(await admin.topics.getPermissions(name))).toEqual(["after"]);
    }
    const { client } = signIn(context, "after");
    await sendNumbers(await client.createProducer({ topic }), 0, 1);
    await (await client.subscribe({ topic, subscription: "s", subscriptionType: "Shared" })).receive();
  });

  behaviour("migrates only with force if the role may not create the subscriptions", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createSubscription(topic, "s", "earliest");
    await admin.topics.grantPermission(topic, "writer", ["produce"]);
    await admin.topics.grantPermission(topic, "owner", ["produce", "consume"]);
    const writer = signIn(context, "writer");
    await expect(writer.admin.scalableTopics.migrateToScalable(topic)).rejects.toMatchObject({
      code: "AUTHORIZATION",
      message: expect.stringContaining('subscription "s" would miss later messages'),
    });
    const forcing = writer.admin.scalableTopics.migrateToScalable(topic, { force: true });
    // Since 5.0.2, a migration needs a tenant admin, who may also create the subscriptions.
    if (context.since("5.0.2")) return await expect(forcing).rejects.toMatchObject({ code: "AUTHORIZATION" });
    await forcing;
    expect(writer.warnings).toEqual([expect.stringContaining('could not create subscription "s"')]);
    await signIn(context, "owner").admin.scalableTopics.migrateToScalable(topic);
    expect((await admin.scalableTopics.getStats(topic)).subscriptions["s"]?.uncoveredSegmentIds).toEqual([]);
  });

  behaviour("reports sealed segments that the role may not add, and the command adds them", async (context) => {
    const topic = await createScalable(context.admin, context.topic);
    await context.admin.topics.grantPermission(topic, "app", ["produce", "consume"]);
    const { admin, client, warnings } = signIn(context, "app");
    await admin.scalableTopics.createSubscription(topic, "keep", "STREAM");
    await sendNumbers(await client.createProducer({ topic, batchingEnabled: false }), 0, 5);
    await context.admin.scalableTopics.splitSegment(topic, 0);
    await admin.scalableTopics.createSubscription(topic, "moved", "STREAM");
    expect(warnings).toEqual([expect.stringContaining("may not add the sealed segments 0")]);
    await expect(admin.scalableTopics.seekSubscription(topic, "moved", 0)).rejects.toMatchObject({
      code: "AUTHORIZATION",
    });
    await admin.scalableTopics.seekSubscription(topic, "moved", Date.now());
    await admin.scalableTopics.clearBacklog(topic, "moved");

    const subscriptions = (...args: string[]) =>
      cliJson(context, "subscriptions", ...args, "--token", context.broker.token("app"));
    expect(await subscriptions("seek", topic, "moved", "earliest")).toMatchObject([{ backlog: 5 }]);
    await subscriptions("create", topic, "new", "--from", "earliest");
    expect((await admin.scalableTopics.getStats(topic)).subscriptions["new"]?.msgBacklog).toBe(5);
    await admin.scalableTopics.deleteSubscription(topic, "new");
  });
});
