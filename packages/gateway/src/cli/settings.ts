import { type Logger, TokenAuthentication } from "@pulsewire/client";
import { UsageError } from "@pulsewire/protocol/internal";
import { type PassCredentialsOptions, passCredentials } from "../clients/pass-credentials.ts";
import type { GatewayOptions } from "../options/gateway-options.ts";
import { keyReaderFromFiles } from "../options/key-files.ts";
import { type FlagValues, fileFlag, integerFlag } from "./flags.ts";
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
      maxSessions: integerFlag(flags, "max-sessions", 1, MAX_INT32),
      maxTextFrameSizeBytes: integerFlag(flags, "max-text-frame", 1, MAX_INT32),
      sessionIdleTimeoutMs: integerFlag(flags, "idle-timeout", 1, MAX_INT32),
      pingIntervalMs: integerFlag(flags, "ping-interval", 0, MAX_INT32),
      cryptoKeyReader: keyReader(flags),
      servesStatistics: flags.statistics,
      logger,
    },
    listen: {
      host: flags.host ?? "127.0.0.1",
      port: integerFlag(flags, "port", 0, 65_535) ?? 8080,
      tls: cert === undefined ? undefined : { cert: fileFlag(flags, "tls-cert"), key: fileFlag(flags, "tls-key") },
    },
  };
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
  const { "service-url": serviceUrl, token } = flags;
  if (serviceUrl === undefined) throw new UsageError("--service-url is required, e.g. pulsar://localhost:6650");
  const ca = fileFlag(flags, "tls-trust-certs");
  // Read the file on each connect, since the token may have been rotated.
  const source = token?.startsWith("file:") === true ? () => fileFlag(flags, "token")?.trim() ?? "" : token;
  return {
    serviceUrl,
    description: "websocket",
    logger,
    ...(ca === undefined ? {} : { tls: { ca } }),
    ...(source === undefined ? {} : { authentication: new TokenAuthentication(source) }),
  };
}
