import { fromBase64, pemText } from "@pulsewire/protocol/internal";
import { CryptoError } from "../errors.ts";

const SEQUENCE = 0x30;
const BIT_STRING = 0x03;
const OCTET_STRING = 0x04;
const VERSION_0 = [0x02, 0x01, 0x00];
/** The DER of the `rsaEncryption` algorithm identifier. */
const RSA_ALGORITHM = [0x30, 0x0d, 0x06, 0x09, 0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x01, 0x01, 0x05, 0x00];

/** Converts a PEM key to the DER that WebCrypto imports: SPKI if public, PKCS#8 if private. Throws for any other text. */
export function readRsaKey(pem: string | Uint8Array, kind: "PUBLIC" | "PRIVATE"): Uint8Array {
  const block = new RegExp(`-----BEGIN (RSA )?${kind} KEY-----([^-]+)-----END`);
  const [, pkcs1, body = "?"] = block.exec(pemText(pem, `the ${kind.toLowerCase()} key`)) ?? [];
  const der = fromBase64(body.replace(/\s/g, ""));
  if (der === undefined) {
    throw new CryptoError(`the key must be a PEM-encoded RSA ${kind.toLowerCase()} key without a passphrase`);
  }
  if (pkcs1 === undefined) return der;
  // PKCS#1, which OpenSSL 1 writes, is the bare key without its algorithm.
  const fields =
    kind === "PUBLIC"
      ? [...RSA_ALGORITHM, ...element(BIT_STRING, [0, ...der])]
      : [...VERSION_0, ...RSA_ALGORITHM, ...element(OCTET_STRING, [...der])];
  return Uint8Array.from(element(SEQUENCE, fields));
}

/** Encodes a DER element of 128 to 65,535 bytes, which covers keys of 1024 bits and more. */
function element(tag: number, content: readonly number[]): number[] {
  const { length } = content;
  return [tag, ...(length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255]), ...content];
}
