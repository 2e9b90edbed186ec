import type { AuthAction } from "@pulsewire/admin";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { onProfile } from "../../../src/suite/on-each-broker.ts";
import { RecordedSession } from "../../../src/websocket/recorded-session.ts";

const paths = {
  producer: "/ws/v2/producer/persistent/public/default/permissions",
  consumer: "/ws/v2/consumer/persistent/public/default/permissions/s",
  reader: "/ws/v2/reader/persistent/public/default/permissions",
} as const;

/** Returns the HTTP status of an upgrade request. */
async function upgradeStatus({ adminUrl }: OwnBroker, path: string, authorization?: string): Promise<number> {
  const url = new URL(path, adminUrl).href.replace(/^http/u, "ws");
  const session = new RecordedSession(url, [], authorization === undefined ? {} : { headers: { authorization } });
  const { status } = await session.answer;
  session.webSocket.terminate();
  return status;
}

onProfile("the WebSocket API with tokens", "secured", (behaviour) => {
  behaviour("enforces each role's permissions", async ({ broker, admin }) => {
    const grant = async (role: string, actions: AuthAction[]): Promise<unknown> =>
      await admin.namespaces.grantPermissionOnNamespace("public/default", role, actions);
    await grant("publisher", ["produce"]);
    await grant("subscriber", ["consume"]);
    const answers: Record<string, readonly number[]> = {};
    for (const role of ["publisher", "subscriber", "nobody", "admin"]) {
      const authorization = `Bearer ${broker.token(role)}`;
      const statuses: number[] = [];
      for (const path of Object.values(paths)) statuses.push(await upgradeStatus(broker, path, authorization));
      answers[role] = statuses;
    }
    expect(answers).toEqual({
      publisher: [101, 403, 403],
      subscriber: [403, 101, 101],
      nobody: [403, 403, 403],
      admin: [101, 101, 101],
    });
  });

  behaviour("uses the query token only when there is no header", async ({ broker }) => {
    const token = broker.token("admin");
    expect(await upgradeStatus(broker, `${paths.producer}?token=${token}`)).toBe(101);
    expect(await upgradeStatus(broker, `${paths.producer}?token=Bearer%20${token}`)).toBe(101);
    expect(await upgradeStatus(broker, `${paths.producer}?token=${token}`, "Bearer x")).toBe(401);
  });

  behaviour("authenticates before validating the request", async ({ broker, since }) => {
    const expired = `Bearer ${broker.token("admin", { expiresInMs: -60_000 })}`;
    for (const authorization of [undefined, "Bearer x", expired]) {
      expect(await upgradeStatus(broker, paths.reader, authorization)).toBe(401);
      expect(await upgradeStatus(broker, `${paths.producer}?compressionType=bad`, authorization)).toBe(401);
    }
    // Since 4.2, Pulsar parses the topic first.
    expect(await upgradeStatus(broker, "/ws/v2/producer/persistent/public/default")).toBe(since("4.2") ? 500 : 401);
  });

  behaviour("validates a consumer's parameters before authorization and a producer's after", async ({ broker }) => {
    const nobody = `Bearer ${broker.token("nobody")}`;
    expect(await upgradeStatus(broker, `${paths.consumer}?subscriptionType=bad`, nobody)).toBe(400);
    expect(await upgradeStatus(broker, `${paths.producer}?compressionType=bad`, nobody)).toBe(403);
  });
});
