import { expect, it } from "vitest";
import { accessSettings, type BrokerSecurity, listenerSettings } from "../../src/broker-config/broker-settings.ts";

const open: BrokerSecurity = {
  tls: undefined,
  requireClientCertificate: false,
  authenticateByCertificate: false,
  tokenSecret: undefined,
  authorization: false,
};
const ports = { binary: 1, http: 2, binaryTls: 3, httpTls: 4 };
const tls = { caFile: "ca", server: { certFile: "cert", keyFile: "key" }, clients: {} };

it("disables TLS and authentication by default", () => {
  expect(accessSettings(ports, open)).toEqual({ brokerServicePort: 1, webServicePort: 2 });
});

it("advertises additional listeners alongside the internal one", () => {
  expect(listenerSettings(ports)).toEqual({});
  expect(listenerSettings(ports, { outside: "pulsar://pulsar.example:6650" })).toEqual({
    internalListenerName: "own",
    advertisedListeners: "own:pulsar://127.0.0.1:1,own:pulsar+ssl://127.0.0.1:3,outside:pulsar://pulsar.example:6650",
  });
});

it("opens TLS ports with the instance's certificates", () => {
  expect(accessSettings(ports, { ...open, tls, requireClientCertificate: true })).toMatchObject({
    brokerServicePortTls: 3,
    webServicePortTls: 4,
    tlsCertificateFilePath: "cert",
    tlsKeyFilePath: "key",
    tlsTrustCertsFilePath: "ca",
    tlsRequireTrustedClientCertOnConnect: true,
  });
});

it("enables token authentication and issues the broker a token", () => {
  const settings = accessSettings(ports, {
    ...open,
    tokenSecret: Buffer.from("secret"),
    authenticateByCertificate: true,
  });
  expect(settings).toMatchObject({
    authenticationEnabled: true,
    tokenSecretKey: "data:;base64,c2VjcmV0",
    authorizationEnabled: false,
    superUserRoles: "admin",
  });
  expect(String(settings["authenticationProviders"]).split(",")).toHaveLength(2);
  expect(settings["brokerClientAuthenticationParameters"]).toMatch(/^token:ey/u);
});

it("enables basic authentication for the given users", () => {
  const settings = accessSettings(ports, { ...open, tokenSecret: Buffer.from("secret"), users: { otto: "x" } });
  expect(settings["authenticationProviders"]).toMatch(/Token,.+Basic$/u);
  const file = Buffer.from(String(settings["basicAuthConf"]).slice("data:;base64,".length), "base64").toString();
  expect(file).toMatch(/^otto:\$apr1\$/u);
});
