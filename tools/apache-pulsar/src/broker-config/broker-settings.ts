import type { TlsFiles } from "../tls/tls-files.ts";
import { createToken } from "../token.ts";
import { passwordFile } from "./password-file.ts";
import type { Settings } from "./properties-text.ts";

/** The TLS ports are set only when TLS is enabled. */
export interface BrokerPorts {
  readonly binary: number;
  readonly http: number;
  readonly binaryTls?: number | undefined;
  readonly httpTls?: number | undefined;
}

/** Resolved TLS, authentication and authorization settings. */
export interface BrokerSecurity {
  readonly tls: TlsFiles | undefined;
  readonly requireClientCertificate: boolean;
  /** Use a client certificate's common name as its role. */
  readonly authenticateByCertificate: boolean;
  /** Token signing secret, if token authentication is enabled. */
  readonly tokenSecret: Buffer | undefined;
  /** Passwords by user name. */
  readonly users?: Readonly<Record<string, string>> | undefined;
  /** Enforce per-namespace permissions. */
  readonly authorization: boolean;
}

/** The superuser role. */
export const adminRole = "admin";

/** The listener for brokers, and for clients that don't request one. */
const internalListener = "own";

/** Settings shared by standalone and cluster brokers. Enables every client-visible feature. */
export const featureSettings: Settings = {
  bindAddress: "127.0.0.1",
  advertisedAddress: "127.0.0.1",
  webSocketServiceEnabled: true,
  allowAutoTopicCreation: true,
  allowAutoTopicCreationType: "non-partitioned",
  brokerDeleteInactiveTopicsEnabled: false,
  managedLedgerDefaultEnsembleSize: 1,
  managedLedgerDefaultWriteQuorum: 1,
  managedLedgerDefaultAckQuorum: 1,
  acknowledgmentAtBatchIndexLevelEnabled: true,
  transactionCoordinatorEnabled: true,
  // With more threads, two topics that load concurrently can block for 30 s on one transaction snapshot. Creating
  // topics with 16 partitions beside a few transactions shows that within two minutes.
  numTransactionReplayThreadPoolSize: 1,
  systemTopicEnabled: true,
  topicLevelPoliciesEnabled: true,
  exposingBrokerEntryMetadataToClientEnabled: true,
  brokerEntryMetadataInterceptors:
    "org.apache.pulsar.common.intercept.AppendBrokerTimestampMetadataInterceptor,org.apache.pulsar.common.intercept.AppendIndexMetadataInterceptor",
  // Must be set on both broker and bookie, or 5 MiB chunks hang.
  nettyMaxFrameSizeBytes: 5_253_120,
  // The shutdown quiet period is derived from this. With the default of 60 s, every stop takes 5 s.
  brokerShutdownTimeoutMs: 10_000,
};

/** Apache Pulsar 4.0's own values for the features that the launcher and the embedded broker change. */
export const defaultSettings = {
  acknowledgmentAtBatchIndexLevelEnabled: false,
  transactionCoordinatorEnabled: false,
  webSocketServiceEnabled: false,
  brokerDeleteInactiveTopicsEnabled: true,
  exposingBrokerEntryMetadataToClientEnabled: false,
  brokerEntryMetadataInterceptors: "",
} as const;

/** Returns a broker's port, TLS and authentication settings. */
export function accessSettings(ports: BrokerPorts, security: BrokerSecurity): Settings {
  return {
    brokerServicePort: ports.binary,
    webServicePort: ports.http,
    ...tlsSettings(ports, security),
    ...authenticationSettings(security),
  };
}

/**
 * Returns the settings for additional advertised listeners.
 *
 * @param listeners service URLs by listener name
 */
export function listenerSettings(ports: BrokerPorts, listeners: Readonly<Record<string, string>> = {}): Settings {
  const others = Object.entries(listeners).map(([name, url]) => `${name}:${url}`);
  if (others.length === 0) return {};
  const own = [`${internalListener}:pulsar://127.0.0.1:${ports.binary}`];
  if (ports.binaryTls !== undefined) own.push(`${internalListener}:pulsar+ssl://127.0.0.1:${ports.binaryTls}`);
  return { internalListenerName: internalListener, advertisedListeners: [...own, ...others].join(",") };
}

function tlsSettings(ports: BrokerPorts, security: BrokerSecurity): Settings {
  const { tls } = security;
  if (tls === undefined || ports.binaryTls === undefined || ports.httpTls === undefined) return {};
  return {
    brokerServicePortTls: ports.binaryTls,
    webServicePortTls: ports.httpTls,
    tlsCertificateFilePath: tls.server.certFile,
    tlsKeyFilePath: tls.server.keyFile,
    tlsTrustCertsFilePath: tls.caFile,
    brokerClientTrustCertsFilePath: tls.caFile,
    tlsRequireTrustedClientCertOnConnect: security.requireClientCertificate,
  };
}

function authenticationSettings(security: BrokerSecurity): Settings {
  const { tokenSecret, users } = security;
  if (tokenSecret === undefined) return {};
  const others = [
    ...(security.authenticateByCertificate
      ? ["org.apache.pulsar.broker.authentication.AuthenticationProviderTls"]
      : []),
    ...(users === undefined ? [] : ["org.apache.pulsar.broker.authentication.AuthenticationProviderBasic"]),
  ];
  return {
    ...tokenSettings(tokenSecret, adminRole, others),
    ...(users === undefined ? {} : { basicAuthConf: toDataUrl(passwordFile(users)) }),
    authorizationEnabled: security.authorization,
    superUserRoles: adminRole,
  };
}

/** Returns the settings of a broker or proxy that accepts tokens, and connects to brokers as `role`. */
export function tokenSettings(secret: Buffer, role: string, otherProviders: readonly string[] = []): Settings {
  const providers = ["org.apache.pulsar.broker.authentication.AuthenticationProviderToken", ...otherProviders];
  return {
    authenticationEnabled: true,
    authenticationProviders: providers.join(","),
    tokenSecretKey: toDataUrl(secret),
    brokerClientAuthenticationPlugin: "org.apache.pulsar.client.impl.auth.AuthenticationToken",
    brokerClientAuthenticationParameters: `token:${createToken(secret, role)}`,
  };
}

function toDataUrl(content: string | Buffer): string {
  return `data:;base64,${Buffer.from(content).toString("base64")}`;
}
