import { type EncryptedDataKey, type EncryptionContext, type Message, PulsarError } from "@pulsewire/client";
import { withoutIdentity } from "@pulsewire/client/internal";
import { isNonPersistent } from "@pulsewire/protocol/internal";
import { type EncryptionContextJson, formatDelivery, formatTimestamp } from "@pulsewire/protocol/websocket";
import type { Peer } from "../peer/peer.ts";
import type { DeliveryWindow } from "./delivery-window.ts";

export interface DeliveryLoopOptions {
  readonly peer: Peer;
  readonly window: DeliveryWindow;
  readonly receive: () => Promise<Message<Uint8Array>>;
  /** Called with each message before it is sent. */
  readonly onMessage?: ((message: Message<Uint8Array>, id: string) => void) | undefined;
  /** Called when receiving fails permanently. */
  readonly onFailed: (error: PulsarError) => void;
}

/** Sends messages to a client, respecting its delivery window and socket backpressure. */
export class DeliveryLoop {
  readonly #options: DeliveryLoopOptions;
  #isRunning = false;
  #isStopped = false;
  #delivered = 0;

  constructor(options: DeliveryLoopOptions) {
    this.#options = options;
  }

  /** Number of messages sent, including redeliveries. */
  get delivered(): number {
    return this.#delivered;
  }

  /** Resumes delivery. Call whenever the window may have opened. */
  run(): void {
    if (this.#isRunning || !this.#options.window.isOpen) return;
    this.#isRunning = true;
    // `#isRunning` stays true after an error, so a failed loop never restarts.
    this.#deliver().catch((error: unknown) => this.#onError(error));
  }

  /** Ends delivery. A receive that is already waiting still delivers its message, whose ack timeout would run otherwise. */
  stop(): void {
    this.#isStopped = true;
  }

  async #deliver(): Promise<void> {
    const { peer, window, receive, onMessage } = this.#options;
    while (window.isOpen && peer.isOpen && !this.#isStopped) {
      const message = await receive();
      const id = message.messageId.toBase64();
      onMessage?.(message, id);
      window.onDelivered(isNonPersistent(message.topic) ? undefined : id);
      peer.send(toText(message, id));
      this.#delivered += 1;
      const caughtUp = peer.caughtUp();
      if (caughtUp !== undefined) await caughtUp;
    }
    this.#isRunning = false;
  }

  #onError(error: unknown): void {
    if (!PulsarError.isPulsarError(error)) this.#options.peer.end(1011, "internal error");
    else if (error.code !== "ALREADY_CLOSED") this.#options.onFailed(error);
  }
}

function toText(message: Message<Uint8Array>, messageId: string): string {
  const { data, properties, publishTime, redeliveryCount, eventTime, key, encryptionContext } = message;
  return formatDelivery({
    messageId,
    payload: data.toString("base64"),
    properties: withoutIdentity(properties),
    publishTime: formatTimestamp(publishTime),
    redeliveryCount,
    eventTime: eventTime === undefined ? undefined : formatTimestamp(eventTime),
    // Omitted when the gateway has decrypted the message.
    encryptionContext: encryptionContext?.isDecryptionFailed === true ? toContextJson(encryptionContext) : undefined,
    key,
  });
}

function toContextJson(context: EncryptionContext): EncryptionContextJson {
  const { keys, param, compressionType, uncompressedMessageSize, batchSize = null } = context;
  const toKey = ({ value, metadata }: EncryptedDataKey): EncryptionContextJson["keys"][string] => ({
    keyValue: value.toString("base64"),
    metadata,
  });
  return {
    keys: Object.fromEntries(Array.from(keys, ([name, key]) => [name, toKey(key)])),
    param: param.toString("base64"),
    compressionType,
    uncompressedMessageSize,
    batchSize,
  };
}
