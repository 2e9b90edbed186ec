import { checkRole, namespacePath } from "@pulsewire/admin";
import { type Cluster, quickStart, startProxy } from "@pulsewire/apache-pulsar";
import { type PulsarClient, Schema, TokenAuthentication } from "@pulsewire/client";
import { describe, expect } from "vitest";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { createLockedNamespace } from "../../src/suite/locked-namespace.ts";
import { type ClusterUnderTest, onOwnCluster } from "../../src/suite/on-each-broker.ts";
import { receive, subscribe } from "../../src/suite/receiving.ts";
import { createScalable, numbersOf, sendNumbers } from "../../src/suite/scalable-traffic.ts";

/** Connects over TLS, with every broker in the service URL, unless there is a proxy. */
function signIn(test: BehaviourContext<ClusterUnderTest>, role: string, proxyUrl?: string): PulsarClient {
  const cluster = test.broker.cluster as Cluster;
  const authentication = new TokenAuthentication(cluster.token(role));
  if (proxyUrl !== undefined) return test.connect({ serviceUrl: proxyUrl, authentication });
  return test.connect({ serviceUrl: cluster.serviceUrlTls ?? "", tls: { ca: cluster.tls?.caFile }, authentication });
}

/** The proxy's first start downloads it. */
const PROXY_TIMEOUT_MS = 300_000;

async function startInFront(test: BehaviourContext<ClusterUnderTest>): Promise<string> {
  const cluster = test.broker.cluster as Cluster;
  const [{ serviceUrl, adminUrl } = test.broker] = cluster.brokers;
  const proxy = await startProxy({ serviceUrl, adminUrl, tokenSecret: cluster.tokenSecret }, quickStart);
  test.onEnd(() => proxy.close());
  return proxy.serviceUrl;
}

// With ZooKeeper, a load report in the middle of a migration breaks the topic on Pulsar 5.0.1.
const config = { proxyRoles: "proxy", superUserRoles: "admin,proxy", scalableTopicLoadReportIntervalSeconds: 3600 };
const secured = { minVersion: "5.0", tls: true, auth: true, authorization: true, config };

onOwnCluster("scalable topics on a secured cluster", secured, (behaviour) =>
  describe.concurrent("in parallel", () => {
    for (const route of ["over TLS", "through a proxy"]) {
      behaviour(
        `finds the controller ${route}, whichever broker owns the bundle`,
        async (test) => {
          const { admin } = test;
          const namespace = `public/${test.topic.split("/").at(-1)}`;
          const serviceUrl = route === "over TLS" ? undefined : await startInFront(test);
          const path = namespacePath(namespace);
          await admin.request("PUT", path, {
            body: { bundles: { numBundles: 1, boundaries: ["0x00000000", "0xffffffff"] } },
          });
          const topic = await createScalable(admin, test.newTopic(namespace));
          await admin.scalableTopics.createSubscription(topic, "s", "STREAM");
          const owners = new Set<string>();
          for (const destinationBroker of (await admin.request("GET", "/admin/v2/brokers")) as string[]) {
            // Fails if that broker already owns the bundle.
            await admin
              .request("PUT", `${path}/0x00000000_0xffffffff/unload`, { query: { destinationBroker } })
              .catch(() => {});
            const client = signIn(test, "admin", serviceUrl);
            const consumer = await subscribe(client, topic, { ackReceiptEnabled: true });
            await sendNumbers(await client.createProducer({ topic }), owners.size, owners.size + 1);
            const messages = await receive(consumer, 1);
            expect(numbersOf(messages)).toEqual([owners.size]);
            await consumer.acknowledge(messages);
            await client.close();
            owners.add(JSON.stringify(await admin.lookups.lookupTopic(test.newTopic(namespace))));
          }
          expect(owners.size).toBe(2);
        },
        PROXY_TIMEOUT_MS,
      );
    }

    for (const partitions of [0, 2]) {
      behaviour(`follows a migration with a grant on a classic topic with ${partitions} partitions`, async (test) => {
        const { admin } = test;
        const topic = test.topic.replace("persistent:", "topic:");
        if (partitions > 0) await admin.topics.createPartitionedTopic(test.topic, partitions);
        else await admin.topics.createNonPartitionedTopic(test.topic);
        await admin.topics.grantPermission(test.topic, "app", ["produce", "consume"]);
        const client = signIn(test, "app");
        const schema = Schema.string;
        const consumer = await client.subscribe({ topic, schema, subscription: "s" });
        const reader = await client.createReader({ topic, schema, startMessageId: "earliest" });
        const producer = await client.createProducer({ topic, schema });
        const roundTrip = async (value: string): Promise<void> => {
          await producer.send({ value });
          const message = await consumer.receive({ timeoutMs: 30_000 });
          await consumer.acknowledge(message);
          expect([message.value, (await reader.readNext({ timeoutMs: 30_000 })).value]).toEqual([value, value]);
        };
        await roundTrip("before");
        await admin.scalableTopics.migrateToScalable(topic);
        await roundTrip("after");
      });
    }

    behaviour("checks that a role has a grant on its scalable topics, and that they exist", async (test) => {
      const { admin } = test;
      const namespace = await createLockedNamespace(admin);
      await admin.namespaces.grantPermissionOnNamespace(namespace, "app", ["produce"]);
      const topic = await createScalable(admin, test.newTopic(namespace));
      const classic = test.newTopic(namespace);
      await admin.topics.createNonPartitionedTopic(classic);
      const check = (role: string, name: string, action: "produce" | "consume" = "produce") =>
        checkRole(
          signIn(test, role),
          { [role]: [{ topic: name.replace("persistent:", "topic:"), actions: [action] }] },
          role,
        );
      expect(await check("app", topic)).toEqual([]);
      expect(await check("other", topic)).toEqual([expect.stringMatching(`produce.* ${topic}`)]);
      expect(await check("app", `${topic}-missing`)).toEqual([`the cluster lacks the topic ${topic}-missing`]);
      // A topic that is not migrated yet shows which grant is missing.
      expect(await check("app", classic)).toEqual([]);
      expect(await check("app", classic, "consume")).toEqual([expect.stringMatching(`consume.* ${classic}`)]);
    });

    behaviour("works with a grant on a scalable topic, and names the grant that a role lacks", async (test) => {
      const topic = await createScalable(test.admin, test.topic);
      const path = `/admin/v2/scalable/${topic.slice("topic://".length)}/permissions/app`;
      await test.admin.request("POST", path, { body: ["produce", "consume"] });
      const client = signIn(test, "app");
      const consumer = await client.subscribe({ topic, schema: Schema.string, subscription: "s" });
      await (await client.createProducer({ topic, schema: Schema.string })).send({ value: "a" });
      expect((await consumer.receive({ timeoutMs: 20_000 })).value).toBe("a");
      await expect(signIn(test, "other").createProducer({ topic })).rejects.toMatchObject({
        code: "AUTHORIZATION",
        message: expect.stringContaining(`on ${topic} if it is scalable, or on ${test.topic}`),
      });
    });
  }),
);
