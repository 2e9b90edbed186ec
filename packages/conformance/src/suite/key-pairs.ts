import { generateKeyPairSync } from "node:crypto";

/** A key pair in PEM: SPKI and PKCS#8. */
export interface KeyPair {
  readonly publicKey: string;
  readonly privateKey: string;
}

const publicKeyEncoding = { type: "spki", format: "pem" } as const;
const privateKeyEncoding = { type: "pkcs8", format: "pem" } as const;

/** Generates a 2048-bit RSA key pair, which every client supports. */
export function createRsaKeyPair(): KeyPair {
  return generateKeyPairSync("rsa", { modulusLength: 2048, publicKeyEncoding, privateKeyEncoding });
}

/** Generates a P-256 key pair. */
export function createCurveKeyPair(): KeyPair {
  return generateKeyPairSync("ec", { namedCurve: "P-256", publicKeyEncoding, privateKeyEncoding });
}
