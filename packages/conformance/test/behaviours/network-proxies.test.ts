import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer as createTlsServer } from "node:tls";
import { inspect } from "node:util";
import { PulsarAdmin } from "@pulsewire/admin";
import { AutoClusterFailover, ControlledClusterFailover, PulsarClient } from "@pulsewire/client";
import { encodeCommand, LookupType } from "@pulsewire/protocol";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { cliJson, jsonLines, runCli } from "../../src/cli/run-cli.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { forward, listen } from "../../src/network-proxies/loopback-server.ts";
import { startSniProxy, startSocks5Proxy } from "../../src/network-proxies/proxies.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, sendAll, subscribe, texts } from "../../src/suite/receiving.ts";

type Context = BehaviourContext<BrokerUnderTest>;

const pem = (name: string): string =>
  readFileSync(new URL(`../../../client/test/connection/certificates/${name}`, import.meta.url), "utf8");
const portOf = (url: string): number => Number(new URL(url).port);
const tls = { ca: pem("ca.pem") };
const PASSWORD = "hunter2-ü";
/** Only the proxies know this name. */
const HIDDEN = "elsewhere.example";
/** A backoff beyond the operation timeout allows only one attempt. */
const oneAttempt = { backoff: { initialMs: 600_000 } };

function closing<T extends { close(): Promise<void> }>(context: Context, resource: T): T {
  context.onEnd(() => resource.close());
  return resource;
}

/** Puts the broker behind both kinds of proxy, with TLS in front of it, and makes it advertise the hidden name. */
async function hideBroker(context: Context) {
  const broker = await context.startProxy();
  broker.onFrame(({ command }) => {
    if (command.type !== "LOOKUP_RESPONSE" || command.body.response !== LookupType.Connect) return pass;
    const urls = { brokerServiceUrl: `pulsar://${HIDDEN}:7000`, brokerServiceUrlTls: `pulsar+ssl://${HIDDEN}:7001` };
    const body = { ...command.body, ...urls, proxyThroughServiceUrl: false };
    return { kind: "replace", bytes: [encodeCommand("LOOKUP_RESPONSE", body)] };
  });
  const addTls = async (name: string, port: number): Promise<number> => {
    const server = createTlsServer({ cert: pem(`${name}.pem`), key: pem(`${name}.key`) }, (each) =>
      forward(each, port),
    );
    return closing(context, await listen(server)).port;
  };
  const [plain, web] = [portOf(broker.serviceUrl), portOf(context.broker.adminUrl)];
  const [entrance, secure] = [await addTls("localhost", plain), await addTls("elsewhere", plain)];
  const sni = closing(context, await startSniProxy());
  sni.routes.set("localhost", entrance).set(HIDDEN, secure).set("other.example", secure);
  const socks = closing(context, await startSocks5Proxy(`otto:${PASSWORD}`));
  socks.routes
    .set("entrance.example:6650", plain)
    .set(`${HIDDEN}:6651`, secure)
    .set("other.example:6651", secure)
    .set(`${HIDDEN}:7000`, plain)
    .set(`${HIDDEN}:7001`, secure)
    .set(`${HIDDEN}:8080`, web)
    .set(`${HIDDEN}:8443`, await addTls("elsewhere", web))
    .set("sni.example:4443", sni.port);
  const viaSocks = { socks5ProxyAddress: socks.address, socks5ProxyUsername: "otto", socks5ProxyPassword: PASSWORD };
  const viaSni = { proxyServiceUrl: `pulsar+ssl://${sni.address}`, proxyProtocol: "SNI" } as const;
  return { socks, sni, viaSocks, viaSni };
}

onEachBroker("a client behind a SOCKS5 or SNI proxy", (behaviour) => {
  for (const kind of ["SOCKS5", "SOCKS5 with TLS", "SNI", "SNI behind SOCKS5"] as const) {
    behaviour(`reaches a name that only the proxy resolves, and reconnects: ${kind}`, async (context) => {
      const { socks, sni, viaSocks, viaSni } = await hideBroker(context);
      const serviceUrl = "pulsar+ssl://localhost";
      const [options, proxy, advertised] = (
        {
          SOCKS5: [{ ...viaSocks, serviceUrl: "pulsar://entrance.example" }, socks, `${HIDDEN}:7000`],
          "SOCKS5 with TLS": [{ ...viaSocks, serviceUrl: `pulsar+ssl://${HIDDEN}`, tls }, socks, `${HIDDEN}:7001`],
          SNI: [{ ...viaSni, serviceUrl, tls }, sni, HIDDEN],
          "SNI behind SOCKS5": [
            { ...viaSocks, ...viaSni, proxyServiceUrl: "pulsar+ssl://sni.example:4443", serviceUrl, tls },
            sni,
            HIDDEN,
          ],
        } as const
      )[kind];
      const { topic } = context;
      const client = context.connect(options);
      const consumer = await subscribe(client, topic, { ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 0 });
      const producer = await client.createProducer({ topic });
      const values = [...numbered(10), "x".repeat(1_000_000)];
      await sendAll(producer, values);
      const messages = await receive(consumer, values.length);
      expect(texts(messages)).toEqual(values);
      await consumer.acknowledge(messages);
      proxy.cutAll();
      await sendAll(producer, ["after"]);
      expect(texts(await receive(consumer, 1))).toEqual(["after"]);
      expect(proxy.requested.filter((target) => target === advertised)).toHaveLength(2);
      expect(await client.checkHealth({ topics: [topic] })).toMatchObject({ isHealthy: true });
    });
  }

  behaviour("verifies the certificate against the broker's name", async (context) => {
    const { socks, sni, viaSocks, viaSni } = await hideBroker(context);
    for (const [via, name] of [
      [viaSocks, `SOCKS5 proxy ${socks.address}`],
      [viaSni, `SNI proxy ${sni.address}`],
    ] as const) {
      const client = context.connect({ ...via, serviceUrl: "pulsar+ssl://other.example", tls });
      await expect(client.getPartitionsForTopic(context.topic)).rejects.toMatchObject({
        code: "TLS",
        message: expect.stringContaining(`other.example:6651 via ${name}`),
      });
    }
  });

  behaviour("names the proxy, but not the password, when the proxy refuses", async (context) => {
    const { socks, viaSocks } = await hideBroker(context);
    const anonymous = { socks5ProxyUsername: undefined, socks5ProxyPassword: undefined };
    for (const [options, code, text] of [
      [{ socks5ProxyPassword: "hunter2-wrong" }, "AUTHENTICATION", "rejected socks5ProxyUsername"],
      [anonymous, "AUTHENTICATION", "requires socks5ProxyUsername"],
      [{}, "CONNECT", "HostUnreachable"],
    ] as const) {
      for (const serviceUrl of ["pulsar://unknown.example", "http://unknown.example"]) {
        const client = context.connect({
          ...viaSocks,
          ...options,
          ...oneAttempt,
          serviceUrl,
          socks5ProxyScope: "BOTH",
        });
        const error = await client.getPartitionsForTopic(context.topic).catch((thrown: unknown) => thrown);
        expect(error).toMatchObject({ code, message: expect.stringContaining(text) });
        expect(String(error)).toContain(`SOCKS5 proxy ${socks.address}`);
        expect(inspect([error, client], { depth: 20, showHidden: true })).not.toContain("hunter2");
      }
    }
  });

  behaviour("times out and closes its socket when the proxy never answers", async (context) => {
    const sockets = { opened: 0, closed: 0 };
    const server = createServer((socket) => {
      sockets.opened++;
      socket.resume().on("close", () => sockets.closed++);
    });
    const { address } = closing(context, await listen(server));
    const socks5 = { socks5ProxyAddress: address };
    const ask = (options: object) =>
      context.connect({ ...oneAttempt, connectionTimeoutMs: 200, ...options }).getPartitionsForTopic(context.topic);
    const admin = closing(
      context,
      new PulsarAdmin({ ...socks5, serviceUrl: `http://${HIDDEN}`, operationTimeoutMs: 200 }),
    );
    const attempts = [
      ask({ ...socks5, serviceUrl: `pulsar://${HIDDEN}` }),
      ask({ ...socks5, serviceUrl: `http://${HIDDEN}`, socks5ProxyScope: "BOTH", lookupTimeoutMs: 200 }),
      ask({ proxyServiceUrl: `pulsar+ssl://${address}`, proxyProtocol: "SNI", serviceUrl: `pulsar+ssl://${HIDDEN}` }),
      admin.topics.getList(context.namespace),
    ];
    for (const error of await Promise.all(attempts.map((attempt) => attempt.catch(String)))) {
      expect(error).toMatch(new RegExp(`timed out after 200 ms .* proxy ${address}`));
    }
    await eventually(async () => expect(sockets.closed).toBe(sockets.opened));
  });

  for (const [socks5ProxyScope, isBinary, isHttp] of [
    [undefined, true, false],
    ["HTTP_ONLY", false, true],
    ["BOTH", true, true],
  ] as const) {
    behaviour(`uses the SOCKS5 proxy in the scope ${socks5ProxyScope ?? "BINARY_ONLY"}`, async (context) => {
      const socks = closing(context, await startSocks5Proxy());
      const { adminUrl, serviceUrl } = context.broker;
      const [binary, web] = [portOf(serviceUrl), portOf(adminUrl)];
      for (const host of ["localhost", "127.0.0.1"])
        socks.routes.set(`${host}:${binary}`, binary).set(`${host}:${web}`, web);
      const client = context.connect({ serviceUrl: adminUrl, socks5ProxyAddress: socks.address, socks5ProxyScope });
      await sendAll(await client.createProducer({ topic: context.topic }), ["a"]);
      const ports = socks.requested.map((target) => portOf(`x://${target}`));
      expect([ports.includes(binary), ports.includes(web)]).toEqual([isBinary, isHttp]);
    });
  }

  behaviour("sends admin requests over one tunnel, with and without TLS", async (context) => {
    const { socks, viaSocks } = await hideBroker(context);
    for (const service of [{ serviceUrl: `http://${HIDDEN}` }, { serviceUrl: `https://${HIDDEN}`, tls }]) {
      const admin = closing(context, new PulsarAdmin({ ...viaSocks, ...service, maxConnectionsPerHost: 1 }));
      await Promise.all(Array.from({ length: 5 }, () => admin.clusters.getClusters()));
      const topic = context.newTopic();
      await admin.topics.createPartitionedTopic(topic, 2);
      expect(await admin.topics.getPartitionedTopicMetadata(topic)).toMatchObject({ partitions: 2 });
    }
    expect(socks.requested).toEqual([`${HIDDEN}:8080`, `${HIDDEN}:8443`]);
  });

  behaviour("probes clusters through the proxy, and fails over while the proxy is up", async (context) => {
    const { viaSocks, viaSni } = await hideBroker(context);
    for (const via of [viaSocks, viaSni]) {
      const secondary = { serviceUrl: `pulsar+ssl://${HIDDEN}` };
      const serviceUrlProvider = new AutoClusterFailover({
        primary: { serviceUrl: "pulsar+ssl://down.example" },
        secondary: [secondary],
        failoverDelayMs: 0,
        switchBackDelayMs: 0,
        checkIntervalMs: 20,
      });
      const client = closing(context, new PulsarClient({ ...via, serviceUrlProvider, tls }));
      await eventually(async () => expect(serviceUrlProvider.current).toBe(secondary));
      await sendAll(await client.createProducer({ topic: context.topic }), ["a"]);
      await client.close();
    }
  });

  behaviour("polls the failover controller through the SOCKS5 proxy", async (context) => {
    const { socks, viaSocks } = await hideBroker(context);
    const service = { serviceUrl: "pulsar://entrance.example" };
    const controller = createHttpServer((_request, response) => response.end(JSON.stringify(service)));
    socks.routes.set("controller.example:80", closing(context, await listen(controller)).port);
    const serviceUrlProvider = new ControlledClusterFailover({
      defaultService: { serviceUrl: "pulsar://down.example" },
      urlProvider: "http://controller.example",
    });
    closing(context, new PulsarClient({ ...viaSocks, socks5ProxyScope: "BOTH", serviceUrlProvider }));
    await eventually(async () => expect(serviceUrlProvider.current).toEqual(service));
  });

  behaviour("does not bypass the SNI proxy after a switch to a URL without TLS", async (context) => {
    const { viaSni } = await hideBroker(context);
    const client = context.connect({ ...viaSni, ...oneAttempt, serviceUrl: "pulsar+ssl://localhost", tls });
    client.updateServiceUrl(context.broker.serviceUrl);
    await expect(client.getPartitionsForTopic(context.topic)).rejects.toThrow(/SNI proxy .* requires a URL with TLS/);
  });

  behaviour("is checked by pulsewire doctor through the proxy", async (context) => {
    const { socks, viaSocks, viaSni } = await hideBroker(context);
    const folder = mkdtempSync(join(tmpdir(), "pulsewire-proxy-"));
    context.onEnd(async () => rmSync(folder, { recursive: true }));
    const [conf, ca] = [join(folder, "client.conf"), join(folder, "ca.pem")];
    writeFileSync(
      conf,
      Object.entries(viaSocks)
        .map(([name, value]) => `${name}=${value}\n`)
        .join(""),
    );
    writeFileSync(ca, tls.ca);
    const urls = ["--service-url", "pulsar://entrance.example", "--admin-url", `http://${HIDDEN}`];
    const sniFlags = [
      "--service-url",
      `pulsar+ssl://${HIDDEN}`,
      "--proxy-url",
      viaSni.proxyServiceUrl,
      "--admin-url",
      context.broker.adminUrl,
    ];
    for (const flags of [
      [...urls, "--config", conf],
      [...sniFlags, "--tls-trust-certs", ca],
    ]) {
      const checks = await cliJson(context, "doctor", ...flags);
      expect(Object.fromEntries(checks.map(({ check, detail }) => [check, detail]))).toMatchObject({
        port: expect.stringContaining("the proxy at 127.0.0.1"),
        "advertised address": expect.stringContaining(`connected to ${HIDDEN}`),
        "admin API": expect.stringContaining("responds"),
      });
    }
    const { code, stdout } = await runCli(context, ["doctor", ...urls, "--socks5-proxy", socks.address]);
    expect(code).not.toBe(0);
    expect(jsonLines(stdout).at(-1)).toMatchObject({ check: "proxy", status: "fail" });
  });
});
