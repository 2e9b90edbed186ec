import { adminRole, type BrokerSecurity } from "../broker-config/broker-settings.ts";
import { LauncherError } from "../errors.ts";
import type { TlsFiles } from "../tls/tls-files.ts";
import { createToken, type TokenOptions } from "../token.ts";

/** Client credentials for an instance. */
export interface InstanceAccess {
  /** Certificates, undefined without TLS. */
  readonly tls: TlsFiles | undefined;
  /** Token for the `admin` role, undefined without `auth`. */
  readonly adminToken: string | undefined;
  /** The secret that signs tokens, in Base64. Undefined without `auth`. */
  readonly tokenSecret: string | undefined;
  /** Creates a token for a role. Throws `INVALID_STATE` if the instance was started without `auth`. */
  token(subject: string, options?: TokenOptions): string;
}

export function createAccess(security: BrokerSecurity): InstanceAccess {
  const { tls, tokenSecret } = security;
  return {
    tls,
    adminToken: tokenSecret === undefined ? undefined : createToken(tokenSecret, adminRole),
    tokenSecret: tokenSecret?.toString("base64"),
    token: (subject, options) => {
      if (tokenSecret === undefined)
        throw new LauncherError("INVALID_STATE", "the broker was started without auth: true");
      return createToken(tokenSecret, subject, options);
    },
  };
}
