import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { NamedContexts } from "../src/named-contexts.ts";
import { contextOf, credentialsWarning, ignoredContextNote, resolveSettings } from "../src/settings.ts";

const home = mkdtempSync(join(tmpdir(), "pulsewire-settings-"));
mkdirSync(join(home, "conf"));
afterAll(() => rmSync(home, { recursive: true }));

function conf(content: string | Buffer): string {
  writeFileSync(join(home, "conf", "client.conf"), content);
  return join(home, "conf", "client.conf");
}

const PROPERTIES = [
  "\ufeffbrokerServiceUrl : pulsar+ssl\\://a:6651,\\",
  "    b:6651  ",
  "! comment",
  "#authPlugin=token",
  "webServiceUrl https://a:8443/",
  "authParams=",
  String.raw`tlsTrustCertsFilePath=C:\\certs\\\u00e9.pem`,
  "tlsEnableHostnameVerification=FALSE",
].join("\r\n");

it.each(["utf8", "utf16le"] as const)("reads client.conf as Java properties in %s", (encoding) => {
  expect(resolveSettings({ config: conf(Buffer.from(PROPERTIES, encoding)) }, {})).toMatchObject({
    serviceUrl: "pulsar+ssl://a:6651,b:6651",
    adminUrl: "https://a:8443/",
    authentication: undefined,
    tls: { ca: "C:\\certs\\é.pem", hostnameVerification: false },
  });
});

it("prefers flags to the environment, and the environment to client.conf", () => {
  const file = conf("brokerServiceUrl=pulsar://file\nauthPlugin=basic\nauthParams=userId:a,password:b");
  const env = { PULSAR_CLIENT_CONF: file, PULSAR_SERVICE_URL: "pulsar://env", PULSAR_TOKEN: "t" };
  expect(resolveSettings({ serviceUrl: "pulsar://flag" }, env).serviceUrl).toBe("pulsar://flag");
  expect(resolveSettings({}, env)).toMatchObject({
    serviceUrl: "pulsar://env",
    authentication: { methodName: "token" },
  });
  expect(resolveSettings({}, { PULSAR_HOME: home, PULSAR_SERVICE_URL: "" })).toMatchObject({
    serviceUrl: "pulsar://file",
    authentication: { methodName: "basic" },
  });
});

it.each([
  [{}, "pulsar://localhost:6650", "http://localhost:8080"],
  [{ serviceUrl: "pulsar+ssl://a,b" }, "pulsar+ssl://a,b", "https://a:8443,b:8443"],
  [{ serviceUrl: "pulsar://a:7000" }, "pulsar://a:7000", undefined],
  [{ adminUrl: "http://a:81" }, "http://a:81", "http://a:81"],
])("derives the missing URL from %o", (flags, serviceUrl, adminUrl) => {
  expect(resolveSettings(flags, {})).toMatchObject({ serviceUrl, adminUrl });
});

it.each([
  ['{"serviceUrl":"pulsar://a"}', "has no client.conf setting"],
  ["tlsAllowInsecureConnection=yes", "must be true or false"],
  ["brokerServiceUrl=pulsar://a\nuseKeyStoreTls=true", "key stores are not supported"],
])("rejects the configuration %s", (content, message) => {
  expect(() => resolveSettings({ config: conf(content) }, {})).toThrow(message);
});

const PRODUCTION = { PULSAR_SERVICE_URL: "pulsar://prod:6650", PULSAR_ADMIN_URL: "https://admin.prod" };

it.each([
  [{ serviceUrl: "pulsar://staging" }, "pulsar://staging", "http://staging:8080"],
  [{ serviceUrl: "pulsar://prod:7000" }, "pulsar://prod:7000", undefined],
  [{ serviceUrl: "http://staging" }, "http://staging", "http://staging"],
  [{ adminUrl: "http://staging" }, "http://staging", "http://staging"],
  [{ serviceUrl: "pulsar://prod" }, "pulsar://prod", "https://admin.prod"],
  [{ adminUrl: "https://admin.prod/" }, "pulsar://prod:6650", "https://admin.prod/"],
])("takes the other URL for %o only from a source that names the same cluster", (given, serviceUrl, adminUrl) => {
  const config = conf(
    `brokerServiceUrl=${PRODUCTION.PULSAR_SERVICE_URL}\nwebServiceUrl=${PRODUCTION.PULSAR_ADMIN_URL}`,
  );
  const { serviceUrl: PULSAR_SERVICE_URL, adminUrl: PULSAR_ADMIN_URL } = given as Record<string, string>;
  expect(resolveSettings(given, PRODUCTION)).toMatchObject({ serviceUrl, adminUrl });
  expect(resolveSettings({ ...given, config }, {})).toMatchObject({ serviceUrl, adminUrl });
  expect(resolveSettings({ config }, { PULSAR_SERVICE_URL, PULSAR_ADMIN_URL })).toMatchObject({ serviceUrl, adminUrl });
});

it.each([
  ["pulsar+ssl://prod", "https://prod", true],
  ["pulsar://localhost", "http://localhost:8080", true],
  ["pulsar://localhost", "http://localhost:18080", false],
  ["pulsar://prod:7000", "http://prod:8080", false],
  ["pulsar://staging", "https://admin.prod", false],
])("pairs %s with %s from another source, without a lookup: %s", (serviceUrl, adminUrl, isTrusted) => {
  const byService = resolveSettings({ serviceUrl }, { PULSAR_ADMIN_URL: adminUrl });
  const byAdmin = resolveSettings({ config: conf(`brokerServiceUrl=${serviceUrl}`) }, { PULSAR_ADMIN_URL: adminUrl });
  expect([byService.adminUrl === adminUrl, byAdmin.serviceUrl === serviceUrl]).toEqual([isTrusted, isTrusted]);
  expect([byService.unconfirmed?.url, byAdmin.unconfirmed?.url]).toEqual(
    isTrusted ? [undefined, undefined] : [adminUrl, serviceUrl],
  );
});

it("does not let PULSAR_ADMIN_URL alone redirect messages from the cluster in client.conf", () => {
  const config = conf("brokerServiceUrl=pulsar://staging\nwebServiceUrl=http://staging:8080");
  const { unconfirmed } = resolveSettings({ config }, { PULSAR_ADMIN_URL: "https://admin.prod" });
  expect(unconfirmed).toMatchObject({ name: "serviceUrl", url: "pulsar://staging" });
});

const TOKEN = "authPlugin=token\nauthParams=secret";

it.each([
  [TOKEN, {}, "pulsar://staging", true],
  [TOKEN, {}, "pulsar://prod:7000", true],
  [TOKEN, {}, "pulsar://prod", false],
  [TOKEN, {}, "http://prod:8080", false],
  [TOKEN, { token: "own" }, "pulsar://staging", false],
  [TOKEN, { authPlugin: "token" }, "pulsar://staging", true],
  ["tlsCertificateFilePath=a.pem", {}, "pulsar+ssl://staging", true],
  ["tlsCertificateFilePath=a.pem", {}, "pulsar://staging", false],
])("with %j and %o, warns that the file's credentials go to %s: %s", (lines, flags, serviceUrl, warns) => {
  const config = conf(`brokerServiceUrl=pulsar://prod\n${lines}`);
  const warning = credentialsWarning(resolveSettings({ ...flags, config, serviceUrl }, {}), serviceUrl);
  expect(warning).toEqual(warns ? expect.stringMatching(/^the credentials in .* it names prod:6650$/) : undefined);
});

it("warns when a variable overrides --config, and when its proxy password goes to another proxy", () => {
  const config = conf("brokerServiceUrl=pulsar://staging\nsocks5ProxyAddress=a:1\nsocks5ProxyPassword=secret");
  expect(resolveSettings({ config }, {}).warnings).toEqual([]);
  expect(resolveSettings({ config, socks5Proxy: "b:1" }, PRODUCTION).warnings).toEqual([
    `PULSAR_SERVICE_URL (prod:6650) overrides staging:6650 in ${config}`,
    `the proxy password in ${config} goes to another proxy than it names`,
  ]);
});

const FOLDER = { XDG_CONFIG_HOME: home };
const contexts = new NamedContexts(FOLDER);
contexts.save("staging", {
  brokerServiceUrl: "pulsar://staging",
  authPlugin: "basic",
  authParams: "userId:a,password:b",
});
contexts.save("open", { brokerServiceUrl: "pulsar://open" });
contexts.save("empty", { authPlugin: "token" });
contexts.select("open");

it.each([
  [{}, {}, "open", "pulsar://open", undefined],
  [{}, { PULSAR_TOKEN: "t" }, "open", "pulsar://open", "token"],
  [{}, { PULSEWIRE_CONTEXT: "staging", PULSAR_TOKEN: "t", PULSAR_HOME: home }, "staging", "pulsar://staging", "basic"],
  [{}, PRODUCTION, undefined, "pulsar://prod:6650", undefined],
  [{}, { PULSAR_HOME: home }, undefined, "pulsar://installed", undefined],
  [{ adminUrl: "http://own" }, { PULSEWIRE_CONTEXT: "staging" }, undefined, "http://own", undefined],
  [{ context: "open" }, { ...PRODUCTION, PULSAR_TOKEN: "t" }, "open", "pulsar://open", undefined],
  [{ context: "staging" }, { ...PRODUCTION, PULSEWIRE_CONTEXT: "open" }, "staging", "pulsar://staging", "basic"],
  [{ context: "staging", serviceUrl: "pulsar://own" }, {}, undefined, "pulsar://own", "basic"],
])("with a selected context, %o and %o, uses the context %s", (flags, env, name, serviceUrl, methodName) => {
  conf("brokerServiceUrl=pulsar://installed");
  const settings = resolveSettings(flags, { ...FOLDER, ...env });
  const found = [contextOf(settings, serviceUrl), settings.serviceUrl, settings.authentication?.methodName];
  expect(found).toEqual([name, serviceUrl, methodName]);
});

it.each([
  [{ context: "typo" }, {}, 'context "typo" does not exist; choose one of empty, open, staging'],
  [{ context: "empty" }, {}, "has no URL"],
  [{ context: "" }, {}, "invalid context name"],
  [{ context: "../../conf/client" }, {}, "invalid context name"],
  [{ context: "open", config: "client.conf" }, {}, "either --context or --config"],
  [{}, { ...PRODUCTION, PULSEWIRE_CONTEXT: "open" }, "both PULSEWIRE_CONTEXT and PULSAR_SERVICE_URL"],
])("rejects the context of %o and %o", (flags, env, message) => {
  expect(() => resolveSettings(flags, { ...FOLDER, ...env })).toThrow(message);
});

it("warns that a context ignores the proxy of a variable", () => {
  const env = { ...FOLDER, PULSAR_SOCKS5_PROXY: "bastion:1080" };
  expect(resolveSettings({}, env).warnings).toEqual([expect.stringContaining("ignores PULSAR_SOCKS5_PROXY")]);
  expect(resolveSettings({ socks5Proxy: "other:1080" }, env).warnings).toEqual([]);
});

it("notes when a variable overrides the selected context, but not when a flag does", () => {
  const env = { ...FOLDER, ...PRODUCTION };
  expect(ignoredContextNote({}, env)).toBe('PULSAR_SERVICE_URL overrides the selected context "open"');
  expect(ignoredContextNote({ serviceUrl: "pulsar://own" }, env)).toBeUndefined();
});
