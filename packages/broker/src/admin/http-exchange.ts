import type { PeerCertificate } from "../auth/authentication.ts";
import type { AdvertisedListener } from "../options/broker-options.ts";
import type { JsonValue } from "../storage/storage.ts";

/** An HTTP request with a fully buffered body. */
export interface HttpRequest {
  readonly method: string;
  /** Raw path and query string. */
  readonly target: string;
  readonly authorization: string | undefined;
  /** The X-Original-Principal header, in which a proxy names its client. */
  readonly originalPrincipal?: string | undefined;
  /** The X-Pulsar-ListenerName header, with which a gateway selects the listener of a lookup. */
  readonly listenerName?: string | undefined;
  readonly peer: PeerCertificate;
  readonly body: Buffer;
  /** Whether the request used TLS. Redirects keep the scheme. */
  readonly isSecure: boolean;
  /** The broker that received the request. */
  readonly brokerId: number;
  /** That broker's addresses, by listener name. */
  readonly advertisedListeners: Readonly<Record<string, AdvertisedListener>>;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
}

export const NO_CONTENT: HttpResponse = { status: 204 };

/** Pulsar's response for an unset value. */
export const EMPTY_OK: HttpResponse = { status: 200 };

export function json(value: JsonValue, status = 200): HttpResponse {
  return { status, headers: { "content-type": "application/json" }, body: JSON.stringify(value) };
}

/** Pulsar labels plain-text responses as JSON. */
export function textResponse(body: string): HttpResponse {
  return { status: 200, headers: { "content-type": "application/json" }, body };
}
