import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { ConnectError, type ReadinessReport } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { listen } from "../src/cli/listen.ts";
import { passCredentials, WebSocketGateway } from "../src/index.ts";
import { FakeClient } from "./fake-client.ts";

it("serves a probe that ignores sessions, hides its reason and fails during the shutdown", async () => {
  const report: ReadinessReport = { isReady: false, problems: ["a consumer has failed"], clusterError: undefined };
  const checkReadiness = vi.fn(async () => report);
  const logger = { ...silentLogger, error: vi.fn() };
  const gateway = new WebSocketGateway({
    client: { ...new FakeClient().client, checkReadiness },
    allowTopics: [],
    logger,
  });
  const server = await listen(gateway, { host: "127.0.0.1", port: 0, tls: undefined });
  onTestFinished(() => server.close().closeAllConnections());
  const probe = async (): Promise<unknown> => {
    const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/readyz`);
    return [response.status, await response.json()];
  };
  expect(await probe()).toEqual([200, { status: "ready" }]);

  checkReadiness.mockResolvedValue({ ...report, clusterError: new ConnectError("broker-1 is down") });
  for (let i = 0; i < 2; i++) expect(await probe()).toEqual([503, { status: "not ready" }]);
  expect(logger.error.mock.calls).toEqual([
    [expect.stringContaining("not ready: broker-1 is down"), expect.anything()],
  ]);

  checkReadiness.mockResolvedValue(report);
  expect(await probe()).toEqual([200, { status: "ready" }]);
  await gateway.close();
  expect(await probe()).toEqual([503, { status: "not ready" }]);
});

it("is not ready without a broker, even if it has no credentials of its own", async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  const serviceUrl = `pulsar://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const logger = { ...silentLogger };
  const client = passCredentials({ serviceUrl, operationTimeoutMs: 50, logger });
  await using gateway = new WebSocketGateway({ client, logger });
  expect(await gateway.checkReadiness()).toMatchObject({ isReady: false });
});

it("is ready if its factory refuses a call without credentials", async () => {
  await using gateway = new WebSocketGateway({ client: () => Promise.reject(new Error("no token")), allowTopics: [] });
  expect(await gateway.checkReadiness()).toEqual({ isReady: true, problems: [], clusterError: undefined });
});
