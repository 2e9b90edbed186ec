/** An authenticated identity. */
export interface Principal {
  readonly role: string;
  /** Credential expiry in epoch milliseconds, or undefined if it never expires. */
  readonly expiresAtMs: number | undefined;
}
