import { InvalidConfigurationError, type OptionProblem } from "../../errors.ts";
import type { Authentication } from "./authentication.ts";
import { BasicAuthentication, type BasicAuthenticationOptions } from "./basic-authentication.ts";
import { OAuth2Authentication, type OAuth2AuthenticationOptions } from "./oauth2/oauth2-authentication.ts";
import { TlsAuthentication } from "./tls-authentication.ts";
import { TokenAuthentication } from "./token-authentication.ts";

type Params = Readonly<Record<string, string>>;

/** Keyed by the simple Java class name and by the C++ client's short name. */
const PLUGINS: Readonly<Record<string, (text: string) => Authentication>> = {
  AuthenticationToken: createToken,
  token: createToken,
  AuthenticationTls: createTls,
  tls: createTls,
  AuthenticationBasic: createBasic,
  basic: createBasic,
  AuthenticationOAuth2: createOAuth2,
  oauth2: createOAuth2,
};

/**
 * Creates an Authentication from another Pulsar client's configuration, such as `client.conf`.
 *
 * @param plugin `authPlugin`: `org.apache.pulsar.client.impl.auth.AuthenticationToken`, `...Tls`, `...Basic` or
 *   `...oauth2.AuthenticationOAuth2`, or the short name `token`, `tls`, `basic` or `oauth2`
 * @param params `authParams`: `token:...`, `file:///...`, `name:value,name:value` or JSON
 * @throws InvalidConfigurationError with secrets redacted
 */
export function createAuthentication(plugin: string, params: string): Authentication {
  const name = plugin.slice(plugin.lastIndexOf(".") + 1);
  const create = Object.hasOwn(PLUGINS, name) ? PLUGINS[name] : undefined;
  if (create !== undefined) return create(params.trim());
  throw invalid({
    option: "authPlugin",
    // This is a secret if the caller swapped the arguments.
    given: /^[\w.$]{1,100}$/.test(plugin) ? JSON.stringify(plugin) : `a string of ${plugin.length} characters`,
    expected: "a token, TLS, Basic or OAuth2 plugin",
  });
}

function createToken(text: string): Authentication {
  if (/^file:/i.test(text)) return new TokenAuthentication({ file: new URL(text) });
  if (text.startsWith("{")) return new TokenAuthentication(readParams(text)["token"] ?? "");
  return new TokenAuthentication(text.replace(/^token:/, ""));
}

function createTls(text: string): Authentication {
  const { tlsCertFile: cert = "", tlsKeyFile: key = "" } = readParams(text);
  return new TlsAuthentication({ cert, key });
}

function createBasic(text: string): Authentication {
  const { userId, password } = readParams(text);
  return new BasicAuthentication({ userId, password } as BasicAuthenticationOptions);
}

function createOAuth2(text: string): Authentication {
  const params = readParams(text);
  const { type, issuerUrl, privateKey, clientId, clientSecret, audience, scope } = params;
  const { connectTimeout, readTimeout, trustCertsFilePath, tlsCertFile, tlsKeyFile } = params;
  return new OAuth2Authentication({
    type: type as OAuth2AuthenticationOptions["type"],
    issuerUrl,
    privateKey,
    clientId,
    clientSecret,
    audience,
    scope,
    connectTimeoutMs: toMs("connectTimeout", connectTimeout),
    readTimeoutMs: toMs("readTimeout", readTimeout),
    tls: { ca: trustCertsFilePath, cert: tlsCertFile, key: tlsKeyFile },
  });
}

/**
 * Parses JSON or comma-separated `name:value` pairs (values cannot contain commas). Unknown names are ignored, as in
 * Java. Reporting them could leak a `user:password` pair.
 */
function readParams(text: string): Params {
  if (!text.startsWith("{")) {
    const pairs = text.split(",").map((pair) => [pair.slice(0, pair.indexOf(":")), pair.slice(pair.indexOf(":") + 1)]);
    return Object.fromEntries(pairs) as Params;
  }
  try {
    return JSON.parse(text) as Params;
  } catch {
    // The parser's error would quote part of the secret.
    throw invalid({ option: "authParams", given: `a string of ${text.length} characters`, expected: "valid JSON" });
  }
}

/** Parses a Java ISO 8601 duration such as `PT10S`. */
function toMs(option: string, duration: string | undefined): number | undefined {
  if (duration === undefined) return undefined;
  const parts = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?$/i.exec(duration);
  if (parts === null) throw invalid({ option, given: JSON.stringify(duration), expected: "a duration such as PT10S" });
  const [hours, minutes, seconds] = parts.slice(1).map((part) => Number(part ?? 0));
  return Math.round((((hours ?? 0) * 60 + (minutes ?? 0)) * 60 + (seconds ?? 0)) * 1000);
}

function invalid(problem: OptionProblem): InvalidConfigurationError {
  return new InvalidConfigurationError("credentials", [problem]);
}
