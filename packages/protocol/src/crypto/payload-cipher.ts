import type { KeyObject } from "node:crypto";
import { ProtocolError } from "../errors.ts";
import { crypto } from "../on-demand.ts";
import { DATA_KEY_BYTES, ENCRYPTION_IV_BYTES, ENCRYPTION_TAG_BYTES } from "./sizes.ts";

const KEY_SIZES = new Map([
  [16, "aes-128-gcm"],
  [24, "aes-192-gcm"],
  [32, "aes-256-gcm"],
] as const);

/** IVs are generated in bulk, because one `randomBytes` call costs more than encrypting a small payload. */
const IV_POOL_SIZE = 256;
let ivs = new Uint8Array(0);
let ivsUsedBytes = 0;

/** Generates a random data key. One key can encrypt many messages, each with its own IV. */
export function createDataKey(): Uint8Array {
  return crypto().randomBytes(DATA_KEY_BYTES);
}

/** Generates a random initialisation vector. Never reuse one with the same data key. */
export function createEncryptionIv(): Uint8Array {
  if (ivsUsedBytes === ivs.length) {
    ivs = crypto().randomBytes(ENCRYPTION_IV_BYTES * IV_POOL_SIZE);
    ivsUsedBytes = 0;
  }
  ivsUsedBytes += ENCRYPTION_IV_BYTES;
  return ivs.subarray(ivsUsedBytes - ENCRYPTION_IV_BYTES, ivsUsedBytes);
}

/**
 * Encrypts a payload, batch container or chunk after compression, using AES-GCM without additional data. Returns the
 * ciphertext followed by the 16-byte tag.
 *
 * @throws ProtocolError `ENCRYPTION_FAILED` if the key or IV has the wrong size
 */
export function encryptPayload(dataKey: Uint8Array | KeyObject, iv: Uint8Array, plain: Uint8Array): Uint8Array {
  const algorithm = algorithmFor(dataKey);
  if (algorithm === undefined) throw new ProtocolError("ENCRYPTION_FAILED", "data key must be 16, 24 or 32 bytes");
  if (iv.length !== ENCRYPTION_IV_BYTES) throw new ProtocolError("ENCRYPTION_FAILED", wrongIv(iv));
  const cipher = crypto().createCipheriv(algorithm, dataKey, iv);
  return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

/**
 * Decrypts a payload encrypted by {@link encryptPayload} or another Pulsar client.
 *
 * @throws ProtocolError `INVALID_ENCRYPTION` for invalid sizes, `DECRYPTION_FAILED` for a wrong key or corrupt data
 */
export function decryptPayload(dataKey: Uint8Array | KeyObject, iv: Uint8Array, payload: Uint8Array): Uint8Array {
  const algorithm = algorithmFor(dataKey);
  if (algorithm === undefined) throw new ProtocolError("INVALID_ENCRYPTION", "data key must be 16, 24 or 32 bytes");
  if (iv.length !== ENCRYPTION_IV_BYTES) throw new ProtocolError("INVALID_ENCRYPTION", wrongIv(iv));
  const tagAt = payload.length - ENCRYPTION_TAG_BYTES;
  if (tagAt < 0) {
    throw new ProtocolError(
      "INVALID_ENCRYPTION",
      `encrypted payload of ${payload.length} bytes is shorter than the authentication tag`,
    );
  }
  try {
    const decipher = crypto().createDecipheriv(algorithm, dataKey, iv, { authTagLength: ENCRYPTION_TAG_BYTES });
    decipher.setAuthTag(payload.subarray(tagAt));
    const plain = decipher.update(payload.subarray(0, tagAt));
    // In GCM mode this produces no output and only verifies the tag.
    decipher.final();
    return plain;
  } catch (cause) {
    throw new ProtocolError("DECRYPTION_FAILED", "cannot decrypt the payload: wrong key or corrupt data", {
      cause,
    });
  }
}

function algorithmFor(dataKey: Uint8Array | KeyObject): "aes-128-gcm" | "aes-192-gcm" | "aes-256-gcm" | undefined {
  const size = dataKey instanceof Uint8Array ? dataKey.length : dataKey.symmetricKeySize;
  return size === 16 || size === 24 || size === 32 ? KEY_SIZES.get(size) : undefined;
}

function wrongIv(iv: Uint8Array): string {
  return `initialisation vector must be ${ENCRYPTION_IV_BYTES} bytes, got ${iv.length}`;
}
