import type { PemSource } from "./pem-source.ts";

/** A client certificate and its private key. */
export interface TlsIdentity {
  /** The certificate chain, leaf first. */
  readonly cert: PemSource;
  /** The certificate's private key. */
  readonly key: PemSource;
  /** The key's passphrase, if it has one. */
  readonly passphrase?: string | undefined;
}
