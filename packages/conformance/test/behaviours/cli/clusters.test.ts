// @module-tag long-on-pulsar
import { EmbeddedBroker } from "@pulsewire/broker";
import { expect } from "vitest";
import { type CliContext, cliJson, jsonLines, runCli } from "../../../src/cli/run-cli.ts";
import { keepMessages } from "../../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

async function otherCluster(context: CliContext): Promise<EmbeddedBroker> {
  const other = await EmbeddedBroker.start();
  context.onEnd(() => other.close());
  other.createNamespace(context.namespace);
  return other;
}

onEachBroker("pulsewire with two clusters", (behaviour) => {
  behaviour("refuses when the variables name one each", async (context) => {
    const { admin, connect, topic } = context;
    const other = await otherCluster(context);
    await admin.topics.createPartitionedTopic(topic, 2);
    const run = (...args: string[]) => runCli(context, args, { env: { PULSAR_SERVICE_URL: other.serviceUrl } });
    const different = expect.stringContaining("are different clusters");
    expect(await run("dead-letters", "replay", topic)).toMatchObject({ code: 2, stderr: different });
    await keepMessages(connect({ serviceUrl: other.serviceUrl }), topic);
    expect(await run("doctor", topic)).toMatchObject({ code: 2, stdout: different });
    await admin.topics.createSubscription(topic, "s", "earliest");
    for (const args of [
      ["topics", "delete", topic],
      ["subscriptions", "delete", topic, "s"],
      ["subscriptions", "seek", topic, "s", "earliest"],
      ["permissions", "revoke", topic, "billing"],
      ["consume", topic, "-s", "s"],
    ]) {
      expect(await run(...args, "--yes"), args.join(" ")).toMatchObject({ code: 2, stderr: different });
    }
    expect(await admin.topics.getSubscriptions(topic)).toEqual(["s"]);
  });

  behaviour("changes a namespace only once the admin URL alone names the cluster", async (context) => {
    const { admin, broker, namespace } = context;
    const env = { PULSAR_SERVICE_URL: (await otherCluster(context)).serviceUrl };
    const set = ["policies", "set", namespace, "message-ttl", "1h", "--yes"];
    expect(await runCli(context, set, { env })).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(`may be different clusters.*pass --service-url ${broker.adminUrl}`),
    });
    expect(await admin.namespaces.getNamespaceMessageTTL(namespace)).toBeUndefined();
    expect(await runCli(context, [...set, "--service-url", broker.adminUrl], { env })).toMatchObject({ code: 0 });
  });

  behaviour("refuses when only the admin URL's cluster has the namespace", async (context) => {
    const { admin, namespace, topic } = context;
    const other = await EmbeddedBroker.start();
    context.onEnd(() => other.close());
    await admin.topics.createSubscription(topic, "s", "earliest");
    const run = (...args: string[]) => runCli(context, args, { env: { PULSAR_SERVICE_URL: other.serviceUrl } });
    const refusal = { code: 2, stderr: expect.stringContaining("are different clusters") };
    expect(await run("subscriptions", "clear", topic, "s", "--yes")).toMatchObject(refusal);
    expect(await run("policies", "set", namespace, "message-ttl", "1h", "--yes")).toMatchObject(refusal);
  });

  behaviour("accepts two addresses of one cluster, with or without the namespace", async (context) => {
    const { namespace, topic } = context;
    const env = { PULSAR_SERVICE_URL: (await context.startProxy()).serviceUrl };
    for (const args of [
      ["topics", "create", topic],
      ["namespaces", "create", `${namespace}-new`],
      ["namespaces", "delete", `${namespace}-new`, "--yes"],
    ]) {
      expect(await runCli(context, args, { env }), args.join(" ")).toMatchObject({ code: 0 });
    }
  });

  behaviour("keeps a selected context, and so its credentials, in the remedy", async (context) => {
    const { broker, namespace } = context;
    const urls = ["--service-url", (await otherCluster(context)).serviceUrl, "--admin-url", broker.adminUrl];
    await cliJson(context, "context", "add", "mixed", ...urls);
    const env = { PULSAR_SERVICE_URL: "", PULSAR_ADMIN_URL: "", PULSEWIRE_CONTEXT: "mixed" };
    const set = ["policies", "set", namespace, "message-ttl", "1h", "--yes"];
    const { stderr } = await runCli(context, set, { env });
    const remedy = stderr.trim().split("pass ")[1]?.split(" ") ?? [];
    expect(jsonLines((await runCli(context, [...set, ...remedy], { env })).stdout)).toMatchObject([
      { cluster: `mixed (${broker.adminUrl})` },
    ]);
  });

  behaviour("prefers a named context to the variables, and warns when its token goes elsewhere", async (context) => {
    const { broker, topic } = context;
    const other = await otherCluster(context);
    const urls = ["--service-url", other.serviceUrl, "--admin-url", other.webServiceUrl];
    await cliJson(context, "context", "add", "staging", ...urls, "--token", "secret");
    const { stdout, stderr } = await runCli(context, [
      "perf",
      "produce",
      topic,
      "--count",
      "1",
      "--context",
      "staging",
    ]);
    expect([jsonLines(stdout), stderr]).toMatchObject([[{ cluster: `staging (${other.serviceUrl})` }], ""]);
    const redirected = ["topics", "show", topic, "--context", "staging", "--admin-url", broker.adminUrl];
    expect(await runCli(context, redirected)).toMatchObject({
      code: 4,
      stderr: expect.stringContaining('warning: the credentials in context "staging" go to'),
    });
  });
});
