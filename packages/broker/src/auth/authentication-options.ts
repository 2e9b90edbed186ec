/** Options for JSON Web Token authentication. Requires `secretKey` or `publicKey`. */
export interface TokenAuthenticationOptions {
  /** Key for HS256, HS384 and HS512, as bytes or a base64 string. */
  readonly secretKey?: string | Uint8Array | undefined;
  /** Key for RS256, RS384, RS512, ES256 and so on, as a PEM string or DER bytes (SubjectPublicKeyInfo). */
  readonly publicKey?: string | Uint8Array | undefined;
  /** The claim that contains the role. Default: `sub`. */
  readonly roleClaim?: string | undefined;
  /** The audience that the `aud` claim must contain. Default: not checked. */
  readonly audience?: string | undefined;
}

/** The enabled authentication methods. A client may use any of them. */
export interface AuthenticationOptions {
  readonly token?: TokenAuthenticationOptions | undefined;
  /** Passwords by username. The username is the role. */
  readonly basic?: { readonly users: Readonly<Record<string, string>> } | undefined;
  /** Uses the common name of a verified client certificate as the role. Requires `tls.ca`. Default: false. */
  readonly tls?: boolean | undefined;
}
