import type { EncryptionContextJson } from "@pulsewire/protocol/websocket";
import { CryptoError } from "../errors.ts";
import type { DecryptedMessage } from "./message.ts";

/** Decrypts the messages of a consumer: see MessageDecryption. */
export interface MessageDecryptor {
  /**
   * Gives back the message, or all messages of a batch.
   *
   * @throws anything; the message is then treated as `cryptoFailureAction` says
   */
  decrypt(payload: Uint8Array, context: EncryptionContextJson): Promise<readonly DecryptedMessage[]>;
}

/** A message was decrypted but not decompressed. A consumer with the right codec may read it, so it is never discarded. */
export class DecompressionError extends CryptoError {}
