import { copyFile, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TlsAuthentication } from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { startFaultProxy } from "../../../src/fault-proxy/fault-proxy.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";
import { nextState } from "../../../src/suite/state-changes.ts";
import { firstArrivals, NumberCollector, SteadyTraffic } from "../../../src/suite/steady-traffic.ts";

/** Tests for mutual TLS authentication. */
export function certificates(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("authenticates a client by its certificate", async ({ broker, connect, topic }) => {
    for (const serviceUrl of [broker.serviceUrlTls ?? "", broker.adminUrlTls ?? ""]) {
      const as = (role: string) => {
        const { certFile = "", keyFile = "" } = broker.tls?.clients[role] ?? {};
        const authentication = new TlsAuthentication({ cert: certFile, key: keyFile });
        return connect({ serviceUrl, tls: { ca: broker.tls?.caFile }, authentication });
      };
      await (await as("admin").createProducer({ topic })).send({ value: Buffer.from("x") });
      await expect(as("client").createProducer({ topic })).rejects.toMatchObject({ code: "AUTHORIZATION" });
    }
  });

  behaviour("sees a rotated certificate on the next connection without interrupting traffic", async (context) => {
    const { broker, connect, topic } = context;
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-certificates-"));
    context.onEnd(() => rm(folder, { recursive: true }));
    const [cert, key] = [join(folder, "tls.crt"), join(folder, "tls.key")];
    const install = async (role: string): Promise<void> => {
      const { certFile = "", keyFile = "" } = broker.tls?.clients[role] ?? {};
      await copyFile(certFile, cert);
      await copyFile(keyFile, key);
    };
    await install("admin");
    const proxy = await startFaultProxy({ target: broker.serviceUrlTls ?? "", readsFrames: false });
    context.onEnd(() => proxy.close());
    const authentication = new TlsAuthentication({ cert, key });
    const options = { serviceUrl: proxy.serviceUrl, tls: { ca: broker.tls?.caFile }, authentication };
    const client = connect(options);
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic });
    const collector = new NumberCollector(consumer);
    const traffic = new SteadyTraffic(producer);
    await traffic.moreReceipts(100);

    await install("client");
    await expect(connect(options).createProducer({ topic })).rejects.toMatchObject({ code: "AUTHORIZATION" });
    await traffic.moreReceipts(100);
    expect(producer.state).toBe("ready");

    await install("admin");
    const back = nextState(producer, "ready");
    proxy.cutAll();
    await back;
    await traffic.moreReceipts(100);
    const { resolved, rejected } = await traffic.stop();
    expect(rejected).toEqual([]);
    expect(firstArrivals(await collector.all(resolved))).toEqual(resolved);
  });
}
