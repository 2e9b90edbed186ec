import { createHash, timingSafeEqual } from "node:crypto";
import type { Principal } from "./principal.ts";

/** Returns the principal for a username and password, or undefined if they are invalid. */
export type BasicVerifier = (credential: string) => Principal | undefined;

/** Verifies `user:password`. An unknown user takes as long to reject as a wrong password. */
export function createBasicVerifier(users: Readonly<Record<string, string>>): BasicVerifier {
  const digests = new Map(Object.entries(users).map(([user, password]) => [user, digest(password)]));
  const dummyDigest = digest("");
  return (credential) => {
    const colon = credential.indexOf(":");
    if (colon < 1) return undefined;
    const user = credential.slice(0, colon);
    const known = digests.get(user);
    const isMatch = timingSafeEqual(digest(credential.slice(colon + 1)), known ?? dummyDigest);
    return isMatch && known !== undefined ? { role: user, expiresAtMs: undefined } : undefined;
  };
}

// Hashing gives `timingSafeEqual` inputs of equal length.
function digest(password: string): Buffer {
  return createHash("sha256").update(password, "utf8").digest();
}
