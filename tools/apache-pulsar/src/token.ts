import { createHmac } from "node:crypto";
import { LauncherError } from "./errors.ts";

export interface TokenOptions {
  /** Token lifetime. Use 0 or less for an expired token. Default: no expiry. */
  readonly expiresInMs?: number | undefined;
}

/** Creates an HS256 JWT. The broker uses the subject as the role. */
export function createToken(secret: Buffer, subject: string, options: TokenOptions = {}): string {
  if (subject === "") throw new LauncherError("INVALID_OPTION", "the token subject must be a non-empty string");
  const nowMs = Date.now();
  const claims = {
    sub: subject,
    iat: Math.floor(nowMs / 1000),
    ...(options.expiresInMs === undefined ? {} : { exp: Math.floor((nowMs + options.expiresInMs) / 1000) }),
  };
  const signed = `${encode({ alg: "HS256", typ: "JWT" })}.${encode(claims)}`;
  return `${signed}.${createHmac("sha256", secret).update(signed).digest("base64url")}`;
}

function encode(part: object): string {
  return Buffer.from(JSON.stringify(part)).toString("base64url");
}
