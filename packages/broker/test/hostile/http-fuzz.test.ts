import { request } from "node:http";
import { connect, type Socket } from "node:net";
import { TopicName } from "@pulsewire/protocol";
import { describe, expect, it, onTestFinished } from "vitest";
import type { EmbeddedBroker } from "../../src/embedded-broker.ts";
import { pem } from "../fixtures/credentials.ts";
import { FUZZ_SEED, fuzzBudgetMs, Random } from "../fixtures/random.ts";
import { Bystander, portOf } from "./bystander.ts";
import { startWatched, usedBytes, type WatchedBroker } from "./watched-broker.ts";

const TIMEOUT_MS = 60_000;
const MIB = 1024 * 1024;

function open(port: number): Socket {
  const socket = connect({ port, host: "127.0.0.1" });
  socket.on("error", () => {});
  onTestFinished(() => void socket.destroy());
  return socket;
}

/** Sends raw bytes and resolves with the response once the connection closes. */
function exchange(port: number, ...bytes: readonly (Buffer | string)[]): Promise<string> {
  const socket = open(port);
  let answer = "";
  socket.setEncoding("latin1").on("data", (text: string) => {
    if (answer.length < MIB) answer += text;
  });
  for (const part of bytes) socket.write(part);
  return new Promise((resolve) => socket.on("close", () => resolve(answer)));
}

/** Sends a request without normalizing its path. */
function ask(broker: EmbeddedBroker, method: string, path: string, body?: string): Promise<number> {
  return new Promise((resolve, reject) => {
    const headers = { "content-type": "application/json", connection: "close" };
    const sent = request(
      { port: portOf(broker.webServiceUrl), host: "127.0.0.1", method, path, headers },
      (response) => {
        response.resume().on("end", () => resolve(response.statusCode ?? 0));
        response.on("error", reject);
      },
    );
    sent.on("error", reject);
    sent.end(body);
  });
}

async function expectHealthy({ broker, expectNoErrors }: WatchedBroker): Promise<void> {
  expect(await ask(broker, "GET", "/admin/v2/brokers/health")).toBe(200);
  expectNoErrors();
}

describe("the HTTP port", () => {
  it("responds to malformed HTTP with 4xx or closes the connection", { timeout: TIMEOUT_MS }, async () => {
    const watched = await startWatched();
    const port = portOf(watched.broker.webServiceUrl);
    for (const bytes of [
      "\u0000\u0001\u0002\u0003\r\n\r\n",
      "GET\r\n\r\n",
      "GET / HTTP/9.9\r\n\r\n",
      "GET /admin/v2/clusters HTTP/1.1\r\nContent-Length: -1\r\n\r\n",
      "GET /admin/v2/clusters HTTP/1.1\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n",
      "POST /admin/v2/clusters HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nZZZ\r\n",
      `GET / HTTP/1.1\r\nX: ${"a".repeat(100_000)}\r\n\r\n`,
      `GET /${"a".repeat(100_000)} HTTP/1.1\r\n\r\n`,
      Buffer.from("16030100a5010000a10303", "hex"),
      Buffer.from("0000000e0000000a0802120608011500", "hex"),
    ]) {
      const answer = await exchange(
        port,
        typeof bytes === "string" ? `${bytes}\r\n` : Buffer.concat([bytes, Buffer.from("\r\n\r\n")]),
      );
      expect(answer).toMatch(/^(HTTP\/1\.1 4\d\d |$)/);
    }
    await expectHealthy(watched);
  });

  it("does not buffer bodies over the limit", { timeout: TIMEOUT_MS }, async () => {
    const watched = await startWatched();
    const port = portOf(watched.broker.webServiceUrl);
    const head = "PUT /admin/v2/tenants/t HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: 20000000\r\n\r\n";
    // Share one buffer so that the senders' memory is not measured.
    const body = Array.from<Buffer>({ length: 20 }).fill(Buffer.alloc(1_000_000, 32));
    const before = usedBytes();
    const answers = Array.from({ length: 5 }, () => exchange(port, head, ...body));
    for (const answer of await Promise.all(answers)) expect(answer).toMatch(/^(HTTP\/1\.1 413 |$)/);
    await expectHealthy(watched);
    expect(usedBytes() - before).toBeLessThan(22 * MIB);
  });

  it("keeps serving while hundreds of requests are incomplete", { timeout: TIMEOUT_MS }, async () => {
    const watched = await startWatched();
    const port = portOf(watched.broker.webServiceUrl);
    const slow = Array.from({ length: 300 }, () => open(port));
    for (const socket of slow)
      socket.write("POST /admin/v2/tenants/t HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n{");
    for (let i = 0; i < 10; i++) {
      for (const socket of slow) socket.write(" ");
      await expectHealthy(watched);
    }
    // close() must not wait for them.
    await watched.broker.close();
    watched.expectNoErrors();
  });

  it("rejects path traversal and malformed paths", { timeout: TIMEOUT_MS }, async () => {
    const watched = await startWatched();
    for (const path of [
      "/../../../etc/passwd",
      "/admin/v2/../../etc/passwd",
      "/admin/v2/%2e%2e/%2e%2e/etc/passwd",
      "/admin/v2/tenants/..%2f..%2fpublic",
      "/admin/v2/tenants/%00",
      "/admin/v2/tenants/%",
      "/admin/v2/tenants/%zz",
      "/admin/v2/tenants/%c0%af",
      "/admin/v2/tenants/__proto__",
      "/admin/v2/tenants/constructor",
      "/admin/v2/namespaces/__proto__/constructor",
      "/admin/v2/persistent/public/default/%2e%2e%2f%2e%2e/stats",
      "/admin/v2/persistent/public/default/__proto__/partitions",
      "/admin/v2/schemas/public/default/..%2f..%2fx/schema",
      "/lookup/v2/topic/persistent/__proto__/constructor/toString",
      "//////",
      "/?a=%zz&__proto__=1",
      "*",
      "http://other.example/admin/v2/clusters",
    ]) {
      const status = await ask(watched.broker, "GET", path);
      expect([path, status >= 400 && status < 500]).toEqual([path, true]);
      for (const method of ["DELETE", "OPTIONS", "PATCH", "TRACE"]) {
        expect([method, path, (await ask(watched.broker, method, path)) < 500]).toEqual([method, path, true]);
      }
    }
    await expectHealthy(watched);
  });

  it("is not vulnerable to prototype pollution", { timeout: TIMEOUT_MS }, async () => {
    const watched = await startWatched();
    const poison =
      '{"__proto__":{"polluted":true},"constructor":{"prototype":{"polluted":true}},"adminRoles":[],"allowedClusters":["standalone"]}';
    for (const [method, path] of [
      ["PUT", "/admin/v2/tenants/poison"],
      ["POST", "/admin/v2/tenants/poison"],
      ["PUT", "/admin/v2/namespaces/public/poison"],
      ["POST", "/admin/v2/namespaces/public/default/retention"],
      ["POST", "/admin/v2/namespaces/public/default/autoTopicCreation"],
      ["POST", "/admin/v2/namespaces/public/default/backlogQuota"],
      ["PUT", "/admin/v2/persistent/public/default/t/partitions"],
      ["PUT", "/admin/v2/persistent/public/default/t2"],
      ["PUT", "/admin/v2/persistent/public/default/t2/properties"],
      ["PUT", "/admin/v2/persistent/public/default/t2/subscription/s"],
      ["POST", "/admin/v2/schemas/public/default/t2/schema"],
      ["POST", "/admin/v2/namespaces/public/default/permissions/__proto__"],
    ] as const) {
      const status = await ask(watched.broker, method, path, poison);
      expect([path, status < 500]).toEqual([path, true]);
    }
    expect("polluted" in {}).toBe(false);
    await expectHealthy(watched);
  });

  it("rejects invalid and excessive partition counts", { timeout: TIMEOUT_MS }, async () => {
    const watched = await startWatched();
    for (const partitions of [
      "2147483647",
      "100000000",
      "9007199254740991",
      "1e300",
      "-1",
      "0",
      '"1.5"',
      '"seven"',
      "[]",
    ]) {
      const status = await ask(
        watched.broker,
        "PUT",
        "/admin/v2/persistent/public/default/wide/partitions",
        partitions,
      );
      expect([partitions, status >= 400 && status < 500]).toEqual([partitions, true]);
    }
    const policy = { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 500_000_000 };
    const path = "/admin/v2/namespaces/public/default/autoTopicCreation";
    expect(await ask(watched.broker, "POST", path, JSON.stringify(policy))).toBe(412);
    await expectHealthy(watched);
  });

  it(`handles random requests without an internal error (seed ${FUZZ_SEED})`, {
    timeout: TIMEOUT_MS * 2,
  }, async () => {
    const random = new Random(FUZZ_SEED);
    const watched = await startWatched();
    const bystander = await Bystander.start(watched.broker.serviceUrl, TopicName.parse("bystander").toString());
    const nouns = [
      "admin",
      "v2",
      "v3",
      "tenants",
      "namespaces",
      "persistent",
      "non-persistent",
      "public",
      "fuzz",
      "t",
      "partitions",
      "subscription",
      "s",
      "schemas",
      "schema",
      "1",
      "-1",
      "99999999999999999999",
      "stats",
      "internalStats",
      "resetcursor",
      "skip",
      "expireMessages",
      "terminate",
      "unload",
      "compaction",
      "properties",
      "retention",
      "backlogQuota",
      "messageTTL",
      "transactions",
      "transactionBufferStats",
      "brokers",
      "clusters",
      "position",
      "ledger",
      "entry",
      "permissions",
      "%2F",
      "__proto__",
      "lookup",
      "topic",
      "metrics",
    ];
    const bodies = [
      "",
      "{}",
      "[]",
      "null",
      "true",
      "-1",
      "1e999",
      '"x"',
      "{",
      "\u0000",
      "[[[[[[[[",
      '{"__proto__":1}',
      "9".repeat(400),
      "[".repeat(50_000),
    ];
    for (const end = performance.now() + fuzzBudgetMs(4); performance.now() < end;) {
      const path = [
        ...random.pick([
          [],
          ["admin", "v2"],
          ["admin", "v2", "persistent", "public", "fuzz"],
          ["admin", "v2", "namespaces", "public", "fuzz"],
        ]),
        ...Array.from({ length: random.below(7) }, () => random.pick(nouns)),
      ].join("/");
      const status = await ask(
        watched.broker,
        random.pick(["GET", "PUT", "POST", "DELETE", "HEAD"]),
        `/${path}`,
        random.pick(bodies),
      );
      expect([path, status >= 200 && status !== 500]).toEqual([path, true]);
      if (random.once(20)) await bystander.exchange(2);
    }
    await expectHealthy(watched);
    bystander.end();
  });
});

describe("the TLS ports", () => {
  it("close non-TLS connections and keep serving", { timeout: TIMEOUT_MS }, async () => {
    const tls = { cert: pem("localhost.pem"), key: pem("localhost.key") };
    const watched = await startWatched({ tls });
    const { serviceUrlTls = "", webServiceUrlTls = "" } = watched.broker;
    const random = new Random(FUZZ_SEED);
    for (const port of [portOf(serviceUrlTls), portOf(webServiceUrlTls)]) {
      for (const bytes of [
        Buffer.from("GET / HTTP/1.1\r\n\r\n"),
        Buffer.from("160301ffff01", "hex"),
        Buffer.from("1603010005010000010300000000", "hex"),
        random.bytes(3000),
      ]) {
        const socket = open(port);
        const closed = new Promise((resolve) => socket.once("close", resolve));
        socket.resume().end(bytes);
        await closed;
      }
    }
    await expectHealthy(watched);
  });
});
