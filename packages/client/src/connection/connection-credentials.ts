import { encodeCommand } from "@pulsewire/protocol";
import type { Authentication, AuthenticationRequest } from "../security/auth/authentication.ts";
import { notifyRejected, requestAuthData } from "../security/auth/request-credentials.ts";
import { CLIENT_VERSION, PROTOCOL_VERSION } from "./client-version.ts";

// Brokers send this challenge to restart authentication, regardless of the method.
const REFRESH = Buffer.from("PulsarAuthRefresh");

/** Runs the authentication exchange for one connection. */
export class ConnectionCredentials {
  readonly #authentication: Authentication;
  readonly #host: string;
  /** Identifies this connection to the Authentication. */
  readonly #connection: object = Object.freeze({});
  #last: AuthenticationRequest | undefined;

  constructor(authentication: Authentication, host: string) {
    this.#authentication = authentication;
    this.#host = host;
  }

  get methodName(): string {
    return this.#authentication.methodName;
  }

  /** Returns the auth data for CONNECT or a challenge. Rejects like {@link requestAuthData}. */
  get(challenge: Uint8Array | undefined, signal: AbortSignal): Promise<Uint8Array> {
    const isFirstStep = challenge === undefined || REFRESH.equals(challenge);
    this.#last = {
      host: this.#host,
      challenge: isFirstStep ? undefined : challenge,
      connection: this.#connection,
      signal,
    };
    return requestAuthData(this.#authentication, this.#last);
  }

  /** Encodes the AUTH_RESPONSE for a challenge. Rejects like {@link get}. */
  async encodeResponse(challenge: Uint8Array | undefined, signal: AbortSignal): Promise<Uint8Array> {
    const authData = await this.get(challenge, signal);
    return encodeCommand("AUTH_RESPONSE", {
      clientVersion: CLIENT_VERSION,
      protocolVersion: PROTOCOL_VERSION,
      response: { authMethodName: this.methodName, authData },
    });
  }

  /** Call when the broker rejects the last credential. */
  onRefused(): void {
    if (this.#last !== undefined) notifyRejected(this.#authentication, this.#last);
  }
}
