import { type Authentication, NotSupportedError } from "@pulsewire/client";

/** Athenz parameters for authenticating with a service key. */
export interface AthenzConfig {
  tenantDomain: string;
  tenantService: string;
  providerDomain: string;
  privateKey: string;
  ztsUrl: string;
  keyId?: string | undefined;
  principalHeader?: string | undefined;
  roleHeader?: string | undefined;
  caCert?: string | undefined;
  /** @deprecated */
  tokenExpirationTime?: string | undefined;
}

/** Athenz parameters for authenticating with an X.509 certificate. */
export interface AthenzX509Config {
  providerDomain: string;
  privateKey: string;
  x509CertChain: string;
  ztsUrl: string;
  roleHeader?: string | undefined;
  caCert?: string | undefined;
}

/** Athenz authentication is not supported. The constructor takes the official client's parameters and throws. */
export class AuthenticationAthenz implements Authentication {
  readonly methodName = "athenz";

  /** @throws NotSupportedError always */
  constructor(_params: string | AthenzConfig | AthenzX509Config) {
    throw new NotSupportedError(
      "Athenz is not supported: pass the role token from your ZTS client through a custom Authentication (see the README)",
    );
  }

  getAuthData(): Uint8Array {
    return new Uint8Array();
  }
}
