import { mkdtemp, rm, writeFile } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { inspect } from "node:util";
import { Deferred, isIssuerOutage } from "@pulsewire/protocol/internal";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { AuthenticationRequest } from "../../../../src/security/auth/authentication.ts";
import {
  OAuth2Authentication,
  type OAuth2AuthenticationOptions,
} from "../../../../src/security/auth/oauth2/oauth2-authentication.ts";
import type { TlsOptions } from "../../../../src/security/tls/tls-options.ts";
import { ManualClock } from "../../../util/manual-clock.ts";
import { CA, pemFile } from "../../tls/tls-peer.ts";
import { FakeIssuer } from "./fake-issuer.ts";

const never = new AbortController().signal;
const secret = "s3cr3t-of-the-client";
let issuer: FakeIssuer;
let clock: ManualClock;
const issuers: FakeIssuer[] = [];

beforeEach(async () => {
  clock = new ManualClock();
  issuer = await listen();
});

afterEach(async () => {
  for (const each of issuers.splice(0)) await each.close();
});

async function listen(scheme?: "https"): Promise<FakeIssuer> {
  const started = await FakeIssuer.listen(scheme);
  issuers.push(started);
  return started;
}

function create(options: OAuth2AuthenticationOptions = {}): OAuth2Authentication {
  const credentials = options.privateKey === undefined ? { clientId: "orders", clientSecret: secret } : {};
  return new OAuth2Authentication(Object.freeze({ issuerUrl: issuer.url, ...credentials, ...options }), { clock });
}

const connecting = (connection: object = {}, signal = never): AuthenticationRequest => ({
  host: "broker",
  challenge: undefined,
  connection,
  signal,
});

const tokenOf = async (authentication: OAuth2Authentication, request = connecting()): Promise<string> =>
  Buffer.from(await authentication.getAuthData(request)).toString();

const answer =
  (status: number, body: string | object) =>
  (response: ServerResponse): void =>
    void response.writeHead(status).end(typeof body === "string" ? body : JSON.stringify(body));

describe("a token", () => {
  it("is requested from the discovered endpoint with the client credentials", async () => {
    const authentication = create({ audience: "urn:pulsar", scope: "produce consume", type: "client_credentials" });
    expect(authentication.methodName).toBe("token");
    expect(await tokenOf(authentication)).toBe("token-1");
    expect(Object.fromEntries(issuer.forms[0] ?? [])).toEqual({
      grant_type: "client_credentials",
      client_id: "orders",
      client_secret: secret,
      audience: "urn:pulsar",
      scope: "produce consume",
    });
    expect(await authentication.getHttpHeaders(connecting())).toEqual({ Authorization: "Bearer token-1" });
  });

  it("is requested once and shared by all connections", async () => {
    const authentication = create();
    expect(await Promise.all([1, 2, 3].map(() => tokenOf(authentication)))).toEqual(["token-1", "token-1", "token-1"]);
    expect(await tokenOf(authentication)).toBe("token-1");
    expect(issuer.forms).toHaveLength(1);
  });

  it("is refreshed after nine tenths of its lifetime", async () => {
    const authentication = create();
    await tokenOf(authentication);
    await clock.advance(3_239_000);
    expect(await tokenOf(authentication)).toBe("token-1");
    await clock.advance(1000);
    expect(await tokenOf(authentication)).toBe("token-2");
  });

  it.each<[string, (response: ServerResponse) => void]>([
    ["HTTP 401", answer(401, { error: "invalid_client" })],
    ["HTTP 429", answer(429, "")],
    ["HTTP 500", answer(500, "")],
    ["without a JSON body", answer(200, "<html>")],
    ["socket hang up", (response) => void response.destroy()],
    ["another protocol", (response) => void response.writeHead(101, { connection: "upgrade", upgrade: "h2c" }).end()],
  ])("is used until it expires while the issuer fails with: %s", async (message, fail) => {
    const authentication = create();
    await tokenOf(authentication);
    issuer.onToken = fail;
    issuer.onDiscovery = message === "HTTP 401" ? issuer.onDiscovery : fail;
    await clock.advance(3_500_000);
    for (let call = 0; call < 20; call++) expect(await tokenOf(authentication)).toBe("token-1");
    expect(issuer.paths.length).toBeLessThanOrEqual(5);
    await clock.advance(100_000);
    await expect(tokenOf(authentication)).rejects.toThrow(message);
  });

  it.each([
    ["120", 120_000],
    ["86400", 300_000],
  ])("is not requested during Retry-After: %s", async (value, waitMs) => {
    const { onToken } = issuer;
    issuer.onToken = (response) => void response.writeHead(429, { "retry-after": value }).end();
    const authentication = create();
    await expect(tokenOf(authentication)).rejects.toThrow("HTTP 429");
    issuer.onToken = onToken;
    await clock.advance(waitMs - 1);
    await expect(tokenOf(authentication)).rejects.toThrow("HTTP 429");
    await clock.advance(1);
    expect(await tokenOf(authentication)).toBe("token-2");
  });

  it("comes from the known endpoint while discovery fails", async () => {
    const { onToken } = issuer;
    const authentication = create();
    await tokenOf(authentication);
    await clock.advance(3_600_000);
    issuer.onToken = answer(500, "");
    issuer.onDiscovery = answer(503, "");
    for (const status of [500, 503]) await expect(tokenOf(authentication)).rejects.toThrow(`HTTP ${status}`);
    issuer.onToken = onToken;
    await clock.advance(1000);
    expect(await tokenOf(authentication)).toBe("token-3");
  });

  it("is renewed over a connection that does not keep the process alive", async () => {
    const unref = vi.spyOn(Socket.prototype, "unref");
    onTestFinished(() => unref.mockRestore());
    await tokenOf(create());
    expect(unref).toHaveBeenCalled();
  });

  it("is refreshed once for all challenged connections, even before it expires", async () => {
    const authentication = create();
    const connections = [connecting(), connecting(), connecting()];
    for (const request of connections) await tokenOf(authentication, request);
    const fresh = await Promise.all(connections.slice(1).map((request) => tokenOf(authentication, request)));
    expect([...fresh, await tokenOf(authentication, connections[0])]).toEqual(["token-2", "token-2", "token-2"]);
    expect(issuer.forms).toHaveLength(2);
  });

  it("is replaced after a broker rejects it", async () => {
    const authentication = create();
    const request = connecting();
    await tokenOf(authentication, request);
    authentication.onRefused(request);
    expect(await tokenOf(authentication)).toBe("token-2");
    authentication.onRefused(request);
    expect(await tokenOf(authentication)).toBe("token-2");
  });

  it.each([
    ["no expiry is reused indefinitely", { access_token: "opaque" }, 10 ** 9, 1],
    ["only a JWT exp claim is refreshed on time", { access_token: webToken(60) }, 54_000, 2],
    ["a string expires_in is refreshed on time", { access_token: "opaque", expires_in: "60" }, 54_000, 2],
    ["an expires_in of 0 is reused indefinitely", { access_token: "x", expires_in: 0 }, 10 ** 9, 1],
    ["a tiny expires_in is reused briefly", { access_token: "x", expires_in: 0.001 }, 500, 1],
    [
      "an expires_in in milliseconds is refreshed on time",
      { access_token: webToken(60), expires_in: 60_000 },
      54_000,
      2,
    ],
    ["an exp claim in the past is left to the broker", { access_token: webToken(-60) }, 10 ** 9, 1],
    ["an invalid expires_in is reused indefinitely", { access_token: "x", expires_in: "soon" }, 10 ** 9, 1],
  ] as const)("with %s", async (_what, body, laterMs, requests) => {
    issuer.onToken = answer(200, body);
    const authentication = create();
    await tokenOf(authentication);
    await clock.advance(laterMs);
    await tokenOf(authentication);
    expect(issuer.forms).toHaveLength(requests);
  });
});

describe("a Java-format key file", () => {
  const content = (): string =>
    JSON.stringify({ type: "client_credentials", client_id: "java", client_secret: secret, issuer_url: issuer.url });

  it("can be a data: URL and supply the issuer URL", async () => {
    const privateKey = `data:application/json;base64,${Buffer.from(content()).toString("base64")}`;
    const authentication = new OAuth2Authentication({ privateKey });
    expect(await tokenOf(authentication)).toBe("token-1");
    expect(issuer.forms[0]?.get("client_id")).toBe("java");
  });

  it("is reloaded for each token", async () => {
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-oauth2-"));
    try {
      const path = join(folder, "key.json");
      await writeFile(path, content());
      for (const privateKey of [path, pathToFileURL(path), pathToFileURL(path).href])
        await tokenOf(create({ privateKey }));
      const authentication = create({ privateKey: path });
      const request = connecting();
      await tokenOf(authentication, request);
      await writeFile(path, content().replace(secret, "rotated"));
      await tokenOf(authentication, request);
      expect(issuer.forms.map((form) => form.get("client_secret"))).toEqual([
        secret,
        secret,
        secret,
        secret,
        "rotated",
      ]);
      await rm(path);
      await clock.advance(3_500_000);
      expect(await tokenOf(authentication)).toBe("token-5");
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  it.each([
    ["/no/such/key.json", "/no/such/key.json cannot be read: ENOENT"],
    [`data:application/json,{"client_secret":"${secret}`, "incomplete JSON at line 1, column 39"],
    [`data:application/json,{"client_secret":"${secret}"}`, "the key file must have client_id and client_secret"],
    [`{"client_secret":"${secret}"}`, "the key file must have client_id and client_secret"],
  ])("is not leaked in errors: %s", async (privateKey, message) => {
    const error = await tokenOf(create({ privateKey })).catch((reason: unknown) => reason);
    expect(error).toMatchObject({ message: expect.stringMatching(`^privateKey.*: ${message}`) });
    expect(inspect(error)).not.toContain(secret);
  });
});

describe("an issuer with a private CA", () => {
  it.each<[string, TlsOptions["ca"]]>([
    ["text", CA],
    ["bytes", Buffer.from(CA)],
    ["a path", fileURLToPath(pemFile("ca.pem"))],
  ])("is trusted when the CA is passed as %s", async (_form, ca) => {
    issuer = await listen("https");
    expect(await tokenOf(create({ tls: Object.freeze({ ca }) }))).toBe("token-1");
    await expect(tokenOf(create())).rejects.toThrow(/certificate/);
  });
});

describe("issuer requests", () => {
  it("follow discovery redirects", async () => {
    issuer.onDiscovery = (response) => {
      if (issuer.paths.length > 1) response.end(JSON.stringify({ token_endpoint: "/oauth/token" }));
      else response.writeHead(302, { location: "/new/.well-known/openid-configuration" }).end();
    };
    expect(await tokenOf(create())).toBe("token-1");
  });

  it("do not downgrade from HTTPS to HTTP", async () => {
    issuer = await listen("https");
    issuer.onDiscovery = answer(200, { token_endpoint: `${(await listen()).url}/token` });
    await expect(tokenOf(create({ tls: { ca: CA } }))).rejects.toThrow(
      /points to the insecure origin http:\/\/localhost/,
    );
  });

  it.each([
    [500, true],
    [503, true],
    [408, true],
    [429, true],
    [400, false],
    [499, false],
  ])("say whether HTTP %d is an outage of the issuer: %s", async (status, isOutage) => {
    issuer.onToken = answer(status, "");
    const error = await tokenOf(create()).catch((reason: unknown) => reason);
    expect((error as Error).message).toContain(`HTTP ${status}`);
    expect(isIssuerOutage(error)).toBe(isOutage);
  });

  it.each<[string, (response: ServerResponse) => void, string]>([
    [
      "rejects the client",
      answer(401, { error: "invalid_client", error_description: `not ${secret}` }),
      "HTTP 401 invalid_client: not ***",
    ],
    ["fails", answer(500, "<h1>Oops</h1>"), "HTTP 500 without a JSON body"],
    ["returns HTML", answer(200, `<html>${secret}</html>`), "HTTP 200 without a JSON body"],
    ["omits the token", answer(200, { token: "x" }), "the token response has no access_token"],
    ["returns a malformed token", answer(200, { access_token: "two words" }), "the token response has no access_token"],
    ["hangs up", (response) => void response.destroy(), "socket hang up"],
    ["does not speak HTTP", (response) => void response.socket?.end(`{"access_token":"${secret}"}`), "Parse Error"],
  ])("fail without leaking secrets when the issuer %s", async (_what, onToken, message) => {
    issuer.onToken = onToken;
    const error = await tokenOf(create()).catch((reason: unknown) => reason);
    expect((error as Error).message).toContain(message);
    expect(inspect(error, { depth: Number.POSITIVE_INFINITY })).not.toContain(secret);
    issuer.onToken = answer(200, { access_token: "recovered" });
    expect(await tokenOf(create())).toBe("recovered");
  });

  it("time out without a response", async () => {
    const asked = new Deferred<void>();
    issuer.onToken = () => asked.resolve();
    const token = tokenOf(create({ readTimeoutMs: 5000 }));
    token.catch(() => {});
    await asked.promise;
    await clock.advance(5000);
    await expect(token).rejects.toThrow(`timed out after 5000 ms waiting for a response from ${issuer.url}`);
  });

  it("are cancelled when the last caller aborts", async () => {
    const asked = new Deferred<void>();
    const closed = new Deferred<void>();
    issuer.onToken = (response) => {
      response.on("close", () => closed.resolve());
      asked.resolve();
    };
    const authentication = create();
    const [one, two] = [new AbortController(), new AbortController()];
    const tokens = [one, two].map(({ signal }) => tokenOf(authentication, connecting({}, signal)));
    for (const token of tokens) token.catch(() => {});
    await asked.promise;
    one.abort(new Error("no time"));
    await expect(tokens[0]).rejects.toThrow("no time");
    expect(closed.isSettled).toBe(false);
    two.abort(new Error("no time"));
    await closed.promise;
    issuer.onToken = answer(200, { access_token: "at-last" });
    expect(await tokenOf(authentication)).toBe("at-last");
  });
});

it("lists every invalid option without leaking secrets", () => {
  const given = { issuerUrl: "ftp://x", clientSecret: "", clientSecrets: secret, type: "password", readTimeoutMs: 0 };
  try {
    new OAuth2Authentication(given as unknown as OAuth2AuthenticationOptions);
    expect.unreachable();
  } catch (error) {
    const { problems, message } = error as { problems: { option: string }[]; message: string };
    expect(problems.map(({ option }) => option)).toEqual([
      "type",
      "issuerUrl",
      "clientSecret",
      "clientId",
      "readTimeoutMs",
      "clientSecrets",
    ]);
    expect(message).not.toContain(secret);
  }
  expect(() => new OAuth2Authentication({ clientId: "x", clientSecret: "y" })).toThrow(/issuerUrl must be set/);
  const insecure = { tls: { allowInsecureConnection: true } } as OAuth2AuthenticationOptions;
  expect(() => create(insecure)).toThrow(/tls must be configured to verify the issuer/);
});

/** Builds a JWT that expires after `lifeSeconds` on the manual clock. */
function webToken(lifeSeconds: number): string {
  const claims = { sub: "orders", iat: 1_700_000_001, exp: 1_700_000_001 + lifeSeconds };
  return `e30.${Buffer.from(JSON.stringify(claims)).toString("base64url")}.x`;
}

it("accepts a response of 1 MiB, and rejects one byte more", async () => {
  const body = '{"access_token":"large"}'.padEnd(1024 ** 2);
  issuer.onToken = answer(200, body);
  expect(await tokenOf(create())).toBe("large");
  issuer.onToken = answer(200, `${body} `);
  await expect(tokenOf(create())).rejects.toThrow("exceeds 1048576 bytes");
});
