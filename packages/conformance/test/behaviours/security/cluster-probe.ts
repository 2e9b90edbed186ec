import { createServer } from "node:net";
import {
  AutoClusterFailover,
  PulsarClient,
  type ServiceInfo,
  type ServiceUrlClient,
  TokenAuthentication,
} from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { listen } from "../../../src/network-proxies/loopback-server.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

/** Returns the probe that a client with this token gives its service URL provider. */
function probeOf(context: BehaviourContext<OwnBroker>, token: string): (service: ServiceInfo) => Promise<boolean> {
  let probe: ServiceUrlClient["probe"];
  const client = new PulsarClient({
    authentication: new TokenAuthentication(token),
    serviceUrlProvider: {
      current: { serviceUrl: context.broker.serviceUrl },
      start(started) {
        probe = started.probe;
      },
      close: () => {},
    },
  });
  context.onEnd(() => client.close());
  return async (service) => (await probe?.(service, context.signal)) === true;
}

/** Tests for how AutoClusterFailover decides that a cluster is up. */
export function clusterProbe(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("counts a cluster as up for a role without grants, and as down for a wrong token", async (context) => {
    const { broker, admin } = context;
    const [superuser, nobody, wrong] = [broker.token("admin"), broker.token("nobody"), "not.a.token"];
    for (const serviceUrl of [broker.serviceUrl, broker.adminUrl]) {
      expect(await probeOf(context, superuser)({ serviceUrl })).toBe(true);
      expect(await probeOf(context, nobody)({ serviceUrl })).toBe(true);
      expect(await probeOf(context, wrong)({ serviceUrl })).toBe(false);
      expect(await probeOf(context, wrong)({ serviceUrl, authentication: new TokenAuthentication(nobody) })).toBe(true);
    }
    expect((await admin.topics.getList("public/default")).filter((topic) => topic.includes("health"))).toEqual([]);
  });

  behaviour("counts a cluster as up while one of its hosts is silent", async (context) => {
    const silent = await listen(createServer());
    context.onEnd(() => silent.close());
    const serviceUrl = `pulsar://${silent.address},${new URL(context.broker.serviceUrl).host}`;
    const probe = probeOf(context, context.broker.token("nobody"));
    for (let round = 0; round < 4; round++) expect(await probe({ serviceUrl })).toBe(true);
  });

  for (const [scheme, response] of [
    ["pulsar", ""],
    ["http", "HTTP/1.1 502 Bad Gateway\r\ncontent-length: 0\r\n\r\n"],
  ] as const) {
    behaviour(`fails over from a ${scheme} load balancer that has no broker behind it`, async (context) => {
      const { broker, topic } = context;
      const balancer = await listen(createServer((socket) => socket.once("data", () => socket.end(response))));
      context.onEnd(() => balancer.close());
      const serviceUrlProvider = new AutoClusterFailover({
        primary: { serviceUrl: `${scheme}://${balancer.address}` },
        secondary: [{ serviceUrl: broker.serviceUrl, authentication: new TokenAuthentication(broker.token("admin")) }],
        failoverDelayMs: 0,
        switchBackDelayMs: 0,
        checkIntervalMs: 100,
      });
      const client = new PulsarClient({ serviceUrlProvider, logger: { debug() {}, info() {}, warn() {}, error() {} } });
      context.onEnd(() => client.close());
      await eventually(async () => expect(serviceUrlProvider.current.serviceUrl).toBe(broker.serviceUrl));
      const producer = await client.createProducer({ topic });
      await expect(producer.send({ value: Buffer.from("a") })).resolves.toBeDefined();
    });
  }
}
