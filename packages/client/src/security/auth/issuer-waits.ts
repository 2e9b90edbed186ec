// A silent OAuth 2.0 issuer outlasts the connection timeout, so its own error comes too late to explain the delay.
import type { Authentication } from "./authentication.ts";

const waits: WeakMap<Authentication, number> = new WeakMap();

export function trackIssuerWait<T>(authentication: Authentication, token: Promise<T>): Promise<T> {
  const add = (count: number) => waits.set(authentication, (waits.get(authentication) ?? 0) + count);
  add(1);
  return token.finally(() => add(-1));
}

/** Returns an issuer outage while a caller is waiting for a token. */
export function silentIssuerOf(authentication: Authentication): Error | undefined {
  if (!waits.get(authentication)) return undefined;
  const message = "the OAuth 2.0 issuer has not responded, so check its status, issuerUrl and the network";
  return Object.assign(new Error(message), { isIssuerOutage: true });
}
