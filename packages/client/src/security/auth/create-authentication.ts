import { isRecord, MAX_TIMER_MS, parseJson, reasonOf, showValue, unknownOption } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../../errors.ts";
import { type Authentication, noAuthentication } from "./authentication.ts";
import { BasicAuthentication, type BasicAuthenticationOptions } from "./basic-authentication.ts";
import { textOf } from "./oauth2/client-credentials.ts";
import { OAUTH_METADATA_PATH } from "./oauth2/issuer.ts";
import { OAuth2Authentication, type OAuth2AuthenticationOptions } from "./oauth2/oauth2-authentication.ts";
import { TlsAuthentication } from "./tls-authentication.ts";
import { TokenAuthentication, type TokenSource } from "./token-authentication.ts";

type Params = Readonly<Record<string, unknown>>;
type CheckParams = (params: Params, names: readonly string[]) => void;

const TOKEN_PARAMS = ["token", "file", "env"];
const TLS_PARAMS = ["tlsCertFile", "tlsKeyFile", "certificatePath", "privateKeyPath"];
const BASIC_PARAMS = ["userId", "username", "password", "method"];
const OAUTH2_PARAMS = [
  "type",
  "issuerUrl",
  "privateKey",
  "clientId",
  "clientSecret",
  "audience",
  "scope",
  "tokenEndpointAuthMethod",
  "wellKnownMetadataPath",
  "connectTimeout",
  "connect_timeout_seconds",
  "readTimeout",
  "request_timeout_seconds",
  "trustCertsFilePath",
  "tlsCertFile",
  "tlsKeyFile",
  // Java's, which only set when a credential is renewed.
  "autoCertRefreshDuration",
  "earlyTokenRefreshPercent",
];

/**
 * Creates an Authentication from the settings of the Java, C++, Python or Node client, such as those in `client.conf`.
 *
 * Parameter names may be in camel case or snake case. Empty parameters are ignored, and unknown ones refused.
 *
 * - `token`: `token`, `file` or `env`.
 * - `tls`: `tlsCertFile` and `tlsKeyFile`, or `certificatePath` and `privateKeyPath`.
 * - `basic`: `userId` and `password`, or `username`, `password` and optionally `method`.
 * - `oauth2`: `issuerUrl`, `privateKey` or `clientId` and `clientSecret`, `audience`, `scope`,
 *   `tokenEndpointAuthMethod`, `wellKnownMetadataPath`, `trustCertsFilePath`, `tlsCertFile`, `tlsKeyFile`,
 *   `connectTimeout`, `readTimeout`, `connect_timeout_seconds` and `request_timeout_seconds`. The spelling `issuer_url`
 *   without `trustCertsFilePath` turns on `trustClientCa`, to match the C++ client.
 *
 * @param plugin `authPlugin`: a Java class such as `org.apache.pulsar.client.impl.auth.AuthenticationToken`, or the
 *   short name `token`, `tls`, `basic` or `oauth2`
 * @param params `authParams`: JSON, an object or `name:value,name:value`. A token may also be given as it is, or as
 *   `token:...`, `file:...`, `env:NAME` or `data:...`.
 * @throws InvalidConfigurationError with secrets redacted
 */
export function createAuthentication(plugin: string, params: string | object): Authentication {
  return authenticationOf(plugin, params, requireKnownParams);
}

/** Like {@link createAuthentication}. @param check gets the parsed parameters, and the names that the plugin has */
export function authenticationOf(plugin: string, params: string | object, check?: CheckParams): Authentication {
  if (typeof plugin !== "string") throw invalid("authPlugin", showValue(plugin, true), "a string");
  if (typeof params !== "string" && !isRecord(params)) {
    throw invalid("authParams", showValue(params, true), "a string or an object");
  }
  // Properties files and Docker's --env-file keep the quotes that a shell removes.
  const given = typeof params === "string" ? params.trim().replace(/^(["'])((?:\{|\w+:).*)\1$/s, "$2") : params;
  // Both are empty in the default client.conf.
  if (plugin.trim() === "" && given === "") return noAuthentication;
  const name = plugin.slice(plugin.lastIndexOf(".") + 1).trim();
  const paramsOf = (names: readonly string[]): Params => {
    const parsed = readParams(given);
    check?.(parsed, names);
    return parsed;
  };
  switch (name.toLowerCase().replace(/^authentication/, "")) {
    case "token":
      return new TokenAuthentication(readTokenSource(given, () => paramsOf(TOKEN_PARAMS)));
    case "tls":
      return createTls(paramsOf(TLS_PARAMS));
    case "basic":
      return createBasic(paramsOf(BASIC_PARAMS));
    case "oauth2":
      return createOAuth2(paramsOf(OAUTH2_PARAMS));
    case "oauth2standardauthzserver":
      return createOAuth2({ ...paramsOf(OAUTH2_PARAMS), wellKnownMetadataPath: OAUTH_METADATA_PATH });
    case "disabled":
      return noAuthentication;
    default: {
      // This is a secret if the caller swapped the arguments.
      const isName = /^([a-z][a-z\d]*\.)*(\w*Auth\w*|[a-z]{1,12})$/.test(plugin);
      const shown = isName ? JSON.stringify(plugin) : showValue(plugin, true);
      throw invalid("authPlugin", shown, "a token, TLS, Basic or OAuth2 plugin");
    }
  }
}

function readTokenSource(given: string | Params, parse: () => Params): TokenSource {
  if (typeof given === "string" && !given.startsWith("{")) {
    if (/^(file|data):/i.test(given)) return { file: given };
    return given.startsWith("env:") ? fromEnvironment(given.slice("env:".length)) : given.replace(/^token:/, "");
  }
  const params = parse();
  if (typeof params["token"] === "function") return params["token"] as TokenSource;
  const [token, file, env] = ["token", "file", "env"].map((name) => read(params, name));
  if (token !== undefined) return token;
  if (file !== undefined) return { file };
  if (env !== undefined) return fromEnvironment(env);
  return () => Promise.reject(new TypeError('authParams must have "token", "file" or "env"'));
}

function fromEnvironment(name: string): TokenSource {
  return () => {
    const token = process.env[name.trim()];
    if (token) return token;
    // A shell turns `env:$TOKEN` into the token itself.
    const shown = /^([A-Z_]+\d{0,2}){1,3}$|^[a-z_]+$/.test(name) ? name : 'named after "env:"';
    throw new TypeError(`the environment variable ${shown} is not set`);
  };
}

function createTls(params: Params): Authentication {
  const cert = read(params, "tlsCertFile") ?? read(params, "certificatePath");
  const key = read(params, "tlsKeyFile") ?? read(params, "privateKeyPath");
  if (cert !== undefined && key !== undefined) return new TlsAuthentication({ cert, key });
  throw invalid(cert === undefined ? "tlsCertFile" : "tlsKeyFile", "undefined", "the path of a PEM file");
}

function createBasic(params: Params): Authentication {
  const userId = read(params, "userId");
  const options = { userId: userId ?? read(params, "username"), password: textOf(params["password"]) };
  const basic = new BasicAuthentication(options as BasicAuthenticationOptions);
  // The C++ and Python clients can address a custom provider on the broker. Java has no such parameter.
  const methodName = userId === undefined ? read(params, "method") : undefined;
  return methodName === undefined ? basic : Object.assign<Authentication, object>(basic, { methodName });
}

function createOAuth2(params: Params): Authentication {
  const get = (name: string): string | undefined => read(params, name);
  const method = get("tokenEndpointAuthMethod") as OAuth2AuthenticationOptions["tokenEndpointAuthMethod"];
  const privateKey = method === "tls_client_auth" ? undefined : get("privateKey");
  return new OAuth2Authentication({
    type: get("type") as OAuth2AuthenticationOptions["type"],
    issuerUrl: get("issuerUrl"),
    // As in the other clients, a key file takes precedence.
    ...(privateKey === undefined ? { clientId: get("clientId"), clientSecret: get("clientSecret") } : { privateKey }),
    audience: get("audience"),
    scope: get("scope"),
    tokenEndpointAuthMethod: method,
    wellKnownMetadataPath: get("wellKnownMetadataPath"),
    connectTimeoutMs: readDuration(params, "connectTimeout") ?? readSeconds(params, "connect_timeout_seconds"),
    readTimeoutMs: readDuration(params, "readTimeout") ?? readSeconds(params, "request_timeout_seconds"),
    tls: { ca: get("trustCertsFilePath"), cert: get("tlsCertFile"), key: get("tlsKeyFile") },
    // The clients that use this spelling have no CA setting for the issuer.
    trustClientCa: "issuer_url" in params && get("trustCertsFilePath") === undefined,
  });
}

/**
 * Parses JSON or comma-separated `name:value` pairs (values cannot contain commas). Unknown names are ignored, as in
 * Java. Reporting them could leak a `user:password` pair.
 */
function readParams(given: string | Params): Params {
  if (typeof given !== "string") return given;
  if (!given.startsWith("{")) {
    const pairs = given.split(",").map((pair) => pair.split(":"));
    return Object.fromEntries(pairs.map(([name = "", ...value]) => [name.trim(), value.join(":")]));
  }
  try {
    return parseJson(given) as Params;
  } catch (error) {
    throw invalid("authParams", `${showValue(given, true)} (${reasonOf(error)})`, "valid JSON");
  }
}

/** Reads a parameter by its Java name or in snake case. Templates write unused parameters as "" or null. */
function read(params: Params, name: string): string | undefined {
  const value = params[name] ?? params[snakeCase(name)] ?? "";
  const text = textOf(value);
  if (text === undefined) throw invalid(name, showValue(value, true), "a string");
  return text === "" ? undefined : text;
}

/** Reads a Java ISO 8601 duration such as `PT10S`, in milliseconds. */
function readDuration(params: Params, name: string): number | undefined {
  const duration = read(params, name);
  if (duration === undefined) return undefined;
  const parts = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?$/i.exec(duration);
  if (parts === null) throw invalid(name, showValue(duration), "a duration such as PT10S");
  const [hours = 0, minutes = 0, seconds = 0] = parts.slice(1).map((part) => Number(part ?? 0));
  return Math.round(((hours * 60 + minutes) * 60 + seconds) * 1000);
}

/** Reads a C++ timeout, in milliseconds. There, 0 disables it. */
function readSeconds(params: Params, name: string): number | undefined {
  const seconds = read(params, name);
  if (seconds === undefined) return undefined;
  if (!/^\d+$/.test(seconds)) throw invalid(name, showValue(seconds), "a whole number of seconds");
  return Math.min(Number(seconds) * 1000 || MAX_TIMER_MS, MAX_TIMER_MS);
}

function snakeCase(name: string): string {
  return name.replace(/[A-Z]/g, "_$&").toLowerCase();
}

function requireKnownParams(params: Params, names: readonly string[]): void {
  for (const [name, value] of Object.entries(params)) {
    if ((value ?? "") === "" || names.some((known) => name === known || name === snakeCase(known))) continue;
    const problem = unknownOption("authParams.", name, names);
    if (problem.suggestion !== undefined) throw new InvalidConfigurationError("credentials", [problem]);
    // The name may be part of a secret that contains a comma.
    throw invalid("authParams", "another parameter", `limited to ${names.join(", ")}`);
  }
}

function invalid(option: string, given: string, expected: string): InvalidConfigurationError {
  return new InvalidConfigurationError("credentials", [{ option, given, expected }]);
}
