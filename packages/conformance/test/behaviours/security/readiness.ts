import { DeadLetterError, TokenAuthentication } from "@pulsewire/client";
import { expect, vi } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";
import { collectLog, problemsOf, QUICK_BACKOFF, WAIT } from "../readiness-kit.ts";

/** Tests for readiness with refused credentials and grants. */
export function readiness(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("is not ready with a refused token, and ready with a valid one that has no grant", async (context) => {
    const { broker, connect } = context;
    for (const serviceUrl of [broker.serviceUrl, broker.adminUrl]) {
      let token = `${broker.token("guest").slice(0, -8)}AAAAAAAA`;
      const client = connect({ serviceUrl, authentication: new TokenAuthentication(() => token) });
      expect(await client.checkReadiness({ timeoutMs: 20_000 })).toMatchObject({
        isReady: false,
        clusterError: { code: "AUTHENTICATION" },
        problems: ["AUTHENTICATION"],
      });
      expect(await problemsOf(client)).toEqual([expect.stringContaining("credentials that the cluster accepts")]);
      token = broker.token("guest");
      await expect.poll(() => problemsOf(client), WAIT).toEqual([]);
    }
  });

  behaviour("is not ready while a subscription's grant is revoked, and prints why once", async (context) => {
    const { admin, broker, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 1);
    await admin.topics.grantPermission(topic, "billing", ["consume"]);
    const { logger, lines } = collectLog();
    const settings = { authentication: new TokenAuthentication(broker.token("billing")), backoff: QUICK_BACKOFF };
    const [working, consuming, reading] = [connect(settings), connect({ ...settings, logger }), connect(settings)];
    await working.createWorker({
      topic,
      subscription: "worker",
      ordering: "key",
      deadLetter: false,
      handler: () => {},
    });
    await expect.poll(() => problemsOf(working), WAIT).toEqual([]);
    await consuming.subscribe({ topic, subscription: "consumer" });
    const reader = await reading.createReader({ topic, startMessageId: "latest" });

    await admin.topics.revokePermissions(topic, "billing");
    await admin.topics.unload(topic);
    const problem = expect.stringMatching(/is refused its subscription: .*grant the role "consume"/);
    for (const client of [working, consuming]) await expect.poll(() => problemsOf(client), WAIT).toEqual([problem]);
    expect([reader.state, await problemsOf(reading)]).toEqual(["reconnecting", []]);
    await expect.poll(() => lines.filter((line) => line.includes("failed to attach")).length, WAIT).toBeGreaterThan(1);
    expect(lines.filter((line) => line.startsWith("PULSEWIRE_REFUSED"))).toEqual([expect.stringContaining("grant")]);

    await admin.topics.grantPermission(topic, "billing", ["consume"]);
    for (const client of [working, consuming]) await expect.poll(() => problemsOf(client), WAIT).toEqual([]);
  });

  behaviour("is unhealthy and not ready until a worker may store its dead letter", async (context) => {
    const { admin, broker, connect, topic } = context;
    const deadLetterTopic = context.newTopic();
    for (const name of [topic, deadLetterTopic]) await admin.topics.createNonPartitionedTopic(name);
    await admin.topics.grantPermission(topic, "billing", ["produce", "consume"]);
    const { logger, lines } = collectLog();
    const client = connect({ authentication: new TokenAuthentication(broker.token("billing")), logger });
    const handler = vi.fn((value: Uint8Array) => {
      if (String(value) === "bad") throw new DeadLetterError("a bad order");
    });
    await client.createWorker({
      topic,
      subscription: "billing",
      ordering: "key",
      retry: { minDelayMs: 20, maxDelayMs: 20 },
      deadLetter: { topic: deadLetterTopic },
      handler,
    });
    const producer = await client.createProducer({ topic });
    for (const value of ["bad", "next"]) await producer.send({ key: "ada", value: Buffer.from(value) });

    const problem = expect.stringMatching(/is stuck on a dead letter that .* refuses: .*grant the role/);
    await expect
      .poll(() => lines.filter((line) => line.includes("could not dead-letter")).length, WAIT)
      .toBeGreaterThan(2);
    const lacking = ["produce", "consume"].map(
      (action) => `the cluster lacks the grant "${action}" on ${deadLetterTopic}`,
    );
    await expect.poll(() => problemsOf(client), WAIT).toEqual([problem, ...lacking]);
    expect(await client.checkReadiness()).toEqual({ isReady: false, problems: ["CANNOT_CONSUME", "AUTHORIZATION"] });
    expect(await client.checkHealth({ countRefusals: true })).toMatchObject({
      isHealthy: false,
      attachments: [{ isHealthy: true }, { isHealthy: false, state: "ready", problem }],
    });
    const values = (): string[] => [...new Set(handler.mock.calls.map(([value]) => String(value)))];
    expect(values()).toEqual(["bad"]);

    await admin.topics.grantPermission(deadLetterTopic, "billing", ["produce", "consume"]);
    await expect.poll(values, WAIT).toEqual(["bad", "next"]);
    await expect.poll(() => problemsOf(client), WAIT).toEqual([]);
    expect((await client.checkHealth({ countRefusals: true })).isHealthy).toBe(true);
  });
}
