import { TokenAuthentication } from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

/** Tests for token authentication. */
export function tokens(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("rejects a missing, invalid or expired token with AUTHENTICATION", async (context) => {
    const { broker, topic } = context;
    const wrong = [
      undefined,
      new TokenAuthentication("not.a.token"),
      new TokenAuthentication(broker.token("admin", { expiresInMs: -60_000 })),
    ];
    for (const serviceUrl of [broker.serviceUrl, broker.adminUrl]) {
      for (const authentication of wrong) {
        const client = context.connect({ serviceUrl, authentication });
        const start = performance.now();
        await expect(client.createProducer({ topic })).rejects.toMatchObject({ code: "AUTHENTICATION" });
        expect(performance.now() - start).toBeLessThan(10_000);
      }
    }
  });

  behaviour("rejects a role without permission with AUTHORIZATION", async ({ broker, connect, topic }) => {
    const client = connect({ authentication: new TokenAuthentication(broker.token("nobody")) });
    await expect(client.createProducer({ topic })).rejects.toMatchObject({ code: "AUTHORIZATION" });
    await expect(client.subscribe({ topic, subscription: "s" })).rejects.toMatchObject({ code: "AUTHORIZATION" });
  });

  behaviour("returns 401 over REST for a role without permission", async ({ broker, topic }) => {
    const path = topic.replace("://", "/");
    const headers = { Authorization: `Bearer ${broker.token("nobody")}` };
    for (const question of [
      `lookup/v2/topic/${path}`,
      `admin/v2/${path}/partitions`,
      `admin/v2/${path}/subscriptions`,
    ]) {
      const answer = await fetch(new URL(question, broker.adminUrl), { headers });
      expect([question, answer.status]).toEqual([question, 401]);
      expect(await answer.text()).toMatch(/Unauthorized to validateTopicOperation for operation \[[A-Z_]+\] on topic/u);
    }
  });

  behaviour("fails with a typed error when the token supplier rejects or hangs", async ({ broker, connect, topic }) => {
    for (const serviceUrl of [broker.serviceUrl, broker.adminUrl]) {
      const failing = connect({
        serviceUrl,
        authentication: new TokenAuthentication(() => Promise.reject(new Error("the vault is shut"))),
      });
      await expect(failing.createProducer({ topic })).rejects.toMatchObject({
        code: "AUTHENTICATION",
        message: expect.stringContaining("the vault is shut"),
      });
      const hanging = connect({
        serviceUrl,
        authentication: new TokenAuthentication(() => new Promise(() => {})),
        connectionTimeoutMs: 1000,
        operationTimeoutMs: 2000,
      });
      await expect(hanging.createProducer({ topic })).rejects.toMatchObject({
        code: "TIMEOUT",
        message: expect.stringMatching(/(?:waiting for|failed to get) token credentials/u),
      });
    }
  });
}
