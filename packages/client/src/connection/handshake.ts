import {
  type Command,
  type CommandConnected,
  DEFAULT_MAX_MESSAGE_SIZE_BYTES,
  encodeCommand,
  type FeatureFlags,
} from "@pulsewire/protocol";
import { ConnectError, type PulsarError } from "../errors.ts";
import { type BrokerAddress, formatHostPort, isProxied } from "./broker-address.ts";
import { CLIENT_VERSION, PROTOCOL_VERSION } from "./client-version.ts";
import type { ConnectionCredentials } from "./connection-credentials.ts";
import { fromServerError } from "./server-errors.ts";

/** Negotiated connection parameters. */
export interface HandshakeResult {
  readonly serverVersion: string;
  readonly protocolVersion: number;
  readonly maxMessageSizeBytes: number;
  readonly features: FeatureFlags;
}

export interface HandshakeOptions {
  readonly address: BrokerAddress;
  readonly credentials: ConnectionCredentials;
  /** Appended to the client version. */
  readonly description?: string | undefined;
  readonly signal: AbortSignal;
  readonly write: (frame: Uint8Array) => void;
  /** Either this or {@link HandshakeOptions.onFailed} is called once, before the next frame is processed. */
  readonly onConnected: (result: HandshakeResult) => void;
  readonly onFailed: (error: PulsarError) => void;
  /** Reports the current handshake phase for the timeout message. */
  readonly onWaitingFor: (what: string) => void;
}

// The same flags as the Java client. Only brokers set supports_topic_watchers.
const CLIENT_FEATURES: FeatureFlags = {
  supportsAuthRefresh: true,
  supportsBrokerEntryMetadata: true,
  supportsPartialProducer: true,
  supportsGetPartitionedMetadataWithoutAutoCreation: true,
  supportsReplDedupByLidAndEid: true,
};

/**
 * Runs the handshake: CONNECT, any number of AUTH_CHALLENGE and AUTH_RESPONSE rounds, then CONNECTED. The caller
 * enforces the timeout.
 */
export class Handshake {
  readonly #options: HandshakeOptions;
  #isDone = false;

  constructor(options: HandshakeOptions) {
    this.#options = options;
  }

  /** Sends CONNECT once the credentials are available. */
  async start(): Promise<void> {
    const { credentials, address, description, signal, write } = this.#options;
    try {
      const authData = await this.#whileWaiting(credentials.get(undefined, signal));
      if (this.#isDone) return;
      write(
        encodeCommand("CONNECT", {
          clientVersion: description === undefined ? CLIENT_VERSION : `${CLIENT_VERSION}-${description}`,
          authMethodName: credentials.methodName,
          authData,
          protocolVersion: PROTOCOL_VERSION,
          proxyToBrokerUrl: isProxied(address) ? formatHostPort(address.logical) : undefined,
          featureFlags: CLIENT_FEATURES,
        }),
      );
    } catch (error) {
      this.#fail(error as PulsarError);
    }
  }

  onCommand(command: Command): void {
    if (command.type === "CONNECTED") this.#onConnected(command.body);
    else if (command.type === "AUTH_CHALLENGE") void this.#respond(command.body.challenge?.authData);
    else if (command.type === "ERROR") this.#onError(fromServerError(command.body.error, command.body.message));
    else this.#fail(new ConnectError(`the broker sent ${command.type} before CONNECTED`));
  }

  /** Cancels the handshake. No more frames are sent and no callback fires. */
  stop(): void {
    this.#isDone = true;
  }

  #onConnected({ serverVersion, protocolVersion, maxMessageSize, featureFlags }: CommandConnected): void {
    if (this.#isDone) return;
    this.#isDone = true;
    this.#options.onConnected({
      serverVersion,
      protocolVersion: protocolVersion ?? 0,
      maxMessageSizeBytes:
        maxMessageSize !== undefined && maxMessageSize > 0 ? maxMessageSize : DEFAULT_MAX_MESSAGE_SIZE_BYTES,
      features: featureFlags ?? {},
    });
  }

  #onError(error: PulsarError): void {
    this.#fail(error);
    if (error.code === "AUTHENTICATION") this.#options.credentials.onRefused();
  }

  #fail(error: PulsarError): void {
    if (this.#isDone) return;
    this.#isDone = true;
    this.#options.onFailed(error);
  }

  async #respond(challenge: Uint8Array | undefined): Promise<void> {
    const { credentials, signal, write } = this.#options;
    try {
      const frame = await this.#whileWaiting(credentials.encodeResponse(challenge, signal));
      if (!this.#isDone) write(frame);
    } catch (error) {
      this.#fail(error as PulsarError);
    }
  }

  async #whileWaiting(response: Promise<Uint8Array>): Promise<Uint8Array> {
    const { credentials, onWaitingFor } = this.#options;
    onWaitingFor(`${credentials.methodName} credentials for`);
    const data = await response;
    onWaitingFor("the handshake with");
    return data;
  }
}
