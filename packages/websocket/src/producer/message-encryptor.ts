/** An encrypted payload and its initialization vector. */
export interface EncryptedPayload {
  readonly payload: Uint8Array;
  /** The initialization vector. */
  readonly param: Uint8Array;
}

/** Encrypts a producer's messages. Implemented by MessageEncryption. */
export interface MessageEncryptor {
  /** Returns the wrapped data key for the `encryptionKeys` query parameter. Called once per session. */
  encryptionKeys(): Promise<string>;
  encrypt(payload: Uint8Array): Promise<EncryptedPayload>;
}
