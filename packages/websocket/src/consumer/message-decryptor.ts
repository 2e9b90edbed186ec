import type { EncryptionContextJson } from "@pulsewire/protocol/websocket";
import { CryptoError } from "../errors.ts";
import type { DecryptedMessage } from "./message.ts";

/** Decrypts a consumer's messages. Implemented by MessageDecryption. */
export interface MessageDecryptor {
  /**
   * Returns the decrypted message, or every message in a batch.
   *
   * @throws any error, which triggers `cryptoFailureAction`
   */
  decrypt(payload: Uint8Array, context: EncryptionContextJson): Promise<readonly DecryptedMessage[]>;
}

/** A message was decrypted but not decompressed. A consumer with the right codec may read it, so it is never discarded. */
export class DecompressionError extends CryptoError {}
