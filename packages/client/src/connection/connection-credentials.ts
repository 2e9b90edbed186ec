import { encodeCommand, type FeatureFlags } from "@pulsewire/protocol";
import { formatServiceHost, type Timer, withDeadline } from "@pulsewire/protocol/internal";
import { TimeoutError } from "../errors.ts";
import { reportFailedRenewal } from "../faults/background-faults.ts";
import type { AuthenticationRequest } from "../security/auth/authentication.ts";
import { notifyRejected, requestAuthData } from "../security/auth/request-credentials.ts";
import { CLIENT_VERSION, PROTOCOL_VERSION } from "../util/client-version.ts";
import { type BrokerAddress, isProxied } from "./broker-address.ts";
import type { Connection, ConnectionOptions } from "./connection.ts";

// Brokers send this challenge to restart authentication, regardless of the method.
const REFRESH = Buffer.from("PulsarAuthRefresh");
// By default the broker waits a minute before it closes the connection.
const RETRY_MS = 1000;

// The same flags as the Java client. Only brokers set supports_topic_watchers.
const CLIENT_FEATURES: FeatureFlags = {
  supportsAuthRefresh: true,
  supportsBrokerEntryMetadata: true,
  supportsPartialProducer: true,
  supportsGetPartitionedMetadataWithoutAutoCreation: true,
  supportsReplDedupByLidAndEid: true,
};

/** Encodes the frames that carry a connection's credentials, during the handshake and when they expire. */
export class ConnectionCredentials {
  readonly #address: BrokerAddress;
  readonly #options: ConnectionOptions;
  readonly #closed: AbortSignal;
  /** Identifies this connection to the Authentication. */
  readonly #connection: object = Object.freeze({});
  #last: AuthenticationRequest | undefined;
  #retryTimer: Timer | undefined;
  /** Incremented to cancel the refresh in progress. */
  #epoch = 0;

  constructor(address: BrokerAddress, options: ConnectionOptions, closed: AbortSignal) {
    this.#address = address;
    this.#options = options;
    this.#closed = closed;
  }

  /** Encodes CONNECT. Rejects like {@link requestAuthData}. */
  async encodeConnect(): Promise<Uint8Array> {
    const { authentication, description } = this.#options;
    const authData = await this.#authData(undefined, this.#closed);
    return encodeCommand("CONNECT", {
      clientVersion: description === undefined ? CLIENT_VERSION : `${CLIENT_VERSION}-${description}`,
      authMethodName: authentication.methodName,
      authData,
      protocolVersion: PROTOCOL_VERSION,
      proxyToBrokerUrl: isProxied(this.#address) ? formatServiceHost(this.#address.logical) : undefined,
      featureFlags: CLIENT_FEATURES,
    });
  }

  /** Encodes the AUTH_RESPONSE for a challenge. Rejects like {@link requestAuthData}. */
  async encodeResponse(challenge: Uint8Array | undefined, signal: AbortSignal = this.#closed): Promise<Uint8Array> {
    const authData = await this.#authData(challenge, signal);
    return encodeCommand("AUTH_RESPONSE", {
      clientVersion: CLIENT_VERSION,
      protocolVersion: PROTOCOL_VERSION,
      response: { authMethodName: this.#options.authentication.methodName, authData },
    });
  }

  /** Call when the broker rejects the last credential. */
  onRefused(): void {
    if (this.#last !== undefined) notifyRejected(this.#options.authentication, this.#last);
  }

  /**
   * Responds to the AUTH_CHALLENGE sent when credentials expire, superseding any earlier one. Retries every second
   * until it succeeds or the broker closes the connection. Other traffic is not blocked.
   */
  refresh(challenge: Uint8Array | undefined, connection: Connection): void {
    this.stopRefresh();
    void this.#refresh(challenge, connection, this.#epoch);
  }

  stopRefresh(): void {
    this.#epoch += 1;
    this.#options.clock.clearTimeout(this.#retryTimer);
  }

  async #refresh(challenge: Uint8Array | undefined, connection: Connection, epoch: number): Promise<void> {
    const { connectionTimeoutMs: timeoutMs, clock, logger } = this.#options;
    const onTimeout = (): Error => new TimeoutError(`timed out after ${timeoutMs} ms`);
    const deadline = { signal: this.#closed, timeoutMs, onTimeout, clock };
    try {
      const frame = await withDeadline(deadline, (signal) => this.encodeResponse(challenge, signal));
      if (epoch === this.#epoch) connection.write(frame);
    } catch (error) {
      if (epoch !== this.#epoch) return;
      reportFailedRenewal(logger, "failed to refresh credentials, retrying", { error });
      this.#retryTimer = clock.setTimeout(() => this.refresh(challenge, connection), RETRY_MS);
    }
  }

  #authData(challenge: Uint8Array | undefined, signal: AbortSignal): Promise<Uint8Array> {
    const isFirstStep = challenge === undefined || REFRESH.equals(challenge);
    this.#last = {
      host: this.#address.physical.host,
      challenge: isFirstStep ? undefined : challenge,
      connection: this.#connection,
      ca: this.#options.target.tls.ca,
      signal,
    };
    return requestAuthData(this.#options.authentication, this.#last);
  }
}
