import { existsSync, readFileSync } from "node:fs";
import { type Logger, parseIntegerFlag, parseJson, pemText, reasonOf, UsageError } from "@pulsewire/protocol/internal";
import type { TokenAuthenticationOptions } from "../auth/authentication-options.ts";
import { DEFAULT_BROKER_CONFIG } from "../options/broker-config.ts";
import type { BrokerOptions, BrokerTlsOptions } from "../options/broker-options.ts";
import type { FlagValues } from "./flags.ts";

const DEFAULT_PORTS = { port: 6650, webServicePort: 8080, tlsPort: 6651, tlsWebServicePort: 8443 };
const UNITS: Readonly<Record<string, number>> = { "": 1, k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

/** Converts flags to options. The broker validates their values. @throws UsageError */
export function brokerOptionsFromFlags(flags: FlagValues, logger: Logger): BrokerOptions {
  const token = tokenOptions(flags);
  const { superuser: superUserRoles, "proxy-role": proxyRoles } = flags;
  return {
    host: flags.host,
    advertisedAddress: flags["advertised-address"],
    port: port(flags, "port", DEFAULT_PORTS.port),
    webServicePort: port(flags, "web-service-port", DEFAULT_PORTS.webServicePort),
    tls: tlsOptions(flags),
    authentication: token === undefined ? undefined : { token },
    authorization: (superUserRoles ?? proxyRoles) === undefined ? undefined : { superUserRoles, proxyRoles },
    dataDir: flags["data-dir"],
    fsync: flags["no-fsync"] !== true,
    maxMemoryBytes: flags["max-memory"] === undefined ? undefined : bytes("--max-memory", flags["max-memory"]),
    logger,
    config: settings(flags),
  };
}

/** Returns the `webSocket` option. Loads the gateway only when there are key files, to keep startup fast. @throws UsageError */
export async function webSocketOptionsFromFlags(flags: FlagValues): Promise<BrokerOptions["webSocket"]> {
  const { "crypto-public-key": publicKeys, "crypto-private-key": privateKeys } = flags;
  if (publicKeys === undefined && privateKeys === undefined) return undefined;
  const { keyReaderFromFiles } = await import("@pulsewire/gateway");
  try {
    return { cryptoKeyReader: keyReaderFromFiles({ publicKeys, privateKeys }) };
  } catch (cause) {
    throw new UsageError((cause as Error).message, { cause });
  }
}

function port(
  flags: FlagValues,
  name: "port" | "web-service-port" | "tls-port" | "tls-web-service-port",
  defaultValue: number,
): number {
  const text = flags[name];
  if (text === undefined) return defaultValue;
  return parseIntegerFlag(`--${name}`, text, 0, 65_535);
}

function bytes(flag: string, text: string): number {
  const [, digits = "", unit = ""] = /^(\d{1,12})([kmg]?)(?:i?b)?$/i.exec(text) ?? [];
  const factor = UNITS[unit.toLowerCase()];
  if (digits !== "" && factor !== undefined) return Number(digits) * factor;
  throw new UsageError(`${flag} must be a size such as 268435456, 256M or 2G, got ${JSON.stringify(text)}`);
}

function tlsOptions(flags: FlagValues): BrokerTlsOptions | undefined {
  const { "tls-cert": cert, "tls-key": key, "tls-ca": ca } = flags;
  const asksForTls = Object.entries(flags).some(([name, value]) => name.startsWith("tls-") && value !== undefined);
  if (!asksForTls) return undefined;
  if (cert === undefined || key === undefined) throw new UsageError("TLS needs both --tls-cert and --tls-key");
  return {
    cert: readPem("--tls-cert", cert),
    key: readPem("--tls-key", key),
    ca: ca === undefined ? undefined : readPem("--tls-ca", ca),
    requireClientCertificate: flags["tls-require-client-certificate"] === true,
    port: port(flags, "tls-port", DEFAULT_PORTS.tlsPort),
    webServicePort: port(flags, "tls-web-service-port", DEFAULT_PORTS.tlsWebServicePort),
  };
}

function tokenOptions(flags: FlagValues): TokenAuthenticationOptions | undefined {
  const { "token-secret": secret, "token-public-key": publicKey } = flags;
  if (secret === undefined && publicKey === undefined) return undefined;
  const base64 = /^data:;base64,(.+)$/s.exec(secret ?? "")?.[1];
  return {
    secretKey: base64 ?? (secret === undefined ? undefined : readKey("--token-secret", secret)),
    publicKey: publicKey === undefined ? undefined : readKey("--token-public-key", publicKey),
  };
}

function readPem(flag: string, source: string): string {
  const bytes = readKey(flag, source);
  try {
    return pemText(bytes, source.startsWith("data:") ? flag : `${flag} ${source}`);
  } catch (cause) {
    throw new UsageError(reasonOf(cause), { cause });
  }
}

/** Reads a key or certificate from a path, a `file:` or base64 `data:` URL, or `env:NAME`. */
function readKey(flag: string, source: string): Buffer {
  const base64 = /^data:[^,]*base64,(.*)$/s.exec(source)?.[1];
  if (base64 !== undefined) return Buffer.from(base64, "base64");
  if (source.startsWith("env:")) {
    const value = process.env[source.slice("env:".length)];
    if (!value) throw new UsageError(`${flag} names an environment variable that is unset or empty`);
    return Buffer.from(value);
  }
  const path = source.replace(/^file:(?:\/\/)?/, "");
  try {
    return readFileSync(source.startsWith("file:///") && !existsSync(path) ? new URL(source) : path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // The argument may be the key itself, so print only what looks like a path.
    const from = /^(file:|\.{0,2}\/.{0,30}$)|^[^,]*\.[a-z]{3}$/.test(source) ? ` from ${JSON.stringify(source)}` : "";
    const reason = code === "ENOENT" ? "no such file" : code;
    throw new UsageError(`${flag} cannot be read${from}: ${reason}. Pass a file, env:NAME or data:;base64,TEXT`);
  }
}

function settings(flags: FlagValues): BrokerOptions["config"] {
  const config: Record<string, unknown> = {};
  if (flags.partitions !== undefined) {
    config["allowAutoTopicCreationType"] = "partitioned";
    config["defaultNumPartitions"] = parseIntegerFlag("--partitions", flags.partitions, 1, 10_000);
  }
  for (const text of flags.set ?? []) {
    const [, name, value] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
    if (name === undefined || value === undefined) {
      throw new UsageError(`--set must be NAME=VALUE, got ${JSON.stringify(text)}`);
    }
    config[name.trim()] = setting(name.trim(), value.trim());
  }
  return config;
}

/** Parses a value as the type of the setting's default. Invalid values stay strings, which the broker rejects. */
function setting(name: string, text: string): unknown {
  const defaultValue: unknown = Object.entries(DEFAULT_BROKER_CONFIG).find(([known]) => known === name)?.[1];
  if (typeof defaultValue === "boolean" && /^(true|false)$/i.test(text)) return text.toLowerCase() === "true";
  if (typeof defaultValue === "number" && /^\d+$/.test(text)) return Number(text);
  if (typeof defaultValue === "object") {
    try {
      return parseJson(text, "none");
    } catch (cause) {
      throw new UsageError(`--set ${name}: ${(cause as Error).message}`, { cause });
    }
  }
  return text;
}
