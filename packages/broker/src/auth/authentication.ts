import { ServerError } from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import { ServerFailure } from "../server-failure.ts";
import type { Clock } from "../util/clock.ts";
import type { AuthenticationOptions } from "./authentication-options.ts";
import { type BasicVerifier, createBasicVerifier } from "./basic-verifier.ts";
import { InternalTokens } from "./internal-tokens.ts";
import type { Principal } from "./principal.ts";
import { createTokenVerifier, type TokenVerifier } from "./token-verifier.ts";

export interface PeerCertificate {
  /** Common name of the verified client certificate, if any. */
  readonly commonName: string | undefined;
}

/** Checks the credentials of CONNECT, AUTH_RESPONSE and HTTP requests. Accepts any configured method. */
export class Authentication {
  /** False if no method is configured. Callers then skip authentication. */
  readonly isEnabled: boolean;
  readonly #verifyToken: TokenVerifier | undefined;
  readonly #verifyBasic: BasicVerifier | undefined;
  readonly #acceptsCertificates: boolean;
  readonly #internalTokens = new InternalTokens();

  /** @throws BrokerError INVALID_OPTIONS if a key is invalid */
  constructor(options: AuthenticationOptions | undefined, clock: Clock) {
    const { token, basic, tls = false } = options ?? {};
    this.isEnabled = token !== undefined || basic !== undefined || tls;
    this.#verifyToken = token && createTokenVerifier(token, clock);
    this.#verifyBasic = basic && createBasicVerifier(basic.users);
    this.#acceptsCertificates = tls;
  }

  /** @throws ServerFailure AuthenticationError */
  authenticate(method: string, data: Buffer, peer: PeerCertificate): Promise<Principal> | Principal {
    switch (method) {
      case "token":
        return this.#byToken(data.toString("utf8"));
      case "basic":
        return this.#byPassword(data.toString("utf8"));
      case "tls":
        return this.#byCertificate(peer);
      default:
        throw methodNotEnabled(method);
    }
  }

  /** Uses the `Authorization` header (Bearer or Basic) or the client certificate. @throws ServerFailure */
  authenticateHttp(authorization: string | undefined, peer: PeerCertificate): Promise<Principal> | Principal {
    if (authorization === undefined && !this.#acceptsCertificates) throw failure("the request has no credentials");
    if (authorization === undefined) return this.#byCertificate(peer);
    const [, scheme = "", credential = ""] = /^(\S+)\s+(.*)$/s.exec(authorization.trim()) ?? [];
    switch (scheme.toLowerCase()) {
      case "bearer":
        return this.#byToken(credential.trim());
      case "basic":
        return this.#byPassword(Buffer.from(credential, "base64").toString("utf8"));
      default:
        throw failure("the Authorization header is neither Bearer nor Basic");
    }
  }

  /**
   * Returns a token that lets the WebSocket gateway connect on behalf of a TLS-authenticated client. It is valid for
   * the broker's lifetime. Returns undefined if TLS authentication is disabled or the peer sent no certificate.
   */
  internalTokenFor({ commonName }: PeerCertificate): string | undefined {
    return this.#acceptsCertificates && commonName !== undefined ? this.#internalTokens.of(commonName) : undefined;
  }

  async #byToken(token: string): Promise<Principal> {
    const role = this.#internalTokens.roleOf(token);
    if (role !== undefined) return { role, expiresAtMs: undefined };
    if (this.#verifyToken === undefined) throw methodNotEnabled("token");
    try {
      return await this.#verifyToken(token);
    } catch (error) {
      throw failure(reasonOf(error));
    }
  }

  #byPassword(credential: string): Principal {
    if (this.#verifyBasic === undefined) throw methodNotEnabled("basic");
    const principal = this.#verifyBasic(credential);
    if (principal === undefined) throw failure("invalid username or password");
    return principal;
  }

  #byCertificate({ commonName }: PeerCertificate): Principal {
    if (!this.#acceptsCertificates) throw methodNotEnabled("tls");
    if (commonName === undefined) throw failure("no trusted client certificate");
    return { role: commonName, expiresAtMs: undefined };
  }
}

function methodNotEnabled(method: string): ServerFailure {
  return failure(`authentication method ${JSON.stringify(method.slice(0, 40))} is not enabled`);
}

function failure(reason: string): ServerFailure {
  return new ServerFailure(ServerError.AuthenticationError, `Authentication failed: ${reason}`, 401);
}
