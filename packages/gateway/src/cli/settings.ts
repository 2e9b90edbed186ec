import { createSecureContext, type SecureContextOptions } from "node:tls";
import { createAuthentication, type Logger } from "@pulsewire/client";
import { UsageError } from "@pulsewire/protocol/internal";
import { type PassCredentialsOptions, passCredentials } from "../clients/pass-credentials.ts";
import type { GatewayOptions } from "../options/gateway-options.ts";
import { keyReaderFromFiles } from "../options/key-files.ts";
import { allowTopicsFromFlags } from "./allow-flags.ts";
import { type FlagValues, integerFlag, pemFlag } from "./flags.ts";
import type { ListenOptions } from "./listen.ts";

const MAX_INT32 = 2 ** 31 - 1;

export interface Settings {
  readonly gateway: GatewayOptions;
  readonly listen: ListenOptions;
}

/** @throws UsageError */
export function settingsFromFlags(flags: FlagValues, logger: Logger): Settings {
  const { "tls-cert": cert, "tls-key": key } = flags;
  if ((cert === undefined) !== (key === undefined)) throw new UsageError("TLS needs both --tls-cert and --tls-key");
  return {
    gateway: {
      client: passCredentials(clientOptions(flags, logger)),
      allowTopics: allowTopicsFromFlags(flags),
      maxSessions: integerFlag(flags, "max-sessions", 1, MAX_INT32),
      maxTextFrameSizeBytes: integerFlag(flags, "max-text-frame", 1, MAX_INT32),
      sessionIdleTimeoutMs: integerFlag(flags, "idle-timeout", 1, MAX_INT32),
      maxSessionAgeMs: integerFlag(flags, "max-session-age", 0, MAX_INT32),
      pingIntervalMs: integerFlag(flags, "ping-interval", 0, MAX_INT32),
      cryptoKeyReader: keyReader(flags),
      servesStatistics: flags.statistics,
      logger,
    },
    listen: {
      host: flags.host ?? "127.0.0.1",
      port: integerFlag(flags, "port", 0, 65_535) ?? 8080,
      tls: cert === undefined ? undefined : listenerTls(flags),
    },
  };
}

function listenerTls(flags: FlagValues): ListenOptions["tls"] {
  const [cert, key] = [pemFlag(flags, "tls-cert"), pemFlag(flags, "tls-key")];
  if (!cert || !isUsable({ cert })) throw new UsageError("--tls-cert must hold a PEM certificate");
  if (!key || !isUsable({ cert, key })) {
    throw new UsageError("--tls-key must hold the PEM private key of --tls-cert, without a passphrase");
  }
  return { cert, key };
}

function isUsable(options: SecureContextOptions): boolean {
  try {
    createSecureContext(options);
    return true;
  } catch {
    return false;
  }
}

function keyReader(flags: FlagValues): GatewayOptions["cryptoKeyReader"] {
  const { "crypto-public-key": publicKeys, "crypto-private-key": privateKeys } = flags;
  if (publicKeys === undefined && privateKeys === undefined) return undefined;
  try {
    return keyReaderFromFiles({ publicKeys, privateKeys });
  } catch (cause) {
    throw new UsageError((cause as Error).message, { cause });
  }
}

function clientOptions(flags: FlagValues, logger: Logger): PassCredentialsOptions {
  const { "service-url": serviceUrl, "geo-replication": geoReplication, token } = flags;
  if (serviceUrl === undefined) throw new UsageError("--service-url is required, e.g. pulsar://localhost:6650");
  if (geoReplication !== undefined && geoReplication !== "standby" && geoReplication !== "independent") {
    throw new UsageError("--geo-replication must be standby or independent");
  }
  const ca = pemFlag(flags, "tls-trust-certs");
  return {
    serviceUrl,
    geoReplication,
    description: "websocket",
    logger,
    ...(ca === undefined ? {} : { tls: { ca } }),
    ...(token === undefined ? {} : { authentication: createAuthentication("token", token) }),
  };
}
