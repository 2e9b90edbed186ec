import type { Settings } from "../broker-config/properties-text.ts";
import type { PrepareOptions } from "../prepare.ts";
import type { TlsFilesOptions } from "../tls/tls-files.ts";

export interface TlsOptions extends TlsFilesOptions {
  /** Require a client certificate signed by the instance's CA. Default: false. */
  readonly requireClientCertificate?: boolean | undefined;
  /** Use a client certificate's common name as its role. Also enables token authentication. Default: false. */
  readonly authenticate?: boolean | undefined;
}

/** Options shared by standalone and cluster instances. `timeoutMs` excludes the first run's downloads. */
export interface StartOptions extends PrepareOptions {
  /**
   * Directory for configuration, data and logs. It is kept on close, and existing data is reused. Default: a temporary
   * directory that is removed on close.
   */
  readonly dir?: string | undefined;
  /** Keep the temporary directory on close. Default: false. */
  readonly keep?: boolean | undefined;
  /** Settings as in `broker.conf`, overriding all others. Default: none. */
  readonly config?: Settings | undefined;
  /** Also listen on TLS ports, using generated certificates. Default: false. */
  readonly tls?: boolean | TlsOptions | undefined;
  /** Require token authentication. Create tokens with the instance's `token()`. Default: false. */
  readonly auth?: boolean | undefined;
  /** Passwords by user name, which is also the role. Also enables token authentication. Default: none. */
  readonly users?: Readonly<Record<string, string>> | undefined;
  /** Enforce permissions, with `admin` as the only superuser. Implies `auth`. Default: false. */
  readonly authorization?: boolean | undefined;
  /** Maximum heap size per broker, in MiB. Default: 768. */
  readonly heapMb?: number | undefined;
  /** Maximum direct memory per broker, in MiB. Default: 768. */
  readonly directMemoryMb?: number | undefined;
  /** Extra JVM arguments, which take precedence. Default: none. */
  readonly jvmArgs?: readonly string[] | undefined;
}

export interface StandaloneOptions extends StartOptions {
  /** Binary protocol port. Default: 0, which picks a free port. */
  readonly port?: number | undefined;
  /** Admin and WebSocket port. Default: 0, which picks a free port. */
  readonly httpPort?: number | undefined;
  /** Binary protocol TLS port. Requires `tls`. Default: 0, which picks a free port. */
  readonly tlsPort?: number | undefined;
  /** Admin and WebSocket TLS port. Requires `tls`. Default: 0, which picks a free port. */
  readonly httpsPort?: number | undefined;
  /** Advertised service URLs by listener name. Default: none. */
  readonly advertisedListeners?: Readonly<Record<string, string>> | undefined;
}
