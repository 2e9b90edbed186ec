import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import type { TLSSocket } from "node:tls";
import { maxDecodedBytes, systemClock } from "@pulsewire/protocol/internal";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { HttpLookup } from "../../src/lookup/http-lookup.ts";
import { HttpRequester } from "../../src/lookup/http-requester.ts";
import { ServiceHosts } from "../../src/lookup/service-hosts.ts";
import { noAuthentication } from "../../src/security/auth/authentication.ts";
import { TokenAuthentication } from "../../src/security/auth/token-authentication.ts";
import { TlsContext } from "../../src/security/tls/tls-context.ts";
import type { TlsOptions } from "../../src/security/tls/tls-options.ts";
import { Limiter } from "../../src/util/limiter.ts";
import { pem } from "../security/tls/tls-peer.ts";
import { testOptions } from "../test-kit.ts";

const TOPIC = "persistent://public/default/a b?c";
const OWNER = { brokerUrl: "pulsar://b1:6650", brokerUrlSsl: "pulsar+ssl://b1:6651", httpUrl: "http://b1:8080" };

let server: Server;
let requests: IncomingMessage[];
let answer: (request: IncomingMessage, response: ServerResponse) => void;
const requesters: HttpRequester[] = [];

beforeEach(async () => {
  requests = [];
  answer = (_request, response) => void response.end(JSON.stringify(OWNER));
  server = createServer((request, response) => {
    requests.push(request);
    answer(request, response);
  });
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
});

afterEach(async () => {
  for (const requester of requesters.splice(0)) requester.close();
  server.closeAllConnections();
  await new Promise((resolve) => void server.close(resolve));
});

function port(): number {
  return (server.address() as AddressInfo).port;
}

it("reuses an idle connection, but not after the process was frozen", async () => {
  let nowMs = 0;
  const clock = { now: () => nowMs };
  const requester = new HttpRequester({ authentication: noAuthentication, tls: new TlsContext({}), clock });
  requesters.push(requester);
  const connections: number[] = [];
  for (const idleMs of [0, 4000, 600_000, 0]) {
    nowMs += idleMs;
    await requester.get(new URL(`http://127.0.0.1:${port()}`), new AbortController().signal);
    connections.push(new Set(requests.map(({ socket }) => socket)).size);
  }
  expect(connections).toEqual([1, 1, 2, 2]);
});

interface Given {
  readonly ports?: readonly number[];
  readonly token?: string;
  readonly listenerName?: string;
  readonly lookupTimeoutMs?: number;
  readonly maxLookupRedirects?: number;
  /** Switches to HTTPS with the host `localhost`. */
  readonly tls?: TlsOptions;
}

function lookupWith(given: Given = {}): HttpLookup {
  const authentication = given.token === undefined ? noAuthentication : new TokenAuthentication(given.token);
  const requester = new HttpRequester({ authentication, tls: new TlsContext(given.tls ?? {}) });
  requesters.push(requester);
  const hosts = (given.ports ?? [port()]).map((number) => ({
    host: given.tls === undefined ? "127.0.0.1" : "localhost",
    port: number,
  }));
  return new HttpLookup(
    {
      ...testOptions(systemClock, () => Promise.reject(new Error("unexpected dial"))),
      hosts: new ServiceHosts(hosts, () => 0),
      inFlight: new Limiter(5000),
      usesTls: given.tls !== undefined,
      listenerName: given.listenerName,
      maxLookupRedirects: given.maxLookupRedirects ?? 20,
      lookupTimeoutMs: given.lookupTimeoutMs ?? 5000,
    },
    requester,
  );
}

function fail(status: number, reason: string): void {
  answer = (_request, response) => {
    response.statusCode = status;
    response.end(JSON.stringify({ reason }));
  };
}

function redirect(location: string): void {
  answer = (_request, response) => void response.writeHead(307, { location }).end();
}

describe("many lookups", () => {
  it("share 64 connections", async () => {
    const lookup = lookupWith();
    await Promise.all(Array.from({ length: 200 }, () => lookup.lookup(TOPIC)));
    expect(new Set(requests.map(({ socket }) => socket)).size).toBe(64);
  });

  it("fail with a retryable error when the connections close, and those in the queue are not sent", async () => {
    const lookup = lookupWith();
    answer = () => {
      if (requests.length === 64) requesters[0]?.close();
    };
    const errors = await Promise.all(
      Array.from({ length: 100 }, () => lookup.lookup(TOPIC).catch((error: unknown) => error)),
    );
    for (const error of errors) expect(error).toMatchObject({ code: "CONNECT", retryable: true });
    expect(requests).toHaveLength(64);
  });
});

describe("a lookup", () => {
  it("URL-encodes the topic and returns the broker's address", async () => {
    const address = await lookupWith({ listenerName: "inside" }).lookup(TOPIC);
    expect(address.logical).toMatchObject({ host: "b1", port: 6650 });
    expect(address.physical).toBe(address.logical);
    expect(requests[0]?.url).toBe("/lookup/v2/topic/persistent/public/default/a%20b%3Fc?listenerName=inside");
  });

  it("sends the credentials as a header", async () => {
    await lookupWith({ token: "secret" }).lookup(TOPIC);
    expect(requests[0]?.headers.authorization).toBe("Bearer secret");
  });

  it("follows a redirect", async () => {
    answer = (request, response) => {
      if (request.url?.includes("authoritative=true")) response.end(JSON.stringify(OWNER));
      else response.writeHead(307, { location: `http://127.0.0.1:${port()}${request.url}?authoritative=true` }).end();
    };
    expect((await lookupWith().lookup(TOPIC)).logical.host).toBe("b1");
  });

  it("gives up after too many redirects", async () => {
    redirect("/elsewhere");
    const error = await lookupWith()
      .lookup(TOPIC)
      .catch((reason: unknown) => reason);
    expect(error).toMatchObject({ code: "LOOKUP", topic: TOPIC, message: expect.stringContaining("20 redirects") });
    expect(requests).toHaveLength(21);
  });

  it("rejects a redirect to an invalid or non-HTTP URL", async () => {
    redirect("http://[");
    await expect(lookupWith().lookup(TOPIC)).rejects.toMatchObject({ code: "LOOKUP" });
    redirect(`ftp://127.0.0.1:${port()}/`);
    await expect(lookupWith().lookup(TOPIC)).rejects.toMatchObject({ code: "LOOKUP" });
  });

  it("reuses its connection", async () => {
    const lookup = lookupWith();
    for (let round = 0; round < 5; round++) await lookup.lookup(TOPIC);
    expect(new Set(requests.map(({ socket }) => socket.remotePort)).size).toBe(1);
  });

  it("tries the next host when one is unreachable", async () => {
    const away = createServer();
    await new Promise<void>((resolve) => void away.listen(0, "127.0.0.1", resolve));
    const gone = (away.address() as AddressInfo).port;
    await new Promise((resolve) => void away.close(resolve));
    expect((await lookupWith({ ports: [gone, port()] }).lookup(TOPIC)).logical.host).toBe("b1");
    await expect(lookupWith({ ports: [gone] }).lookup(TOPIC)).rejects.toMatchObject({ code: "CONNECT" });
  });

  it("distinguishes authorisation from authentication failures in HTTP 401", async () => {
    fail(401, "Unauthorized to validateTopicOperation for operation [LOOKUP] on topic [a]");
    await expect(lookupWith().lookup(TOPIC)).rejects.toMatchObject({ code: "AUTHORIZATION" });
    fail(401, "Authentication required");
    await expect(lookupWith().lookup(TOPIC)).rejects.toMatchObject({ code: "AUTHENTICATION" });
  });

  it("times out without a response and stops on abort", async () => {
    answer = () => {};
    await expect(lookupWith({ lookupTimeoutMs: 50 }).lookup(TOPIC)).rejects.toMatchObject({ code: "TIMEOUT" });
    const abort = new AbortController();
    const lookup = lookupWith().lookup(TOPIC, { signal: abort.signal });
    abort.abort(new Error("enough"));
    await expect(lookup).rejects.toThrow("enough");
  });

  it.each([
    [401, "AUTHENTICATION"],
    [403, "AUTHORIZATION"],
    [404, "TOPIC_NOT_FOUND"],
    [503, "SERVICE_NOT_READY"],
    [500, "LOOKUP"],
  ])("rejects HTTP %i with %s and the broker's reason", async (status, code) => {
    fail(status, "because");
    const error = lookupWith().lookup(TOPIC);
    await expect(error).rejects.toMatchObject({
      code,
      message: `HTTP ${status}: because (topic "${TOPIC}")`,
      topic: TOPIC,
    });
  });

  it.each(["no json", "[]", "null", "{}", `{"brokerUrl":5}`, `{"brokerUrl":"nowhere"}`])(
    "rejects the response %s",
    async (body) => {
      answer = (_request, response) => void response.end(body);
      await expect(lookupWith().lookup(TOPIC)).rejects.toMatchObject({ code: "LOOKUP" });
    },
  );
});

describe("partitions", () => {
  it("sends the auto-creation flag", async () => {
    answer = (_request, response) => void response.end(`{"partitions":3}`);
    const lookup = lookupWith();
    expect(await lookup.partitions("persistent://public/default/t")).toBe(3);
    expect(await lookup.partitions("persistent://public/default/t", { autoCreate: false })).toBe(3);
    expect(requests.map(({ url }) => url)).toEqual([
      "/admin/v2/persistent/public/default/t/partitions?checkAllowAutoCreation=true",
      "/admin/v2/persistent/public/default/t/partitions?checkAllowAutoCreation=false",
    ]);
  });

  it.each(["{}", `{"partitions":-1}`, `{"partitions":"3"}`])("rejects the response %s", async (body) => {
    answer = (_request, response) => void response.end(body);
    await expect(lookupWith().partitions(TOPIC)).rejects.toMatchObject({ code: "LOOKUP" });
  });
});

describe("topicsOfNamespace", () => {
  it("lists topics by mode", async () => {
    const topics = ["persistent://public/default/a", "persistent://public/default/b-partition-0"];
    answer = (_request, response) => void response.end(JSON.stringify(topics));
    expect(await lookupWith().topicsOfNamespace("public/default", { mode: "PERSISTENT" })).toEqual(topics);
    expect(requests[0]?.url).toBe("/admin/v2/namespaces/public/default/topics?mode=PERSISTENT");
  });

  it("returns an empty list for a missing namespace", async () => {
    fail(404, "Namespace not found");
    expect(await lookupWith().topicsOfNamespace("public/none", { mode: "ALL" })).toEqual([]);
  });

  it("rejects a malformed response", async () => {
    answer = (_request, response) => void response.end("[1]");
    const listing = lookupWith().topicsOfNamespace("public/default", { mode: "ALL" });
    await expect(listing).rejects.toMatchObject({ code: "LOOKUP" });
  });
});

describe("over https", () => {
  let tlsServer: Server;

  beforeEach(async () => {
    const options = {
      key: pem("localhost.key"),
      cert: pem("localhost.pem"),
      ca: pem("ca.pem"),
      requestCert: true,
      rejectUnauthorized: false,
    };
    tlsServer = createTlsServer(options, (request, response) => {
      requests.push(request);
      answer(request, response);
    });
    await new Promise<void>((resolve) => void tlsServer.listen(0, "localhost", resolve));
  });

  afterEach(async () => {
    tlsServer.closeAllConnections();
    await new Promise((resolve) => void tlsServer.close(resolve));
  });

  const lookupOverTls = (tls: TlsOptions): HttpLookup =>
    lookupWith({ tls, ports: [(tlsServer.address() as AddressInfo).port], token: "secret" });

  it("uses mutual TLS and returns the broker's TLS address", async () => {
    const tls = { ca: pem("ca.pem"), cert: pem("client.pem"), key: pem("client.key") };
    const { logical } = await lookupOverTls(tls).lookup(TOPIC);
    expect(logical).toMatchObject({ host: "b1", port: 6651 });
    expect(requests.map(({ socket }) => (socket as TLSSocket).authorized)).toEqual([true]);
  });

  it("sends nothing to an untrusted server", async () => {
    await expect(lookupOverTls({}).lookup(TOPIC)).rejects.toMatchObject({ code: "TLS" });
    expect(requests).toEqual([]);
  });

  it("does not follow a redirect to HTTP", async () => {
    answer = (_request, response) => void response.writeHead(307, { location: `http://127.0.0.1:${port()}/` }).end();
    const lookup = lookupOverTls({ ca: pem("ca.pem") }).lookup(TOPIC);
    await expect(lookup).rejects.toMatchObject({ code: "LOOKUP" });
    expect(requests).toHaveLength(1);
  });
});

it.each([500, 502, 504])("tries the next host after HTTP %i", async (status) => {
  answer = (_, response) => void response.writeHead(requests.length === 1 ? status : 200).end(JSON.stringify(OWNER));
  expect(await lookupWith({ ports: [port(), port()] }).lookup(TOPIC)).toMatchObject({ logical: { host: "b1" } });
});

it.each([500, 503])("does not reuse a connection that answered HTTP %i", async (status) => {
  answer = ({ socket }, response) =>
    void response.writeHead(socket === requests[0]?.socket ? status : 200).end(JSON.stringify(OWNER));
  const lookup = lookupWith();
  await expect(lookup.lookup(TOPIC)).rejects.toThrow(`HTTP ${status}`);
  expect(await lookup.lookup(TOPIC)).toMatchObject({ logical: { host: "b1" } });
});

it("accepts a response of 128 MiB, and rejects one byte more", { tags: "long" }, async () => {
  const requestOf = (size: number): Promise<unknown> => {
    // An error page, because JSON of this size may exceed the memory limit.
    answer = (_, response) => void response.writeHead(500).end(Buffer.alloc(size, "x"));
    return lookupWith({ lookupTimeoutMs: 60_000 }).lookup(TOPIC);
  };
  await expect(requestOf(128 * 1024 ** 2)).rejects.toThrow("HTTP 500");
  await expect(requestOf(128 * 1024 ** 2 + 1)).rejects.toThrow("exceeds 134217728 bytes");
});

it("rejects a response whose JSON exceeds the memory limit", { tags: "long" }, async () => {
  answer = (_, response) => void response.end(`[${"{},".repeat(maxDecodedBytes() / 80)}0]`);
  await expect(lookupWith({ lookupTimeoutMs: 60_000 }).lookup(TOPIC)).rejects.toMatchObject({
    code: "LOOKUP",
    message: expect.stringContaining("memory limit"),
  });
});
