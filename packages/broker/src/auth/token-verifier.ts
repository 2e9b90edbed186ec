import { createPublicKey, type KeyObject } from "node:crypto";
import type { JWTPayload } from "jose";
import { BrokerError } from "../errors.ts";
import type { Clock } from "../util/clock.ts";
import type { TokenAuthenticationOptions } from "./authentication-options.ts";
import type { Principal } from "./principal.ts";

const HMAC_ALGORITHMS = ["HS256", "HS384", "HS512"];
const RSA_ALGORITHMS = ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512"];
const CURVE_ALGORITHMS: Readonly<Record<string, string>> = {
  prime256v1: "ES256",
  secp384r1: "ES384",
  secp521r1: "ES512",
};

/** Resolves with the token's principal. Rejects if the token is invalid. */
export type TokenVerifier = (token: string) => Promise<Principal>;

/**
 * Verifies the signature, `exp`, `nbf` and the audience, using the broker's clock. Each key is restricted to its own
 * algorithm family so that a public key is never used as an HMAC secret.
 *
 * @throws BrokerError INVALID_OPTIONS if a key is invalid
 */
export function createTokenVerifier(options: TokenAuthenticationOptions, clock: Clock): TokenVerifier {
  const keys = new Map<string, Uint8Array | KeyObject>();
  if (options.secretKey !== undefined) {
    const secret = readSecret(options.secretKey);
    for (const algorithm of HMAC_ALGORITHMS) keys.set(algorithm, secret);
  }
  if (options.publicKey !== undefined) {
    const key = readPublicKey(options.publicKey);
    for (const algorithm of algorithmsOf(key)) keys.set(algorithm, key);
  }
  if (keys.size === 0) throw new BrokerError("INVALID_OPTIONS", "authentication.token requires secretKey or publicKey");
  const { audience, roleClaim = "sub" } = options;
  const algorithms = [...keys.keys()];

  return async (token) => {
    // Load lazily: importing jose noticeably slows startup for brokers that do not use tokens.
    const { jwtVerify } = await import("jose");
    const { payload } = await jwtVerify(token, ({ alg }) => keyOf(keys, alg), {
      algorithms,
      currentDate: new Date(clock.now()),
      ...(audience === undefined ? {} : { audience }),
    });
    return {
      role: roleOf(payload, roleClaim),
      expiresAtMs: payload.exp === undefined ? undefined : payload.exp * 1000,
    };
  };
}

function keyOf(keys: ReadonlyMap<string, Uint8Array | KeyObject>, algorithm: string): Uint8Array | KeyObject {
  const key = keys.get(algorithm);
  if (key === undefined) throw new Error(`no key is configured for ${algorithm}`);
  return key;
}

function roleOf(payload: JWTPayload, claim: string): string {
  const value: unknown = Object.hasOwn(payload, claim) ? payload[claim] : undefined;
  const role: unknown = Array.isArray(value) ? value[0] : value;
  if (typeof role !== "string" || role === "") throw new Error(`the token has no role in the claim ${claim}`);
  return role;
}

function readSecret(secret: string | Uint8Array): Uint8Array {
  const bytes = typeof secret === "string" ? Buffer.from(secret, "base64") : Uint8Array.from(secret);
  if (bytes.length === 0) throw new BrokerError("INVALID_OPTIONS", "authentication.token.secretKey must not be empty");
  return bytes;
}

function readPublicKey(key: string | Uint8Array): KeyObject {
  try {
    if (typeof key === "string") return createPublicKey(key);
    const bytes = Buffer.from(key);
    // A PEM key read from a file arrives as bytes.
    if (bytes.includes("-----BEGIN")) return createPublicKey(bytes);
    return createPublicKey({ key: bytes, format: "der", type: "spki" });
  } catch (cause) {
    throw new BrokerError("INVALID_OPTIONS", "authentication.token.publicKey is not a valid public key", { cause });
  }
}

function algorithmsOf(key: KeyObject): readonly string[] {
  if (key.asymmetricKeyType === "rsa") return RSA_ALGORITHMS;
  const algorithm =
    key.asymmetricKeyType === "ed25519" ? "EdDSA" : CURVE_ALGORITHMS[key.asymmetricKeyDetails?.namedCurve ?? ""];
  if (algorithm !== undefined) return [algorithm];
  throw new BrokerError("INVALID_OPTIONS", "authentication.token.publicKey has an unsupported key type");
}
