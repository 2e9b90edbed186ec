import { inspect } from "node:util";
import { BasicAuthentication } from "@pulsewire/client";
import { expect, it } from "vitest";
import { type ClientConfig, toClientOptions } from "../src/client-config.ts";
import {
  AuthenticationAthenz,
  AuthenticationBasic,
  AuthenticationOauth2,
  AuthenticationTls,
  AuthenticationToken,
  Client,
} from "../src/index.ts";

const serviceUrl = "pulsar://localhost:6650";

it("uses the official client's defaults", () => {
  expect(toClientOptions({ serviceUrl })).toMatchObject({
    serviceUrl,
    concurrentLookupRequests: 5000,
    maxLookupRequests: 50_000,
    statsIntervalMs: 600_000,
    memoryLimitBytes: 0,
  });
});

it("maps every option and ignores invalid values", () => {
  const config = Object.freeze({
    serviceUrl: "pulsar+ssl://localhost",
    authentication: new BasicAuthentication({ userId: "a", password: "b" }),
    operationTimeoutSeconds: 7,
    ioThreads: 3,
    messageListenerThreads: 3,
    concurrentLookupRequest: 9,
    tlsTrustCertsFilePath: "ca",
    tlsCertificateFilePath: "cert",
    tlsPrivateKeyFilePath: "key",
    tlsValidateHostname: true,
    statsIntervalInSeconds: 0,
    listenerName: "external",
    connectionTimeoutMs: 8,
    useTls: true,
  });
  expect(toClientOptions(config)).toMatchObject({
    authentication: config.authentication,
    tls: { ca: "ca", cert: "cert", key: "key", hostnameVerification: true },
    operationTimeoutMs: 7000,
    connectionTimeoutMs: 8,
    concurrentLookupRequests: 9,
    maxLookupRequests: 9,
    statsIntervalMs: 0,
    listenerName: "external",
  });
  const odd = { serviceUrl, operationTimeoutSeconds: -1, connectionTimeoutMs: "8", listenerName: "" };
  const options = toClientOptions(odd as unknown as ClientConfig);
  expect([options.operationTimeoutMs, options.connectionTimeoutMs, options.listenerName]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

it.each([
  [undefined, true],
  ["false", true],
  [false, false],
])("with tlsValidateHostname %j, verifies the hostname of brokers and HTTPS lookups: %j", (given, expected) => {
  for (const serviceUrl of ["pulsar+ssl://localhost", "https://localhost"]) {
    const config = { serviceUrl, tlsTrustCertsFilePath: "ca", tlsValidateHostname: given as never };
    expect(toClientOptions(config).tls).toMatchObject({ hostnameVerification: expected });
  }
});

it("ignores TLS options for a plaintext URL", async () => {
  const authentication = new AuthenticationTls({ certificatePath: "cert", privateKeyPath: "key" });
  const options = toClientOptions({ serviceUrl, authentication, tlsTrustCertsFilePath: "ca" });
  expect([options.authentication, options.tls]).toEqual([undefined, undefined]);
  expect(await new Client({ serviceUrl, authentication, tlsTrustCertsFilePath: "ca" }).close()).toBeNull();
});

it.each([
  [{}, "Service URL is required and must be specified as a string unless serviceUrlProvider is configured"],
  [{ serviceUrl: "" }, "Service URL is required and must be specified as a string"],
  [{ serviceUrl: -1 }, "Service URL is required and must be specified as a string"],
  [{ serviceUrl: "invalid://localhost:6655" }, "Invalid scheme: invalid"],
  [{ serviceUrl: "localhost:6650" }, "The scheme part is missing: localhost:6650"],
  [{ serviceUrl, serviceUrlProvider: {} }, "Only one of serviceUrl or serviceUrlProvider can be configured"],
  [{ serviceUrl, authentication: { binding: {} } }, "Authentication must be a Pulsar authentication object"],
  [{ serviceUrlProvider: "pulsar://a" }, "serviceUrlProvider must be an object"],
  [{ serviceUrlProvider: {} }, "serviceUrlProvider.primary is required"],
  [{ serviceUrlProvider: { primary: "" } }, "serviceUrlProvider.primary service URL must be a non-empty string"],
  [{ serviceUrlProvider: { primary: 1 } }, "serviceUrlProvider.primary must be a service URL string or service info"],
  [{ serviceUrlProvider: { primary: {} } }, "serviceUrlProvider.primary.serviceUrl is required and must be a non-em"],
  [{ serviceUrlProvider: { primary: serviceUrl } }, "serviceUrlProvider.secondary is required and must be an array"],
  [{ serviceUrlProvider: { primary: serviceUrl, secondary: [] } }, "secondary must contain at least one service"],
  [
    { serviceUrlProvider: { primary: serviceUrl, secondary: [1] } },
    "serviceUrlProvider.secondary[0] must be a service",
  ],
  [
    { serviceUrlProvider: { primary: { serviceUrl, authentication: "token" }, secondary: [serviceUrl] } },
    "serviceUrlProvider.primary.authentication must be a Pulsar authentication object",
  ],
  [
    { serviceUrlProvider: { primary: { serviceUrl, tlsTrustCertsFilePath: 1 }, secondary: [serviceUrl] } },
    "serviceUrlProvider.primary.tlsTrustCertsFilePath must be a string",
  ],
  [
    { serviceUrlProvider: { primary: serviceUrl, secondary: [serviceUrl], failoverThreshold: 0 } },
    "serviceUrlProvider.failoverThreshold must be a positive number",
  ],
])("throws the official client's error for %j", (config, message) => {
  expect(() => new Client(config as unknown as ClientConfig)).toThrow(message);
});

it("rejects incomplete credentials with the official client's errors", () => {
  const missing = "Missing required parameter";
  expect(() => new AuthenticationToken({} as never)).toThrow(missing);
  expect(() => new AuthenticationTls({ certificatePath: "cert" } as never)).toThrow(missing);
  expect(() => new AuthenticationBasic({ username: "otto" } as never)).toThrow(missing);
  expect(() => new AuthenticationToken("token" as never)).toThrow("Authentication parameter must be a object");
  expect(() => new AuthenticationOauth2({ type: "client_credentials" } as never)).toThrow("issuerUrl");
  for (const given of [undefined, '{"client_secret":"hush", }']) {
    const reason = /^[^{]*must be a JSON string for oauth2$/u;
    expect(() => new AuthenticationOauth2(given as never)).toThrow(reason);
  }
  expect(() => new AuthenticationAthenz("{}")).toThrow("Athenz is not supported");
});

it("applies the client's trusted certificates to the OAuth 2.0 issuer", () => {
  const authentication = new AuthenticationOauth2({
    type: "client_credentials",
    issuer_url: "https://issuer.example",
    client_id: "a",
    client_secret: "b",
  });
  expect(toClientOptions({ serviceUrl, authentication }).authentication).toBe(authentication);
  const trusted = toClientOptions({ serviceUrl, authentication, tlsTrustCertsFilePath: "ca.pem" }).authentication;
  expect([trusted === authentication, trusted?.methodName]).toEqual([false, "token"]);
  expect(toClientOptions({ serviceUrl, authentication, tlsTrustCertsFilePath: "ca.pem" }).authentication).toBe(trusted);
});

const oauth2 = { type: "client_credentials", issuer_url: "https://issuer.example" };

it.each([
  new AuthenticationToken({ token: "hush" }),
  new AuthenticationBasic({ username: "a", password: "hush" }),
  new AuthenticationOauth2({ ...oauth2, client_id: "a", client_secret: "hush" }),
  new AuthenticationOauth2({
    ...oauth2,
    private_key: 'data:application/json,{"client_id":"a","client_secret":"hush"}',
  }),
])("prints an authentication without its secret: %#", (authentication) => {
  expect(inspect(authentication, { depth: null, showHidden: true, getters: true })).not.toContain("hush");
});
