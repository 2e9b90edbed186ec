/** Size of generated data keys (AES-256). */
export const DATA_KEY_BYTES = 32;
/** Size of the initialisation vector, `encryption_param` in the metadata. */
export const ENCRYPTION_IV_BYTES = 12;
/** Size of the authentication tag that follows the ciphertext. */
export const ENCRYPTION_TAG_BYTES = 16;
