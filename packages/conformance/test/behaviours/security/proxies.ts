import type { CommandConnect } from "@pulsewire/protocol";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { errorName } from "../../../src/raw/error-name.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

function connectAs(broker: OwnBroker, role: string, originalPrincipal?: string): CommandConnect {
  return {
    clientVersion: "proxy",
    protocolVersion: 21,
    authMethodName: "token",
    authData: Buffer.from(broker.token(role)),
    originalPrincipal,
    // Since 5.0, the broker authenticates the proxy's client too.
    ...(originalPrincipal && { originalAuthMethod: "token", originalAuthData: broker.token(originalPrincipal) }),
  };
}

/** Creates a topic on which these roles may produce. */
export async function createTopicFor({ admin }: OwnBroker, topic: string, roles: readonly string[]): Promise<void> {
  await admin.topics.createNonPartitionedTopic(topic);
  for (const role of roles) await admin.topics.grantPermission(topic, role, ["produce"]);
}

/** Tests for requests that a proxy makes on behalf of its clients. The broker has `proxyRoles=proxy`. */
export function proxies(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("requires both the proxy and its client to have permission", async (context) => {
    const { broker, topic, connectRaw } = context;
    const withoutProxy = context.newTopic();
    await createTopicFor(broker, topic, ["proxy", "alice"]);
    await createTopicFor(broker, withoutProxy, ["alice"]);
    const alice = await connectRaw(connectAs(broker, "proxy", "alice"));
    const bob = await connectRaw({ ...connectAs(broker, "proxy", "bob"), proxyVersion: "1" });
    await (await createProducer(alice, topic)).send("a");
    expect(await errorName(bob.request("LOOKUP", { topic }))).toBe("AuthorizationError");
    expect(await errorName(bob.request("PRODUCER", { topic, producerId: 9 }))).toBe("AuthorizationError");
    expect(await errorName(alice.request("PRODUCER", { topic: withoutProxy, producerId: 9 }))).toBe(
      "AuthorizationError",
    );
  });

  behaviour("rejects a CONNECT whose proxy fields do not match its role", async ({ broker, openRaw }) => {
    for (const connect of [
      connectAs(broker, "proxy"),
      connectAs(broker, "proxy", " "),
      connectAs(broker, "proxy", "proxy"),
      connectAs(broker, "admin", "alice"),
      connectAs(broker, "alice", "alice"),
      { ...connectAs(broker, "alice"), proxyVersion: "1" },
    ]) {
      const client = await openRaw();
      client.send("CONNECT", connect);
      expect(await errorName(client.next())).toBe("AuthorizationError");
      await client.untilClosed();
    }
  });

  behaviour("checks the X-Original-Principal header of a proxy", async ({ broker, topic }) => {
    await createTopicFor(broker, topic, ["proxy", "alice"]);
    const lookup = `lookup/v2/topic/${topic.replace("://", "/")}`;
    for (const [path, role, original, expected] of [
      [lookup, "proxy", "alice", 200],
      [lookup, "alice", "alice", 200],
      [lookup, "proxy", "bob", 401],
      [lookup, "proxy", "proxy", 401],
      [lookup, "proxy", undefined, 401],
      [lookup, "admin", "alice", 401],
      ["admin/v2/tenants", "proxy", "admin", 401],
    ] as const) {
      const headers = new Headers({ Authorization: `Bearer ${broker.token(role)}` });
      if (original !== undefined) headers.set("X-Original-Principal", original);
      const { status } = await fetch(new URL(path, broker.adminUrl), { headers });
      expect(status, `${role} for ${original}: ${path}`).toBe(expected);
    }
  });
}
