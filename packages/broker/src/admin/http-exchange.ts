import type { PeerCertificate } from "../auth/authentication.ts";
import type { AdvertisedListener } from "../options/broker-options.ts";
import type { JsonValue } from "../storage/storage.ts";

/** A request as it came from a listener, read to its end. */
export interface HttpRequest {
  readonly method: string;
  /** Path and query as they were sent. */
  readonly target: string;
  readonly authorization: string | undefined;
  /** The X-Original-Principal header, in which a proxy names its client. */
  readonly originalPrincipal?: string | undefined;
  readonly peer: PeerCertificate;
  readonly body: Buffer;
  /** True when it came over TLS: redirects stay there. */
  readonly isSecure: boolean;
  /** Front of the broker that it came to. */
  readonly brokerId: number;
  /** Its addresses by listener name. */
  readonly advertisedListeners: Readonly<Record<string, AdvertisedListener>>;
}

/** What is answered. */
export interface HttpResponse {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
}

/** A request that has found its route. */
export interface AdminRequest extends HttpRequest {
  readonly query: URLSearchParams;
  /** Who asks; undefined without authentication. */
  readonly role: string | undefined;
  /** A variable part of the path, decoded. It is there when the route's pattern has it. */
  param(name: string): string;
}

/** Nothing to say, all is well. */
export const NO_CONTENT: HttpResponse = { status: 204 };

/** Pulsar answers so where a value is not set. */
export const EMPTY_OK: HttpResponse = { status: 200 };

/** A JSON answer. */
export function json(value: JsonValue, status = 200): HttpResponse {
  return { status, headers: { "content-type": "application/json" }, body: JSON.stringify(value) };
}

/** A bare text, which Pulsar labels as JSON all the same. */
export function bareText(body: string): HttpResponse {
  return { status: 200, headers: { "content-type": "application/json" }, body };
}
