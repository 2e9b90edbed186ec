/** Returns a secret id with which a server finds a client's previous connection. */
export function createSessionId(): string {
  // `randomUUID` is missing on pages without HTTPS.
  return crypto.getRandomValues(new Uint32Array(4)).join("-");
}
