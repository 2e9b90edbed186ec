import { createServer, type IncomingHttpHeaders, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { silentLogger } from "@pulsewire/protocol/internal";
import { afterEach, beforeEach, expect, it } from "vitest";
import { PulsarClient } from "../../src/client.ts";
import type { ServiceInfo } from "../../src/connection/service-target.ts";
import {
  ControlledClusterFailover,
  type ControlledClusterFailoverOptions,
} from "../../src/failover/controlled-cluster-failover.ts";

let server: Server;
let answer: { status: number; body: string };
let headers: IncomingHttpHeaders[];
let running: ControlledClusterFailover | undefined;

beforeEach(async () => {
  answer = { status: 200, body: "{}" };
  headers = [];
  server = createServer((request, response) => {
    headers.push(request.headers);
    const location = new URL(request.url ?? "", "http://localhost").searchParams.get("to");
    if (location === null) response.writeHead(answer.status).end(answer.body.replace("$count", `${headers.length}`));
    else response.writeHead(302, { location }).end();
  });
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
});

afterEach(async () => {
  await running?.close();
  running = undefined;
  await new Promise((resolve) => void server.close(resolve));
});

function start(options: Partial<ControlledClusterFailoverOptions> = {}): {
  services: ServiceInfo[];
  warnings: string[];
  readonly next: (count: number) => Promise<void>;
} {
  const { port } = server.address() as AddressInfo;
  const failover = new ControlledClusterFailover({
    defaultService: { serviceUrl: "pulsar://first" },
    urlProvider: `http://127.0.0.1:${port}/cluster`,
    checkIntervalMs: 5,
    ...options,
  });
  running = failover;
  const services: ServiceInfo[] = [];
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
  failover.start({ logger, update: (service) => void services.push(service) });
  const next = async (count: number): Promise<void> => {
    const until = headers.length + count;
    while (headers.length < until) await new Promise((resolve) => setImmediate(resolve));
  };
  return { services, warnings, next };
}

it("switches once for each change in the controller's response", async () => {
  answer.body = JSON.stringify({ serviceUrl: "pulsar://blue" });
  const { services, next } = start({ urlProviderHeaders: { authorization: "Bearer x" } });
  await next(4);
  answer.body = JSON.stringify({ serviceUrl: "pulsar://green" });
  await next(4);
  expect(services).toEqual([{ serviceUrl: "pulsar://blue" }, { serviceUrl: "pulsar://green" }]);
  expect(running?.current).toEqual({ serviceUrl: "pulsar://green" });
  expect(headers[0]?.authorization).toBe("Bearer x");
});

it.each([
  [
    "names the default cluster",
    `{"serviceUrl":"pulsar://first","authPluginClassName":"token","authParamsString":""}`,
    0,
  ],
  ["differs only in other fields", `{"serviceUrl":"pulsar://blue","tlsTrustCertsFilePath":"ca.pem","at":$count}`, 1],
])("does not reconnect for a response that %s", async (_, body, switches) => {
  answer.body = body;
  const { services, warnings, next } = start();
  await next(4);
  expect([services.length, warnings]).toEqual([switches, []]);
});

it.each([
  ["127.0.0.1", "Bearer x"],
  ["localhost", undefined],
])("follows a redirect to %s, with the authorization header %s", async (host, authorization) => {
  answer.body = JSON.stringify({ serviceUrl: "pulsar://blue" });
  const { port } = server.address() as AddressInfo;
  const { services, next } = start({
    urlProvider: `http://127.0.0.1:${port}/?to=http://${host}:${port}/moved`,
    urlProviderHeaders: { authorization: "Bearer x" },
  });
  await next(3);
  expect(services).toEqual([{ serviceUrl: "pulsar://blue" }]);
  expect(headers.slice(0, 2).map((each) => each.authorization)).toEqual(["Bearer x", authorization]);
});

it("reads a token in the Java client's format", async () => {
  const authPluginClassName = "org.apache.pulsar.client.impl.auth.AuthenticationToken";
  answer.body = JSON.stringify({ serviceUrl: "pulsar://blue", authPluginClassName, authParamsString: "token:abc" });
  const { services, next } = start();
  await next(2);
  const signal = new AbortController().signal;
  const data = await services[0]?.authentication?.getAuthData({
    host: "blue",
    challenge: undefined,
    connection: {},
    signal,
  });
  expect(Buffer.from(data ?? []).toString()).toBe("abc");
});

it("parses a custom response format with readAnswer", async () => {
  answer.body = JSON.stringify(["pulsar://blue"]);
  const { services, next } = start({ readAnswer: (list) => ({ serviceUrl: (list as string[])[0] ?? "" }) });
  await next(2);
  expect(services).toEqual([{ serviceUrl: "pulsar://blue" }]);
});

it.each([
  [200, "no json"],
  [200, "null"],
  [200, "{}"],
  [200, `{"serviceUrl":5}`],
  [200, `{"serviceUrl":"pulsar://a","authPluginClassName":"x.AuthenticationSasl","authParamsString":"?"}`],
  [500, `{"serviceUrl":"pulsar://blue"}`],
])("keeps its cluster and polls again after the response %i %s", async (status, body) => {
  answer = { status, body };
  const { services, warnings, next } = start();
  await next(3);
  expect(services).toEqual([]);
  expect(warnings.length).toBeGreaterThanOrEqual(2);
  expect(running?.current).toEqual({ serviceUrl: "pulsar://first" });
  answer = { status: 200, body: JSON.stringify({ serviceUrl: "pulsar://blue" }) };
  await next(2);
  expect(services).toEqual([{ serviceUrl: "pulsar://blue" }]);
});

it.each([
  [{ urlProvider: "ftp://x" }, ["urlProvider"]],
  [{ defaultService: { serviceUrl: "x" } }, ["defaultService"]],
  [{ checkIntervalMs: 0, readAnswer: 1 }, ["checkIntervalMs", "readAnswer"]],
])("rejects %j", (given, names) => {
  const options = { defaultService: { serviceUrl: "pulsar://a" }, urlProvider: "http://a", ...given };
  try {
    new ControlledClusterFailover(options as unknown as ControlledClusterFailoverOptions);
    expect.unreachable();
  } catch (error) {
    expect((error as { problems: { option: string }[] }).problems.map(({ option }) => option)).toEqual(names);
  }
});

it("trusts tlsTrustCertsFilePath and keeps the client's other TLS options", async () => {
  answer.body = JSON.stringify({ serviceUrl: "pulsar+ssl://blue", tlsTrustCertsFilePath: "blue-ca.pem" });
  const serviceUrlProvider = new ControlledClusterFailover({
    defaultService: { serviceUrl: "pulsar+ssl://first" },
    urlProvider: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  });
  const tls = { ca: "first-ca.pem", cert: "client.pem", key: "client.key" };
  const client = new PulsarClient({ serviceUrlProvider, tls });
  await expect.poll(() => serviceUrlProvider.current.serviceUrl, { timeout: 5000 }).toBe("pulsar+ssl://blue");
  await client.close();
  expect(serviceUrlProvider.current.tls).toMatchObject({ ...tls, ca: "blue-ca.pem" });
});
