import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import net from "node:net";
import { PulsarAdmin } from "@pulsewire/admin";
import {
  AutoClusterFailover,
  type ClientOptions,
  ControlledClusterFailover,
  OAuth2Authentication,
  PulsarClient,
} from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { CLI } from "../src/cli/run-cli.ts";
import { listen } from "../src/network-proxies/loopback-server.ts";

// Only the attempt to connect matters, so nothing ever responds.
const server = await listen(createServer(() => {}));
const { address } = server;
afterAll(() => server.close());

const logger = { ...silentLogger };

function binary(options: ClientOptions, isUsed = true): void {
  const client = new PulsarClient({ ...options, logger });
  onTestFinished(() => client.close());
  if (isUsed) client.getPartitionsForTopic("orders").catch(() => {});
}

function admin(serviceUrl: string): void {
  const client = new PulsarAdmin({ serviceUrl });
  onTestFinished(() => client.close());
  client.tenants.getTenants().catch(() => {});
}

function webSocket(serviceUrl: string): void {
  const client = new PulsarWebSocketClient({ serviceUrl, logger });
  onTestFinished(() => client.close());
  client.createProducer({ topic: "orders" }).catch(() => {});
}

const service = { serviceUrl: `pulsar://${address}` };
const secure = { serviceUrl: `pulsar+ssl://${address}` };

const paths: Record<string, () => void> = {
  "the binary client": () => binary(service),
  "the binary client with TLS": () => binary(secure),
  "a SOCKS5 proxy": () => binary({ ...service, socks5ProxyAddress: address }),
  "an SNI proxy": () => binary({ ...secure, proxyServiceUrl: secure.serviceUrl, proxyProtocol: "SNI" }),
  "an HTTP lookup": () => binary({ serviceUrl: `http://${address}` }),
  "an HTTPS lookup": () => binary({ serviceUrl: `https://${address}` }),
  "OAuth 2.0": () => {
    const credentials = { audience: "pulsar", clientId: "shop", clientSecret: "secret" };
    binary({
      ...service,
      authentication: new OAuth2Authentication({ ...credentials, issuerUrl: `http://${address}` }),
    });
  },
  "a failover probe": () => {
    const delays = { failoverDelayMs: 0, switchBackDelayMs: 0, checkIntervalMs: 20 };
    binary(
      { serviceUrlProvider: new AutoClusterFailover({ primary: service, secondary: [secure], ...delays }) },
      false,
    );
  },
  "a failover controller": () => {
    const options = { defaultService: service, urlProvider: `http://${address}` };
    binary({ serviceUrlProvider: new ControlledClusterFailover(options) }, false);
  },
  "the admin client": () => admin(`http://${address}`),
  "the admin client with TLS": () => admin(`https://${address}`),
  "the WebSocket client": () => webSocket(`ws://${address}`),
  "the WebSocket client with TLS": () => webSocket(`wss://${address}`),
};

describe.each([
  { defaultMs: 250, expectedMs: 2000 },
  { defaultMs: 5000, expectedMs: 5000 },
])("with a process-wide default of $defaultMs ms", ({ defaultMs, expectedMs }) => {
  it.each(Object.entries(paths))(`gives each address ${expectedMs} ms for %s`, async (_, start) => {
    net.setDefaultAutoSelectFamilyAttemptTimeout(defaultMs);
    const connect = vi.spyOn(net.Socket.prototype, "connect");
    onTestFinished(() => connect.mockRestore());
    start();
    await vi.waitFor(() => expect(connect).toHaveBeenCalled(), { timeout: 10_000, interval: 5 });
    // `net.connect()` passes its arguments on as one array.
    for (const [options] of connect.mock.calls.map((args) => args.flat()))
      expect(options).toMatchObject({ autoSelectFamilyAttemptTimeout: expectedMs });
  });
});

it("gives each address 2000 ms in the port check of pulsewire doctor", async () => {
  const report =
    "data:text/javascript,import net from 'node:net';" +
    "net.Socket.prototype.connect = ([options]) => process.exit(options.autoSelectFamilyAttemptTimeout / 100)";
  const args = ["--import", report, CLI, "doctor", "--service-url", service.serviceUrl];
  const [code] = await once(spawn(process.execPath, args, { stdio: "ignore" }), "exit");
  expect(100 * code).toBe(2000);
});
