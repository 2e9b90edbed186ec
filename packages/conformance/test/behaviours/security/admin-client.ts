import { PulsarAdmin, type PulsarAdminOptions, type TopicDeclaration } from "@pulsewire/admin";
import { BasicAuthentication, TlsAuthentication, TokenAuthentication } from "@pulsewire/client";
import { expect, vi } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

async function listTenants(broker: OwnBroker, options: Partial<PulsarAdminOptions>): Promise<string[]> {
  const serviceUrl = broker.adminUrlTls ?? "";
  await using admin = new PulsarAdmin({ serviceUrl, tls: { ca: broker.tls?.caFile }, ...options });
  return await admin.tenants.getTenants();
}

/** Tests for the admin client over HTTPS. */
export function adminClient(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("authenticates the admin client by token, password or certificate", async ({ broker }) => {
    const { certFile = "", keyFile = "" } = broker.tls?.clients["admin"] ?? {};
    for (const authentication of [
      new TokenAuthentication(broker.token("admin")),
      new BasicAuthentication({ userId: "admin", password: "open sesame" }),
      new TlsAuthentication({ cert: certFile, key: keyFile }),
    ]) {
      expect(await listTenants(broker, { authentication })).toContain("public");
    }
  });

  behaviour("gives the admin client distinct errors for TLS, credentials and permissions", async ({ broker }) => {
    const authentication = new TokenAuthentication(broker.token("nobody"));
    await expect(listTenants(broker, { tls: {} })).rejects.toMatchObject({ code: "TLS" });
    await expect(listTenants(broker, {})).rejects.toMatchObject({ code: "AUTHENTICATION", status: 401 });
    await expect(listTenants(broker, { authentication })).rejects.toMatchObject({ code: "AUTHORIZATION" });
  });

  behaviour("lets a producer or consumer declare topics only if they exist", async ({ broker, admin, topic }) => {
    const declareAs = async (role: string, topics: readonly TopicDeclaration[]): Promise<unknown> => {
      const authentication = new TokenAuthentication(broker.token(role));
      const tls = { ca: broker.tls?.caFile };
      await using own = new PulsarAdmin({ serviceUrl: broker.adminUrlTls ?? "", tls, authentication });
      return await own.declareTopics(topics);
    };
    const topics = [{ topic, partitions: 2, subscriptions: ["s"] }];
    await admin.declareTopics(topics);
    await admin.topics.grantPermission(topic, "declaring-consumer", ["consume"]);
    await admin.topics.grantPermission(topic, "declaring-producer", ["produce"]);
    expect(await declareAs("declaring-consumer", topics)).toEqual([]);
    expect(await declareAs("declaring-producer", [{ topic, partitions: 2 }])).toEqual([]);
    const creating = declareAs("declaring-consumer", [{ topic: `${topic}-new`, partitions: 3 }]);
    await expect(creating).rejects.toMatchObject({ code: "AUTHORIZATION" });
  });

  behaviour("lets a consumer manage its subscription with the admin client", async ({ broker, admin, topic }) => {
    await admin.declareTopics([{ topic, partitions: 2, subscriptions: ["s"] }]);
    await admin.topics.grantPermission(topic, "managing-consumer", ["consume"]);
    const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
    const authentication = new TokenAuthentication(broker.token("managing-consumer"));
    const tls = { ca: broker.tls?.caFile };
    await using own = new PulsarAdmin({ serviceUrl: broker.adminUrlTls ?? "", tls, authentication, logger });
    const partition = `${topic}-partition-0`;
    await own.topics.resetCursor(partition, "s", await own.topics.getLastMessageId(partition));
    expect(await own.topics.peekMessages(partition, "s", 1)).toEqual([]);
    await own.topics.resetCursor(topic, "s", "earliest");
    await own.topics.skipAllMessages(topic, "s");
    await own.topics.deleteSubscription(topic, "s");
    expect(logger.warn).not.toHaveBeenCalled();
  });

  behaviour("returns a TLS address to the admin client over HTTPS", async ({ broker, topic }) => {
    const authentication = new TokenAuthentication(broker.token("admin"));
    const tls = { ca: broker.tls?.caFile };
    await using admin = new PulsarAdmin({ serviceUrl: broker.adminUrlTls ?? "", tls, authentication });
    expect(await admin.lookups.lookupTopic(topic)).toBe(broker.serviceUrlTls);
  });
}
