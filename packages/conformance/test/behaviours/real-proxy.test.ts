// @module-tag proxy
// What the simulated proxy lacks: credentials, TLS, HTTP and a broker that restarts.
import { namespacePath, PulsarAdmin } from "@pulsewire/admin";
import { quickStart, reservePort, type Settings, startProxy } from "@pulsewire/apache-pulsar";
import { TokenAuthentication } from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../src/broker/broker-adapter.ts";
import type { PulsarProxy } from "../../src/pulsar-proxy/pulsar-proxy.ts";
import { startRealProxy } from "../../src/pulsar-proxy/real-proxy.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onProfile } from "../../src/suite/on-each-broker.ts";
import { createTopicFor } from "./security/proxies.ts";

const value = Buffer.from("a");

async function startInFront(context: BehaviourContext<OwnBroker>, settings?: Settings): Promise<PulsarProxy> {
  const proxy = await startRealProxy(context.broker, {}, settings);
  context.onEnd(() => proxy.close());
  return proxy;
}

onProfile("a secured broker behind Apache Pulsar's proxy", "secured", (behaviour) => {
  behaviour("authenticates and authorizes a client", async (context) => {
    const { broker, topic, connect } = context;
    await createTopicFor(broker, topic, ["proxy", "alice"]);
    const { serviceUrl } = await startInFront(context);
    const createWith = (token: string) =>
      connect({ serviceUrl, authentication: new TokenAuthentication(token) }).createProducer({ topic });
    await (await createWith(broker.token("alice"))).send({ value: Buffer.from("a") });
    await expect(createWith(broker.token("bob"))).rejects.toMatchObject({ code: "AUTHORIZATION" });
    await expect(createWith("invalid")).rejects.toMatchObject({ code: "AUTHENTICATION" });
  });

  behaviour("demands the proxy's role as a subscription prefix too, unless it is a tenant admin", async (context) => {
    const { broker, admin, connect } = context;
    const { serviceUrl } = await startInFront(context);
    const client = connect({ serviceUrl, authentication: new TokenAuthentication(broker.token("alice")) });
    const createTopic = async (tenant: string, adminRoles: string[]): Promise<string> => {
      const [namespace, topic] = [`${tenant}/prefixed`, `${tenant}/prefixed/orders`];
      const allowedClusters = await admin.request("GET", "/admin/v2/clusters");
      await admin.request("PUT", `/admin/v2/tenants/${tenant}`, { body: { adminRoles, allowedClusters } });
      await admin.namespaces.createNamespace(namespace);
      await admin.request("POST", `${namespacePath(namespace)}/subscriptionAuthMode`, { body: "Prefix" });
      await admin.topics.createNonPartitionedTopic(topic);
      for (const role of ["proxy", "alice"]) await admin.topics.grantPermission(topic, role, ["consume"]);
      return topic;
    };
    const refused = client.subscribe({ topic: await createTopic("proxy-is-user", []), subscription: "alice" });
    await expect(refused).rejects.toThrow("like proxy-xxxx");
    const topic = await createTopic("proxy-is-admin", ["proxy"]);
    await client.subscribe({ topic, subscription: "alice" });
    await client.createReader({ topic, startMessageId: "latest" });
  });

  behaviour("renews an expiring token on its lookup connection", async (context) => {
    const { broker, topic, connect } = context;
    await createTopicFor(broker, topic, ["proxy", "alice"]);
    const proxy = await startInFront(context, { authenticationRefreshCheckSeconds: 2 });
    let tokens = 0;
    const getAuthData = async () => Buffer.from(broker.token("alice", tokens++ === 0 ? { expiresInMs: 3000 } : {}));
    const client = connect({ serviceUrl: proxy.serviceUrl, authentication: { methodName: "token", getAuthData } });
    await client.getPartitionsForTopic(topic);
    await eventually(async () => expect(tokens).toBeGreaterThan(1));
    await client.getPartitionsForTopic(topic);
    expect(proxy.acceptedConnections).toBe(1);
  });

  behaviour("produces and consumes through a proxy that terminates TLS", async (context) => {
    const { broker, topic, connect } = context;
    const port = await reservePort();
    const { certFile = "", keyFile = "" } = broker.tls?.server ?? {};
    await startInFront(context, { servicePortTls: port, tlsCertificateFilePath: certFile, tlsKeyFilePath: keyFile });
    await broker.admin.namespaces.grantPermissionOnNamespace(context.namespace, "proxy", ["produce", "consume"]);
    const client = connect({
      serviceUrl: `pulsar+ssl://127.0.0.1:${port}`,
      tls: { ca: broker.tls?.caFile },
      authentication: new TokenAuthentication(broker.token("admin")),
    });
    const consumer = await client.subscribe({ topic, subscription: "s" });
    await (await client.createProducer({ topic })).send({ value });
    expect((await consumer.receive()).data).toEqual(value);
  });

  behaviour("forwards admin requests with the client's role", async ({ broker, topic }) => {
    await createTopicFor(broker, topic, ["proxy", "alice"]);
    await using proxy = await startProxy(broker, quickStart);
    const lookUpAs = async (role: string): Promise<string> => {
      const authentication = new TokenAuthentication(broker.token(role));
      await using admin = new PulsarAdmin({ serviceUrl: proxy.adminUrl, authentication });
      return await admin.lookups.lookupTopic(topic);
    };
    expect(await lookUpAs("alice")).toBe(broker.serviceUrl);
    await expect(lookUpAs("bob")).rejects.toMatchObject({ status: 401 });
  });
});

onProfile("a broker that restarts behind Apache Pulsar's proxy", "restartable", (behaviour) => {
  behaviour(
    "reports the outage, then sends and delivers what was pending",
    async ({ broker, topic, connect }) => {
      const client = connect();
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const producer = await client.createProducer({ topic, sendTimeoutMs: 0 });
      await broker.stop();
      const sending = producer.send({ value });
      expect((await client.checkHealth()).service.error).toMatchObject({ code: "SERVICE_NOT_READY" });
      await eventually(async () => expect((await client.checkReadiness()).isReady).toBe(false));
      await broker.start();
      await sending;
      expect((await consumer.receive()).data).toEqual(value);
    },
    180_000,
  );
});
