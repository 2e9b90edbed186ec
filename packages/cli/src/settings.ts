import { existsSync } from "node:fs";
import { join } from "node:path";
import type { PulsarAdminOptions } from "@pulsewire/admin";
import {
  type Authentication,
  type ClientOptions,
  createAuthentication,
  type Socks5ProxyOptions,
  type TlsOptions,
} from "@pulsewire/client";
import { formatServiceUrl, parseServiceUrl, type ServiceHost } from "@pulsewire/protocol";
import { formatServiceHost } from "@pulsewire/protocol/internal";
import { booleanOf, readClientConf, type Values, withoutBlanks } from "./client-conf.ts";
import { CommandError, EXIT } from "./errors.ts";
import { NamedContexts } from "./named-contexts.ts";

/** The flags that every command accepts. */
export interface GlobalFlags {
  readonly serviceUrl?: string;
  readonly adminUrl?: string;
  readonly config?: string;
  readonly context?: string;
  readonly token?: string;
  readonly authPlugin?: string;
  readonly authParams?: string;
  readonly tlsTrustCerts?: string;
  readonly listenerName?: string;
  readonly proxyUrl?: string;
  readonly socks5Proxy?: string;
  readonly timeout?: number;
  readonly json?: boolean;
  readonly yes?: boolean;
}

export type UrlName = "serviceUrl" | "adminUrl";

/** A URL from another source than the one that chose the cluster. */
interface UnconfirmedUrl {
  readonly name: UrlName;
  readonly url: string;
  readonly chosenUrl: string;
}

/** The client.conf or named context that settings come from. */
interface SettingsFile {
  /** How messages name it. */
  readonly label: string;
  readonly context?: string;
  readonly conf: Values;
}

export interface Settings {
  readonly file: SettingsFile | undefined;
  /** Whether `authentication` comes from the file. */
  readonly hasFileAuthentication: boolean;
  /** Settings that were overridden in a way that the user may not expect. */
  readonly warnings: readonly string[];
  readonly serviceUrl: string;
  /** Undefined if it is not set and cannot be derived. */
  readonly adminUrl: string | undefined;
  /** Replaces one of the two URLs once it proves to be the same cluster. */
  readonly unconfirmed: UnconfirmedUrl | undefined;
  readonly authentication: Authentication | undefined;
  readonly tls: TlsOptions;
  readonly listenerName: string | undefined;
  /** The SNI proxy. */
  readonly proxyUrl: string | undefined;
  readonly socks5: Socks5ProxyOptions;
  readonly timeoutMs: number;
}

export const SET_ADMIN_URL = "set --admin-url, or both PULSAR_SERVICE_URL and PULSAR_ADMIN_URL";

const LOCAL_HOST = /^(localhost|127\.[\d.]+|0\.0\.0\.0|\[?::1\]?)$/i;

const CLUSTER_VARIABLES = ["PULSAR_SERVICE_URL", "PULSAR_ADMIN_URL", "PULSAR_CLIENT_CONF"];

interface Urls {
  readonly serviceUrl?: string | undefined;
  readonly adminUrl?: string | undefined;
  readonly unconfirmed?: UnconfirmedUrl | undefined;
}

/** Takes each setting from a flag, or else a named context, or else the environment, or else client.conf. */
export function resolveSettings(flags: GlobalFlags, environment: Values): Settings {
  const variables = withoutBlanks(environment);
  const file = fileOf(flags, variables);
  const conf = file?.conf ?? {};
  const env = file?.context === undefined ? variables : credentialsMissingFrom(conf, variables);
  const {
    adminUrl,
    unconfirmed,
    serviceUrl = adminUrl ?? "pulsar://localhost:6650",
  } = urlsOfOneCluster([
    { serviceUrl: flags.serviceUrl, adminUrl: flags.adminUrl },
    urlsOfVariables(env),
    urlsOfConf(conf),
  ]);
  if (
    flags.tlsTrustCerts !== undefined &&
    ![serviceUrl, adminUrl, unconfirmed?.url].some((url) => usesTls(url ?? ""))
  ) {
    throw new CommandError("--tls-trust-certs needs a pulsar+ssl:// or https:// URL", EXIT.usage);
  }
  return {
    file,
    hasFileAuthentication: conf["authParams"] !== undefined && (tokenOf(flags, env) ?? flags.authParams) === undefined,
    warnings: file === undefined ? [] : warningsOf(flags, env, file, variables["PULSAR_SOCKS5_PROXY"]),
    serviceUrl,
    adminUrl: adminUrl ?? adminUrlOf(serviceUrl),
    unconfirmed,
    authentication: authenticationOf(flags, env, conf),
    tls: {
      ca: flags.tlsTrustCerts ?? conf["tlsTrustCertsFilePath"],
      cert: conf["tlsCertificateFilePath"],
      key: conf["tlsKeyFilePath"],
      allowInsecureConnection: booleanOf(conf, "tlsAllowInsecureConnection"),
      hostnameVerification: booleanOf(conf, "tlsEnableHostnameVerification"),
    },
    listenerName: flags.listenerName ?? conf["listenerName"],
    proxyUrl: flags.proxyUrl ?? conf["proxyServiceUrl"],
    socks5: socks5Of(flags, env, conf),
    timeoutMs: flags.timeout ?? 30_000,
  };
}

/** Returns the options that the client and the admin client share, for one of the two URLs. */
export function optionsFor(serviceUrl: string, settings: Settings): PulsarAdminOptions {
  const { authentication, tls, socks5, timeoutMs: operationTimeoutMs } = settings;
  return { serviceUrl, authentication, tls: usesTls(serviceUrl) ? tls : undefined, operationTimeoutMs, ...socks5 };
}

export function clientOptionsFor(serviceUrl: string, settings: Settings): ClientOptions {
  const { listenerName, proxyUrl, socks5 } = settings;
  return {
    ...optionsFor(serviceUrl, settings),
    listenerName,
    proxyServiceUrl: proxyUrl,
    proxyProtocol: proxyUrl === undefined ? undefined : "SNI",
    socks5ProxyScope: socks5.socks5ProxyAddress === undefined ? undefined : "BOTH",
  };
}

/** Returns a warning if a connection to the URL would take the file's credentials to a cluster that it does not name. */
export function credentialsWarning({ file, hasFileAuthentication, tls }: Settings, url: string): string | undefined {
  const hasCredentials = hasFileAuthentication || (tls.cert !== undefined && usesTls(url));
  if (file === undefined || !hasCredentials || !isForeign(url, file.conf)) return undefined;
  return `the credentials in ${file.label} go to ${addressOf(url)}, but it names ${addressIn(file.conf)}`;
}

/** Returns the name of the context that a URL belongs to. */
export function contextOf({ file }: Settings, url: string): string | undefined {
  return file === undefined || isForeign(url, file.conf) ? undefined : file.context;
}

/** Returns a variable that takes precedence over the context that `context use` selected. */
export function overridingVariable(env: Values): string | undefined {
  const name = ["PULSEWIRE_CONTEXT", ...CLUSTER_VARIABLES].find((each) => env[each] !== undefined);
  return name ?? (installedConf(env) === undefined ? undefined : "PULSAR_HOME");
}

/** Returns a note if a variable, which may have been left in the shell, replaces the selected context. */
export function ignoredContextNote(flags: GlobalFlags, environment: Values): string | undefined {
  if ((flags.context ?? flags.serviceUrl ?? flags.adminUrl ?? flags.config) !== undefined) return undefined;
  const env = withoutBlanks(environment);
  const variable = overridingVariable(env);
  if (variable === undefined || variable === "PULSEWIRE_CONTEXT") return undefined;
  const selected = new NamedContexts(env).selected();
  return selected && `${variable} overrides the selected context "${selected}"`;
}

function fileOf(flags: GlobalFlags, env: Values): SettingsFile | undefined {
  const contexts = new NamedContexts(env);
  const context = contextNameOf(flags, env, contexts);
  if (context !== undefined) return { label: `context "${context}"`, context, conf: contexts.load(context) };
  const path = flags.config ?? env["PULSAR_CLIENT_CONF"] ?? installedConf(env);
  return path === undefined ? undefined : { label: path, conf: readClientConf(path) };
}

/** Only --context applies to a command that names its own cluster, so no context redirects a script. */
function contextNameOf(flags: GlobalFlags, env: Values, contexts: NamedContexts): string | undefined {
  if (flags.context !== undefined) {
    if (flags.config !== undefined) throw new CommandError("pass either --context or --config", EXIT.usage);
    return flags.context;
  }
  if ((flags.serviceUrl ?? flags.adminUrl ?? flags.config) !== undefined) return undefined;
  const name = env["PULSEWIRE_CONTEXT"];
  if (name === undefined) return overridingVariable(env) === undefined ? contexts.selected() : undefined;
  // Either of them may be the one that was left in the shell.
  const rival = CLUSTER_VARIABLES.find((each) => env[each] !== undefined);
  if (rival === undefined) return name;
  throw new CommandError(`both PULSEWIRE_CONTEXT and ${rival} are set; unset one, or pass --context`, EXIT.usage);
}

/** Returns the variables that apply beside a context: credentials that it lacks, unless they are another cluster's. */
function credentialsMissingFrom(conf: Values, env: Values): Values {
  const urls = Object.values(urlsOfVariables(env));
  if (env["PULSAR_CLIENT_CONF"] !== undefined || urls.some((url) => url && isForeign(url, conf))) return {};
  const { PULSAR_TOKEN, PULSAR_SOCKS5_USERNAME, PULSAR_SOCKS5_PASSWORD } = env;
  return {
    ...((conf["authPlugin"] ?? conf["tlsCertificateFilePath"]) === undefined && { PULSAR_TOKEN }),
    ...(conf["socks5ProxyPassword"] === undefined && { PULSAR_SOCKS5_USERNAME, PULSAR_SOCKS5_PASSWORD }),
  };
}

function warningsOf(
  flags: GlobalFlags,
  env: Values,
  { label, conf }: SettingsFile,
  proxyVariable: string | undefined,
): string[] {
  const warnings: string[] = [];
  const name = env["PULSAR_SERVICE_URL"] === undefined ? "adminUrl" : "serviceUrl";
  const url = (flags.serviceUrl ?? flags.adminUrl) === undefined ? urlsOfVariables(env)[name] : undefined;
  if (flags.config !== undefined && url !== undefined && urlsOfConf(conf)[name] !== undefined && isForeign(url, conf)) {
    const variable = name === "adminUrl" ? "PULSAR_ADMIN_URL" : "PULSAR_SERVICE_URL";
    warnings.push(`${variable} (${addressOf(url)}) overrides ${addressIn(conf)} in ${label}`);
  }
  const [proxy, named] = [socks5Of(flags, env, conf).socks5ProxyAddress, conf["socks5ProxyAddress"]];
  const usesPassword = conf["socks5ProxyPassword"] !== undefined && env["PULSAR_SOCKS5_PASSWORD"] === undefined;
  if (usesPassword && named !== undefined && proxy !== named) {
    warnings.push(`the proxy password in ${label} goes to another proxy than it names`);
  }
  // Without the proxy, the same address may be another cluster.
  if (flags.socks5Proxy === undefined && proxyVariable !== undefined && proxyVariable !== proxy) {
    warnings.push(`${label} ignores PULSAR_SOCKS5_PROXY; to use the proxy, pass --socks5-proxy`);
  }
  return warnings;
}

function urlsOfVariables(env: Values): Omit<Urls, "unconfirmed"> {
  return { serviceUrl: env["PULSAR_SERVICE_URL"], adminUrl: env["PULSAR_ADMIN_URL"] };
}

function urlsOfConf(conf: Values): Urls {
  return { serviceUrl: conf["brokerServiceUrl"], adminUrl: conf["webServiceUrl"] ?? conf["serviceUrl"] };
}

/** Whether a file names a cluster, and nothing shows that the URL belongs to it. */
function isForeign(url: string, conf: Values): boolean {
  const { serviceUrl, adminUrl } = urlsOfConf(conf);
  if ((serviceUrl ?? adminUrl) === undefined) return false;
  if (sharesAddress(url, serviceUrl) || sharesAddress(url, adminUrl)) return false;
  return !isOneServer(/^\s*http/i.test(url) ? { serviceUrl, adminUrl: url } : { serviceUrl: url, adminUrl });
}

/** Whether the addresses alone show that two URLs name one cluster. */
export function isEvidentPair(urls: Urls): boolean {
  return sharesAddress(urls.serviceUrl, urls.adminUrl) || isOneServer(urls);
}

/** Unlike the URL itself, this never includes credentials. */
function addressOf(url: string | undefined): string {
  return hostsOf(url).map(formatServiceHost).join(",") || "an invalid URL";
}

function addressIn(conf: Values): string {
  const { serviceUrl, adminUrl } = urlsOfConf(conf);
  return addressOf(serviceUrl ?? adminUrl);
}

/** The first source with a URL chooses the cluster. A later one may add the other URL. */
function urlsOfOneCluster(sources: readonly Urls[]): Urls {
  const first = sources.findIndex(({ serviceUrl, adminUrl }) => (serviceUrl ?? adminUrl) !== undefined);
  const chosen = sources[first] ?? {};
  const [known, name] =
    chosen.serviceUrl === undefined ? (["adminUrl", "serviceUrl"] as const) : (["serviceUrl", "adminUrl"] as const);
  const chosenUrl = chosen[known];
  if (chosenUrl === undefined || chosen[name] !== undefined) return chosen;
  for (const source of sources.slice(first + 1)) {
    const url = source[name];
    if (url === undefined) continue;
    const merged = { ...chosen, [name]: url };
    if (sharesAddress(chosenUrl, url) || sharesAddress(chosenUrl, source[known])) return merged;
    // The source describes another cluster. But PULSAR_ADMIN_URL alone must not redirect messages away from it.
    if (source[known] !== undefined && (name === "adminUrl" || first === 0)) continue;
    return isOneServer(merged) ? merged : { ...chosen, unconfirmed: { name, url, chosenUrl } };
  }
  return chosen;
}

/** Whether two URLs have a host and port in common. */
function sharesAddress(url: string | undefined, other: string | undefined): boolean {
  const addresses = hostsOf(other).map(formatServiceHost);
  return hostsOf(url).some((host) => addresses.includes(formatServiceHost(host)));
}

/** Whether the admin URL is on the host of a broker with a default port. */
function isOneServer({ serviceUrl, adminUrl }: Urls): boolean {
  return hostsOf(serviceUrl).some(
    ({ host, port }) =>
      (port === 6650 || port === 6651) &&
      // Other local ports are often forwarded to other clusters.
      hostsOf(adminUrl).some(
        (admin) => admin.host === host && (!LOCAL_HOST.test(host) || [8080, 8443].includes(admin.port)),
      ),
  );
}

function hostsOf(url: string | undefined): readonly ServiceHost[] {
  try {
    return url === undefined ? [] : parseServiceUrl(url).hosts;
  } catch {
    // An invalid URL is reported where it is used.
    return [];
  }
}

function socks5Of(flags: GlobalFlags, env: Values, conf: Values): Socks5ProxyOptions {
  const socks5ProxyAddress = flags.socks5Proxy ?? env["PULSAR_SOCKS5_PROXY"] ?? conf["socks5ProxyAddress"];
  if (socks5ProxyAddress === undefined) return {};
  return {
    socks5ProxyAddress,
    socks5ProxyUsername: env["PULSAR_SOCKS5_USERNAME"] ?? conf["socks5ProxyUsername"],
    socks5ProxyPassword: env["PULSAR_SOCKS5_PASSWORD"] ?? conf["socks5ProxyPassword"],
  };
}

function usesTls(url: string): boolean {
  return /^\s*(pulsar\+ssl|https):/i.test(url);
}

/** With another port, the default admin port could belong to a different broker on the same host. */
function adminUrlOf(serviceUrl: string): string | undefined {
  const { scheme, usesTls, hosts } = parseServiceUrl(serviceUrl);
  if (scheme.startsWith("http")) return serviceUrl;
  const [binaryPort, port] = usesTls ? [6651, 8443] : [6650, 8080];
  if (hosts.some((each) => each.port !== binaryPort)) return undefined;
  return formatServiceUrl({ scheme: usesTls ? "https" : "http", hosts: hosts.map(({ host }) => ({ host, port })) });
}

function tokenOf(flags: GlobalFlags, env: Values): string | undefined {
  return flags.token ?? ((flags.authPlugin ?? flags.authParams) === undefined ? env["PULSAR_TOKEN"] : undefined);
}

function authenticationOf(flags: GlobalFlags, env: Values, conf: Values): Authentication | undefined {
  const token = tokenOf(flags, env);
  if (token !== undefined) return createAuthentication("token", token);
  const plugin = flags.authPlugin ?? conf["authPlugin"];
  const params = flags.authParams ?? conf["authParams"];
  if (plugin === undefined && flags.authParams === undefined) return undefined;
  return createAuthentication(plugin ?? "", params ?? "");
}

function installedConf({ PULSAR_HOME: home }: Values): string | undefined {
  const file = home === undefined ? undefined : join(home, "conf", "client.conf");
  return file !== undefined && existsSync(file) ? file : undefined;
}
