import { once } from "node:events";
import { TokenAuthentication } from "@pulsewire/client";
import { passCredentials } from "@pulsewire/gateway";
import { silentLogger, withoutDomain } from "@pulsewire/protocol/internal";
import { expect, vi } from "vitest";
import { WebSocket } from "ws";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { onOwnBroker } from "../../../src/suite/on-each-broker.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

const WAIT = { timeout: 20_000, interval: 20 };

/** Serves a gateway that passes credentials on, and has `token` for callers without any. */
async function start(context: BehaviourContext<OwnBroker>, token?: () => string) {
  const lines: string[] = [];
  const log = (message: string): void => void lines.push(message);
  const client = passCredentials({
    logger: { ...silentLogger, error: log },
    serviceUrl: context.broker.serviceUrl,
    authentication: token && new TokenAuthentication(token),
    backoff: { initialMs: 20, maxMs: 100 },
  });
  const { gateway, url, close } = await serveGateway({ client, logger: { ...silentLogger, warn: log, error: log } });
  context.onEnd(close);
  const open = async (path: string): Promise<void> => {
    const webSocket = new WebSocket(`${url.replace("http", "ws")}/ws/${path}`);
    context.onEnd(async () => webSocket.terminate());
    await once(webSocket, "open");
  };
  return { gateway, lines, open };
}

onOwnBroker("a gateway on a secured broker", { auth: true, authorization: true }, (behaviour) => {
  behaviour("is not ready and says why until its token is replaced", async (context) => {
    let token = "wrong";
    const { gateway, lines, open } = await start(context, () => token);
    expect(await gateway.checkReadiness()).toMatchObject({ isReady: false, clusterError: { code: "AUTHENTICATION" } });
    await expect(open(`v2/reader/persistent/${withoutDomain(context.topic)}`)).rejects.toThrow("401");
    expect(lines).toEqual([
      expect.stringMatching(/is not ready: .*give this instance credentials/),
      expect.stringMatching(/could not open a reader: .*give this instance credentials/),
    ]);

    token = context.broker.token("gateway");
    await vi.waitUntil(async () => (await gateway.checkReadiness()).isReady, WAIT);
  });

  behaviour("is ready without a token, and prints nothing about its callers' credentials", async (context) => {
    const { gateway, lines, open } = await start(context);
    const path = `v2/reader/persistent/${withoutDomain(context.topic)}`;
    await expect(open(path)).rejects.toThrow("401");
    await expect(open(`${path}?token=wrong`)).rejects.toThrow("401");
    await expect(open(`${path}?token=${context.broker.token("caller")}`)).rejects.toThrow("403");
    expect((await gateway.checkReadiness()).isReady).toBe(true);
    expect(lines).toEqual([]);
  });

  behaviour("prints nothing when a caller's own grant is revoked, although it has a token too", async (context) => {
    const { admin, broker, topic } = context;
    await admin.topics.createSubscription(topic, "retains", "earliest");
    for (const role of ["gateway", "caller"]) await admin.topics.grantPermission(topic, role, ["consume"]);
    const { lines, open } = await start(context, () => broker.token("gateway"));
    await open(`v3/consumer/theirs?topics=${topic}&token=${broker.token("caller")}`);
    await open(`v3/consumer/own?topics=${topic}`);
    for (const role of ["gateway", "caller"]) await admin.topics.revokePermissions(topic, role);
    await admin.topics.unload(topic);
    await vi.waitUntil(() => lines.length > 0, WAIT);
    // Both sessions retry several times in this period.
    await new Promise((resolve) => setTimeout(resolve, 300));
    expect(lines).toEqual([expect.stringContaining("the WebSocket gateway could not attach")]);
  });

  behaviour("prints that its role is refused a reconnect, and stays ready", async (context) => {
    const { admin, broker, topic } = context;
    await admin.topics.createSubscription(topic, "retains", "earliest");
    await admin.topics.grantPermission(topic, "gateway", ["consume"]);
    const { gateway, lines, open } = await start(context, () => broker.token("gateway"));
    await open(`v3/consumer/s?topics=${topic}`);
    expect(lines).toEqual([]);

    await admin.topics.revokePermissions(topic, "gateway");
    await admin.topics.unload(topic);
    const line = expect.stringMatching(`could not attach to ${topic}: .*grant`);
    await vi.waitFor(() => expect(lines).toContainEqual(line), WAIT);
    expect((await gateway.checkReadiness()).isReady).toBe(true);
  });
});
