import type { Clock } from "@pulsewire/protocol/internal";

/** Times are on the monotonic clock. */
export interface AccessToken {
  readonly text: string;
  /** Undefined if the token's lifetime is unknown. */
  readonly renewAtMs: number | undefined;
  readonly expiresAtMs: number | undefined;
}

// Like the Java client, refresh after 90% of the lifetime.
const REFRESH_RATIO = 0.9;

/**
 * Parses a token response. Without `expires_in`, falls back to the `exp` claim if the token is a JWT.
 *
 * @throws TypeError, which never quotes the response
 */
export function readAccessToken(response: Readonly<Record<string, unknown>>, clock: Clock): AccessToken {
  const { access_token: text, expires_in: expiresIn } = response;
  if (typeof text !== "string" || !/^\S+$/.test(text)) throw new TypeError("the token response has no access_token");
  const lifetimeMs = toLifetimeMs(expiresIn) ?? jwtLifetimeMs(text, clock.now());
  if (lifetimeMs === undefined) return { text, renewAtMs: undefined, expiresAtMs: undefined };
  const now = clock.monotonicNow();
  return { text, renewAtMs: now + lifetimeMs * REFRESH_RATIO, expiresAtMs: now + lifetimeMs };
}

function toLifetimeMs(expiresIn: unknown): number | undefined {
  // Some servers send the number as a string.
  const seconds = typeof expiresIn === "string" && expiresIn !== "" ? Number(expiresIn) : expiresIn;
  return typeof seconds === "number" && seconds > 0 ? seconds * 1000 : undefined;
}

function jwtLifetimeMs(token: string, nowMs: number): number | undefined {
  try {
    const claims: unknown = JSON.parse(Buffer.from(token.split(".")[1] ?? "", "base64url").toString("utf8"));
    const exp = typeof claims === "object" && claims !== null && "exp" in claims ? claims.exp : undefined;
    return typeof exp === "number" ? Math.max(0, exp * 1000 - nowMs) : undefined;
  } catch {
    // The token need not be a JWT.
    return undefined;
  }
}
