// @module-tag proxy
import { AutoClusterFailover, PulsarClient } from "@pulsewire/client";
import express from "express";
import { expect } from "vitest";
import { post, serve } from "../../src/express/serve.ts";
import { startFaultProxy } from "../../src/fault-proxy/fault-proxy.ts";
import type { PulsarProxy, PulsarProxyOptions } from "../../src/pulsar-proxy/pulsar-proxy.ts";
import { RawClient } from "../../src/raw/raw-client.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { createLockedNamespace } from "../../src/suite/locked-namespace.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { nextState } from "../../src/suite/state-changes.ts";

const value = Buffer.from("a");

type StartProxy = (context: BehaviourContext<BehaviourBroker>, options?: PulsarProxyOptions) => Promise<PulsarProxy>;

const proxyKinds: Readonly<Record<string, StartProxy>> = {
  "a current proxy": (context, options) => context.startPulsarProxy(options),
  "a proxy that hides the error": (context, options) =>
    context.startSimulatedProxy({ ...options, keepsMetadataErrors: false }),
};

/** Creates a client that fails over from a proxy to the broker itself, and records the URLs that it switches to. */
function withFailover(context: BehaviourContext<BehaviourBroker>, proxy: PulsarProxy) {
  const [primary, secondary] = [{ serviceUrl: proxy.serviceUrl }, { serviceUrl: context.directUrl }];
  const serviceUrlProvider = new AutoClusterFailover({
    primary,
    secondary: [secondary],
    failoverDelayMs: 0,
    switchBackDelayMs: 0,
    checkIntervalMs: 50,
  });
  const switches: unknown[] = [];
  const warn = (_: string, fields?: Readonly<Record<string, unknown>>): void => {
    if (fields?.["to"] !== undefined) switches.push(fields["to"]);
  };
  const client = new PulsarClient({ serviceUrlProvider, logger: { debug() {}, info() {}, warn, error() {} } });
  context.onEnd(() => client.close());
  const afterThreeProbes = (): Promise<void> =>
    eventually(async () => expect(proxy.acceptedConnections).toBeGreaterThan(3));
  return { client, primary, secondary, serviceUrlProvider, switches, afterThreeProbes };
}

onEachBroker("behind a Pulsar proxy", (behaviour) => {
  behaviour("the proxy closes a lookup connection on a topic list watch", async (context) => {
    const client = await RawClient.connect((await context.startPulsarProxy()).serviceUrl);
    expect(client.connected?.featureFlags?.supportsTopicWatchers).toBe(false);
    client.sendRequest("WATCH_TOPIC_LIST", { watcherId: 1, namespace: "public/default", topicsPattern: ".*" });
    await client.untilClosed();
  });

  behaviour("finds new topics for a pattern by polling", async (context) => {
    const proxy = await context.startPulsarProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const consumer = await client.subscribe({
      topicsPattern: `${context.topic}-.*`,
      subscription: "s",
      patternAutoDiscoveryPeriodMs: 1000,
    });
    await (await client.createProducer({ topic: `${context.topic}-new` })).send({ value });
    expect((await consumer.receive()).data).toEqual(value);
    expect(proxy.acceptedConnections).toBe(2);
  });

  behaviour("reports a missing topic without disturbing other lookups", async (context) => {
    const missing = context.newTopic(await createLockedNamespace(context.admin));
    const proxy = await context.startPulsarProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const refused = Array.from({ length: 60 }, () =>
      expect(client.createProducer({ topic: missing })).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" }),
    );
    await Promise.all([...refused, client.createProducer({ topic: context.topic })]);
    expect(proxy.acceptedConnections).toBe(2);
  });

  for (const [proxyKind, startProxy] of Object.entries(proxyKinds)) {
    behaviour(`Express stays ready when a request names a missing topic, behind ${proxyKind}`, async (context) => {
      const topic = context.newTopic(await createLockedNamespace(context.admin));
      const proxy = await startProxy(context);
      const url = await serve(
        context,
        (app, pulsar) => {
          app.post("/", express.json(), pulsar.publish({ topic }));
          app.get("/ready", pulsar.readiness());
        },
        { serviceUrl: proxy.serviceUrl, connectTimeoutMs: 2000, attachTimeoutMs: 30_000 },
      );
      expect((await post(url, [1])).status).toBe(404);
      expect(await (await fetch(`${url}/ready`)).json()).toMatchObject({ status: "ready", connections: 1 });
      expect(proxy.acceptedConnections).toBe(1);
    });

    behaviour(`fails over only while no broker is reachable, behind ${proxyKind}`, async (context) => {
      const network = await startFaultProxy({ target: context.directUrl });
      context.onEnd(() => network.close());
      const proxy = await startProxy(context, { via: network.serviceUrl });
      const { client, primary, secondary, serviceUrlProvider, switches, afterThreeProbes } = withFailover(
        context,
        proxy,
      );
      await afterThreeProbes();
      expect(switches).toEqual([]);
      const producer = await client.createProducer({ topic: context.topic });
      for (const [isDown, expected] of [
        [true, secondary],
        [false, primary],
      ] as const) {
        network.refuse(isDown);
        network.cutAll();
        await eventually(async () => expect(serviceUrlProvider.current).toBe(expected));
        await producer.send({ value });
      }
      expect(switches).toEqual([secondary.serviceUrl, primary.serviceUrl]);
    });
  }

  behaviour("does not fail over from a proxy that throttles lookups", async (context) => {
    const proxy = await context.startPulsarProxy({ isThrottling: true });
    const { client, switches, afterThreeProbes } = withFailover(context, proxy);
    await afterThreeProbes();
    expect(switches).toEqual([]);
    expect((await client.checkHealth({ timeoutMs: 500 })).isHealthy).toBe(false);
  });

  behaviour("retries throttled lookups on the same connection", async (context) => {
    const proxy = await context.startSimulatedProxy({ isThrottling: true });
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const creating = client.createProducer({ topic: context.topic });
    expect((await client.checkHealth({ timeoutMs: 500 })).isHealthy).toBe(false);
    proxy.isThrottling = false;
    await creating;
    expect(proxy.acceptedConnections).toBe(2);
  });

  behaviour("reports a broker that the proxy may not connect to", async (context) => {
    const proxy = await context.startPulsarProxy({ deniesTargets: true });
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const { topics } = await client.checkHealth({
      topics: [context.topic],
      allowMissingTopics: true,
      timeoutMs: 30_000,
    });
    expect(topics).toMatchObject([
      { error: { code: "SERVICE_NOT_READY", message: "Target broker cannot be validated." } },
    ]);
  });

  behaviour("fails its health check during a broker outage, and caps the backoff", async (context) => {
    const network = await startFaultProxy({ target: context.directUrl });
    context.onEnd(() => network.close());
    const proxy = await context.startPulsarProxy({ via: network.serviceUrl });
    const delays: number[] = [];
    const log = (_: string, fields?: Readonly<Record<string, unknown>>): void => {
      if (fields?.["code"] === "SERVICE_NOT_READY") delays.push(Number(fields["delayMs"]));
    };
    const client = context.connect({
      serviceUrl: proxy.serviceUrl,
      backoff: { initialMs: 10, unreachableMaxMs: 50 },
      logger: { debug: () => {}, info: log, warn: () => {}, error: () => {} },
    });
    const producer = await client.createProducer({ topic: context.topic });
    network.refuse(true);
    network.cutAll();
    await nextState(producer, "reconnecting");
    expect((await client.checkHealth()).service.error).toMatchObject({ code: "SERVICE_NOT_READY" });
    await eventually(async () => expect(delays.length).toBeGreaterThan(5));
    expect(Math.max(...delays)).toBeLessThanOrEqual(50);
    network.refuse(false);
    await producer.send({ value });
  });
});
