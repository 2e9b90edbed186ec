import type { createPublicKey, KeyObject } from "node:crypto";
import { ProtocolError } from "../errors.ts";
import { crypto } from "../on-demand.ts";

const MAC_KEY_BYTES = 16;
/** HMAC-SHA1. */
const MAC_BYTES = 20;
/** The MAC covers the bit length of the encoding parameter, which is absent. */
const NO_PARAMETER_LENGTH = Buffer.alloc(8);
const UNCOMPRESSED_POINT = 0x04;

/**
 * Wraps a data key with ECIES as the Java client does: ephemeral ECDH, KDF2 with SHA-1, XOR and HMAC-SHA1, with no
 * extra parameters.
 *
 * | part | size |
 * | --- | --- |
 * | ephemeral public point, uncompressed | 65 for P-256 |
 * | data key XOR keystream | same as the data key |
 * | MAC of the previous part | 20 |
 */
export function wrapByEcies(publicKey: KeyObject, dataKey: Uint8Array): Uint8Array {
  const namedCurve = publicKey.asymmetricKeyDetails?.namedCurve;
  if (namedCurve === undefined) throw new ProtocolError("ENCRYPTION_FAILED", "the public key must use a named curve");
  const ephemeral = crypto().generateKeyPairSync("ec", { namedCurve });
  const point = pointOf(spkiOf(ephemeral.publicKey));
  const secret = crypto().diffieHellman({ privateKey: ephemeral.privateKey, publicKey });
  const { macKey, stream } = deriveKeys(point, secret, dataKey.length);
  const masked = xor(dataKey, stream);
  return Buffer.concat([point, masked, computeMac(macKey, masked)]);
}

/** Reverses {@link wrapByEcies}. The caller converts `node:crypto` errors to ProtocolError. */
export function unwrapByEcies(privateKey: KeyObject, wrapped: Uint8Array): Uint8Array {
  const spki = spkiOf(crypto().createPublicKey(privateKey as unknown as Parameters<typeof createPublicKey>[0]));
  const pointBytes = pointOf(spki).length;
  if (wrapped.length <= pointBytes + MAC_BYTES || wrapped[0] !== UNCOMPRESSED_POINT) {
    throw new ProtocolError(
      "INVALID_ENCRYPTION",
      "wrapped data key is too short, or does not start with a curve point",
    );
  }
  const point = wrapped.subarray(0, pointBytes);
  const masked = wrapped.subarray(pointBytes, wrapped.length - MAC_BYTES);
  // Build the sender's ephemeral key by replacing the point in our own SPKI, which preserves the curve parameters.
  const ephemeral = crypto().createPublicKey({
    key: Buffer.concat([spki.subarray(0, spki.length - pointBytes), point]),
    format: "der",
    type: "spki",
  });
  const secret = crypto().diffieHellman({ privateKey, publicKey: ephemeral });
  const { macKey, stream } = deriveKeys(point, secret, masked.length);
  if (!crypto().timingSafeEqual(computeMac(macKey, masked), wrapped.subarray(wrapped.length - MAC_BYTES))) {
    throw new ProtocolError("DECRYPTION_FAILED", "cannot decrypt the data key: wrong private key or corrupt data");
  }
  return xor(masked, stream);
}

/** Derives the MAC key, then the keystream, with KDF2-SHA1 over the ephemeral point and shared secret. */
function deriveKeys(
  point: Uint8Array,
  secret: Uint8Array,
  streamBytes: number,
): { readonly macKey: Uint8Array; readonly stream: Uint8Array } {
  const blocks: Uint8Array[] = [];
  const counter = Buffer.alloc(4);
  for (let made = 0; made < MAC_KEY_BYTES + streamBytes; made += 20) {
    counter.writeUInt32BE(blocks.length + 1);
    blocks.push(crypto().createHash("sha1").update(point).update(secret).update(counter).digest());
  }
  const derived = Buffer.concat(blocks);
  return {
    macKey: derived.subarray(0, MAC_KEY_BYTES),
    stream: derived.subarray(MAC_KEY_BYTES, MAC_KEY_BYTES + streamBytes),
  };
}

function computeMac(macKey: Uint8Array, masked: Uint8Array): Uint8Array {
  return crypto().createHmac("sha1", macKey).update(masked).update(NO_PARAMETER_LENGTH).digest();
}

function xor(bytes: Uint8Array, stream: Uint8Array): Uint8Array {
  return bytes.map((byte, i) => byte ^ (stream[i] ?? 0));
}

function spkiOf(key: KeyObject): Uint8Array {
  return key.export({ format: "der", type: "spki" });
}

/** The public point at the end of a SubjectPublicKeyInfo: SEQUENCE { algorithm SEQUENCE, BIT STRING { 0, point } }. */
function pointOf(spki: Uint8Array): Uint8Array {
  const algorithmAt = contentOf(spki, 0).start;
  const bits = contentOf(spki, contentOf(spki, algorithmAt).end);
  return spki.subarray(bits.start + 1, bits.end);
}

/** Returns the content bounds of a DER element. The input comes from Node and is trusted. */
function contentOf(der: Uint8Array, at: number): { readonly start: number; readonly end: number } {
  const first = der[at + 1] ?? 0;
  if (first < 0x80) return { start: at + 2, end: at + 2 + first };
  const lengthBytes = first & 0x7f;
  let length = 0;
  for (let i = 0; i < lengthBytes; i++) length = length * 256 + (der[at + 2 + i] ?? 0);
  const start = at + 2 + lengthBytes;
  return { start, end: start + length };
}
