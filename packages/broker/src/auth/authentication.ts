/** An authenticated identity. */
export interface Principal {
  readonly role: string;
  /** Credential expiry in epoch milliseconds, or undefined if it never expires. */
  readonly expiresAtMs: number | undefined;
}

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
