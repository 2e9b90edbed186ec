import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TokenAuthentication } from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";
import { nextState } from "../../../src/suite/state-changes.ts";
import { firstArrivals, NumberCollector, SteadyTraffic } from "../../../src/suite/steady-traffic.ts";

// Expiry is rounded down to whole seconds. This leaves a loaded machine enough time to present the token.
const lifeMs = 3000;

/** Tests for credentials that expire while in use. */
export function expiry(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("refreshes an expiring token under load without reconnecting", async (context) => {
    const { broker, connect, topic } = context;
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-token-"));
    context.onEnd(() => rm(folder, { recursive: true }));
    const file = join(folder, "token");
    // Keeps a fresh token in the file, as a sidecar would.
    const renew = (): Promise<void> => writeFile(file, `${broker.token("admin", { expiresInMs: lifeMs })}\n`);
    await renew();
    const fromFile = new TokenAuthentication({ file });
    let renewals = -1;
    let onSecond: () => void;
    const second = new Promise<void>((resolve) => {
      onSecond = resolve;
    });
    const client = connect({
      authentication: {
        methodName: fromFile.methodName,
        getAuthData: async (request) => {
          await renew();
          renewals += 1;
          if (renewals === 2) onSecond();
          return await fromFile.getAuthData(request);
        },
      },
    });
    const disconnects: Error[] = [];
    client.on("disconnected", ({ error }) => disconnects.push(error));
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const collector = new NumberCollector(consumer);
    const traffic = new SteadyTraffic(await client.createProducer({ topic }));
    await second;
    await traffic.moreReceipts(100);
    const { resolved, rejected } = await traffic.stop();
    expect(rejected).toEqual([]);
    expect(await collector.all(resolved)).toEqual(resolved);
    expect(disconnects).toEqual([]);
  });

  behaviour(
    "loses no messages while the token supplier fails or returns invalid tokens",
    async ({ broker, connect, topic }) => {
      let isGood = true;
      const bad = [
        () => Promise.reject(new Error("the vault is shut")),
        () => broker.token("admin", { expiresInMs: -60_000 }),
        () => "rubbish",
      ];
      let refusals = 0;
      const client = connect({
        authentication: new TokenAuthentication(() => {
          if (isGood) return broker.token("admin", { expiresInMs: lifeMs });
          refusals += 1;
          return bad[refusals % bad.length]?.() ?? "";
        }),
        backoff: { initialMs: 50, maxMs: 200 },
      });
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const producer = await client.createProducer({ topic, sendTimeoutMs: 0 });
      const collector = new NumberCollector(consumer);
      const traffic = new SteadyTraffic(producer);
      await traffic.moreReceipts(100);
      const lost = nextState(producer, "reconnecting");
      isGood = false;
      await lost;
      while (refusals < 2 * bad.length) await new Promise((resolve) => setTimeout(resolve, 10));
      const back = nextState(producer, "ready");
      isGood = true;
      await back;
      await traffic.moreReceipts(100);
      const { resolved, rejected } = await traffic.stop();
      expect(rejected).toEqual([]);
      expect(firstArrivals(await collector.all(resolved))).toEqual(resolved);
    },
  );
}
