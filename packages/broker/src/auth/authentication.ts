import { ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import type { Clock } from "../util/clock.ts";
import type { AuthenticationOptions } from "./authentication-options.ts";
import { createBasicVerifier } from "./basic-verifier.ts";
import { InternalTokens } from "./internal-tokens.ts";
import type { Principal } from "./principal.ts";
import { createTokenVerifier } from "./token-verifier.ts";

export interface PeerCertificate {
  /** Common name of the verified client certificate, if any. */
  readonly commonName: string | undefined;
}

/** Checks the credentials of CONNECT, AUTH_RESPONSE and HTTP requests. */
export interface Authentication {
  readonly isEnabled: boolean;
  /** @throws ServerFailure AuthenticationError */
  authenticate(method: string, data: Buffer, peer: PeerCertificate): Promise<Principal> | Principal;
  /** Uses the `Authorization` header (Bearer or Basic) or the client certificate. @throws ServerFailure */
  authenticateHttp(authorization: string | undefined, peer: PeerCertificate): Promise<Principal> | Principal;
  /**
   * Returns a token that lets the WebSocket gateway connect on behalf of a TLS-authenticated client. It is valid for
   * the broker's lifetime. Returns undefined if TLS authentication is disabled or the peer sent no certificate.
   */
  internalTokenFor(peer: PeerCertificate): string | undefined;
}

const AUTHENTICATION_DISABLED: Authentication = {
  isEnabled: false,
  authenticate: () => ({ role: "", expiresAtMs: undefined }),
  authenticateHttp: () => ({ role: "", expiresAtMs: undefined }),
  internalTokenFor: () => undefined,
};

/**
 * Accepts credentials for any configured method. Authentication is disabled if none is configured.
 *
 * @throws BrokerError INVALID_OPTIONS if a key is invalid
 */
export function createAuthentication(options: AuthenticationOptions | undefined, clock: Clock): Authentication {
  const { token, basic, tls = false } = options ?? {};
  if (token === undefined && basic === undefined && !tls) return AUTHENTICATION_DISABLED;
  const verifyToken = token === undefined ? undefined : createTokenVerifier(token, clock);
  const verifyBasic = basic === undefined ? undefined : createBasicVerifier(basic.users);

  const internalTokens = new InternalTokens();
  const byToken = async (text: string): Promise<Principal> => {
    const role = internalTokens.roleOf(text);
    if (role !== undefined) return { role, expiresAtMs: undefined };
    if (verifyToken === undefined) throw methodNotEnabled("token");
    try {
      return await verifyToken(text);
    } catch (error) {
      throw failure(error instanceof Error ? error.message : String(error));
    }
  };
  const byPassword = (text: string): Principal => {
    if (verifyBasic === undefined) throw methodNotEnabled("basic");
    const principal = verifyBasic(text);
    if (principal === undefined) throw failure("invalid username or password");
    return principal;
  };
  const byCertificate = ({ commonName }: PeerCertificate): Principal => {
    if (!tls) throw methodNotEnabled("tls");
    if (commonName === undefined) throw failure("no trusted client certificate");
    return { role: commonName, expiresAtMs: undefined };
  };

  return {
    isEnabled: true,
    authenticate: (method, data, peer) => {
      switch (method) {
        case "token":
          return byToken(data.toString("utf8"));
        case "basic":
          return byPassword(data.toString("utf8"));
        case "tls":
          return byCertificate(peer);
        default:
          throw methodNotEnabled(method);
      }
    },
    authenticateHttp: (authorization, peer) => {
      if (authorization === undefined) return byCertificate(peer);
      const [, scheme = "", credential = ""] = /^(\S+)\s+(.*)$/s.exec(authorization.trim()) ?? [];
      switch (scheme.toLowerCase()) {
        case "bearer":
          return byToken(credential.trim());
        case "basic":
          return byPassword(Buffer.from(credential, "base64").toString("utf8"));
        default:
          throw failure("the Authorization header is neither Bearer nor Basic");
      }
    },
    internalTokenFor: ({ commonName }) => (tls && commonName !== undefined ? internalTokens.of(commonName) : undefined),
  };
}

function methodNotEnabled(method: string): ServerFailure {
  return failure(`authentication method ${JSON.stringify(method.slice(0, 40))} is not enabled`);
}

function failure(reason: string): ServerFailure {
  return new ServerFailure(ServerError.AuthenticationError, `Authentication failed: ${reason}`, 401);
}
