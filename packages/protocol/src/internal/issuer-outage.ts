import { nodeProcess } from "../host/node.ts";

/** The authentication has its own backoff, so most retries do not reach the issuer. */
export const TOKEN_RETRY_MS = 200;

/** Whether an error or one of its causes means that an OAuth 2.0 issuer is unreachable, failing or overloaded. */
export function isIssuerOutage(error: unknown, maxCauses = 4): boolean {
  // A page has no OAuth 2.0 client of ours.
  if (!nodeProcess) return false;
  const { isIssuerOutage: isOutage, cause } = Object(error) as { isIssuerOutage?: unknown; cause?: unknown };
  return isOutage === true || (maxCauses > 0 && isIssuerOutage(cause, maxCauses - 1));
}
