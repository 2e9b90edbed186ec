import type { DataKeys } from "../../crypto/data-keys.ts";
import { LetterEncryption } from "../../crypto/letter-encryption.ts";
import type { Message } from "../../message.ts";
import type { ProducerMessage } from "../../producer/producer-message.ts";
import { ReceivedMessage } from "../inbox/received-message.ts";
import { LetterProducer, type LetterProducerSettings } from "./letter-producer.ts";

/**
 * Publishes copies of messages to one topic. Unless the options of its producer choose an encryption, copies of encrypted
 * messages go by a producer of their own, which encrypts them for the same recipients.
 */
export class LetterBox {
  readonly #producer: LetterProducer;
  readonly #encrypting: LetterProducer;
  readonly #hasOwnKeys: boolean;

  constructor(settings: LetterProducerSettings, dataKeys: DataKeys | undefined) {
    const { options } = settings;
    this.#producer = new LetterProducer(settings);
    this.#hasOwnKeys = options.encryptionKeys !== undefined;
    this.#encrypting = new LetterProducer({
      ...settings,
      encryption: new LetterEncryption(dataKeys),
      options: {
        ...options,
        name: options.name === undefined ? undefined : `${options.name}-encrypted`,
        batchingEnabled: false,
        encryptionKeys: undefined,
        cryptoKeyReader: undefined,
      },
    });
  }

  /** Publishes the copy of a message; resolves with its receipt. Rejects as `createProducer` and `send` do. */
  async send<T>(letter: ProducerMessage<Uint8Array>, message: Message<T>): Promise<void> {
    const { encryptionContext } = message;
    // Ciphertext that this consumer could not decrypt is unreadable without its original data keys.
    const keepsKeys = encryptionContext !== undefined && (encryptionContext.isDecryptionFailed || !this.#hasOwnKeys);
    if (keepsKeys) await this.#encrypting.send(letter, ReceivedMessage.entryOf(message));
    else await this.#producer.send(letter);
  }

  /** Closes the producers. @param drain whether letters without a receipt are still waited for */
  async close(drain: boolean): Promise<void> {
    await Promise.all([this.#producer.close(drain), this.#encrypting.close(drain)]);
  }
}
