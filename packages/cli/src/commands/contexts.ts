import { existsSync } from "node:fs";
import { isAbsolute, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { PulsarAdmin } from "@pulsewire/admin";
import { PulsarClient } from "@pulsewire/client";
import { formatJson, parseJson, reasonOf } from "@pulsewire/protocol/internal";
import { readClientConf, type Values, withoutBlanks } from "../client-conf.ts";
import type { Context } from "../context.ts";
import { CommandError, EXIT } from "../errors.ts";
import { NamedContexts } from "../named-contexts.ts";
import { clientOptionsFor, credentialsWarning, optionsFor, overridingVariable, resolveSettings } from "../settings.ts";
import { aligned } from "../terminal/text.ts";

/** The authentication parameters that hold paths, in Java's spelling or in snake case. */
const PATH_PARAMETER = /(file|path|private_?key)$/i;
/** The settings that never hold a secret. */
const PUBLIC = /Url$|^(authPlugin|listenerName|socks5Proxy(Address|Username)|tls(Allow|Enable|Trust|Certificate)\w+)$/;

const contexts = new NamedContexts(process.env);

export async function add({ flags, terminal }: Context, name: string, own: { replace?: boolean }): Promise<void> {
  if (contexts.has(name) && !own.replace) {
    throw new CommandError(`context "${name}" exists; pass --replace to replace it`, EXIT.usage);
  }
  const conf = flags.config === undefined ? {} : readClientConf(flags.config);
  const urls = [flags.serviceUrl, flags.adminUrl, conf["brokerServiceUrl"], conf["webServiceUrl"], conf["serviceUrl"]];
  if (flags.context !== undefined || urls.every((url) => url === undefined)) {
    throw new CommandError("pass --service-url, --admin-url or a --config with a URL, and no --context", EXIT.usage);
  }
  // Variables left in the shell may belong to another cluster.
  const settings = resolveSettings(flags, {});
  if (settings.unconfirmed !== undefined) throw new CommandError("pass both --service-url and --admin-url", EXIT.usage);
  const { serviceUrl, adminUrl, tls, socks5 } = settings;
  // The constructors check the settings without connecting.
  await new PulsarClient(clientOptionsFor(serviceUrl, settings)).close();
  if (adminUrl !== undefined) await new PulsarAdmin(optionsFor(adminUrl, settings)).close();
  if (flags.token?.trim() === "") throw new CommandError("--token is empty", EXIT.usage);
  const warning = credentialsWarning(settings, serviceUrl) ?? credentialsWarning(settings, adminUrl ?? serviceUrl);
  if (warning !== undefined) terminal.note(`warning: ${warning}`);
  const authParams = flags.token ?? flags.authParams ?? conf["authParams"];
  const saved = withoutBlanks({
    brokerServiceUrl: serviceUrl,
    webServiceUrl: adminUrl,
    authPlugin: flags.token === undefined ? (flags.authPlugin ?? conf["authPlugin"]) : "token",
    authParams: authParams && withAbsolutePaths(authParams.trim()),
    tlsTrustCertsFilePath: absolute(flags.tlsTrustCerts ?? conf["tlsTrustCertsFilePath"] ?? ""),
    tlsCertificateFilePath: absolute(conf["tlsCertificateFilePath"] ?? ""),
    tlsKeyFilePath: absolute(conf["tlsKeyFilePath"] ?? ""),
    tlsAllowInsecureConnection: tls.allowInsecureConnection?.toString(),
    tlsEnableHostnameVerification: tls.hostnameVerification?.toString(),
    listenerName: settings.listenerName,
    proxyServiceUrl: settings.proxyUrl,
    ...(socks5 as Values),
  });
  contexts.save(name, saved);
  const file = contexts.fileOf(name);
  await terminal.result({ name, serviceUrl, adminUrl, file }, `Saved context "${name}" for ${serviceUrl} in ${file}`);
  if (adminUrl === undefined) terminal.note("warning: its admin API is unknown; add it again with --admin-url");
}

export async function list({ terminal }: Context): Promise<void> {
  const selected = contexts.selected();
  const rows = contexts.names().map((name) => {
    let conf: Values = {};
    try {
      conf = withoutSecrets(contexts.load(name));
    } catch (error) {
      terminal.note(`warning: ${reasonOf(error)}`);
    }
    const adminUrl = conf["webServiceUrl"] ?? conf["serviceUrl"];
    return { name, selected: name === selected, serviceUrl: conf["brokerServiceUrl"], adminUrl };
  });
  await terminal.list(rows, 'No contexts. Add one with "pulsewire context add".');
}

export async function show(context: Context, given: string | undefined): Promise<void> {
  const name = given ?? context.settings.file?.context;
  if (name === undefined) throw new CommandError(`no context is in use; commands go to ${context.cluster}`, EXIT.usage);
  const shown = { name, file: contexts.fileOf(name), ...withoutSecrets(contexts.load(name)) };
  await context.terminal.result(shown, ...aligned(Object.entries(shown)));
}

export async function use({ terminal }: Context, name: string | undefined, own: { none?: boolean }): Promise<void> {
  if ((name === undefined) !== (own.none === true)) throw new CommandError("pass a name or --none", EXIT.usage);
  const cluster = name === undefined ? undefined : resolveSettings({ context: name }, process.env).serviceUrl;
  contexts.select(name);
  const text = name === undefined ? "No context is selected" : `Selected context "${name}" for ${cluster}`;
  await terminal.result({ selected: name ?? null, cluster }, text);
  const variable = overridingVariable(withoutBlanks(process.env));
  if (name !== undefined && variable !== undefined) {
    terminal.note(`warning: ${variable} overrides the selected context; unset it, or pass --context`);
  }
}

export async function remove({ flags, terminal }: Context, name: string): Promise<void> {
  // Otherwise the next command would go to localhost.
  if (name === contexts.selected()) {
    throw new CommandError(`context "${name}" is selected; first run "context use" with another or --none`, EXIT.usage);
  }
  await contexts.delete(name, async () => (flags.yes ? undefined : terminal.confirm(`Delete context "${name}"`)));
  await terminal.result({ name, deleted: true }, `Deleted context "${name}"`);
}

function withoutSecrets(conf: Values): Values {
  const shown = (name: string, value = ""): string =>
    PUBLIC.test(name) && !/[@?]|-----|^data:/.test(value) ? value : "(hidden)";
  // A stray line of a pasted secret becomes a name.
  const entries = Object.entries(conf).filter(
    ([name]) => PUBLIC.test(name) || /^(auth|tls|socks5)[A-Z]\w+$/.test(name),
  );
  return Object.fromEntries(entries.map(([name, value]) => [name, shown(name, value)]));
}

function withAbsolutePaths(params: string): string {
  if (/^file:/i.test(params)) return absolute(params);
  const convert = (name: string, value: string): string =>
    PATH_PARAMETER.test(name.trim()) && !/metadata/i.test(name) ? absolute(value) : value;
  if (!params.startsWith("{")) {
    return params.replace(/([^,:]+):([^,]*)/g, (_, name: string, value: string) => `${name}:${convert(name, value)}`);
  }
  const entries = Object.entries(parseJson(params) as Record<string, unknown>);
  return formatJson(
    Object.fromEntries(
      entries.map(([name, value]) => [name, typeof value === "string" ? convert(name, value) : value]),
    ),
  );
}

/** Makes a path or `file:` URL independent of the working directory. Returns inline content unchanged. */
function absolute(source: string): string {
  const path = source.trim().replace(/^file:(\/\/)?/i, "");
  if (isAbsolute(path) || /^data:/i.test(path)) return source;
  if (path !== source.trim()) return pathToFileURL(path).href;
  return existsSync(path) || /\.\w{1,10}$/.test(path) ? resolve(path) : source;
}
