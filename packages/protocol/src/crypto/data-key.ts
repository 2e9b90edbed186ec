import type { KeyObject } from "node:crypto";
import { ProtocolError } from "../errors.ts";
import { pemText } from "../internal/pem.ts";
import { reasonOf } from "../internal/reason-of.ts";
import { crypto } from "../on-demand.ts";
import { unwrapByEcies, wrapByEcies } from "./ecies.ts";

/** All Pulsar clients use OAEP with SHA-1 and MGF1-SHA-1. */
const oaep = (key: KeyObject) => ({ key, padding: crypto().constants.RSA_PKCS1_OAEP_PADDING, oaepHash: "sha1" });

/** Some tools write a separate curve parameters block before the key. */
const PARAMETERS_BLOCK = /-----BEGIN EC PARAMETERS-----[^-]*-----END EC PARAMETERS-----\s*/g;

/**
 * Parses an RSA or EC public key from PEM: SPKI, PKCS#1 or a certificate.
 *
 * @throws ProtocolError `INVALID_ENCRYPTION`
 */
export function readEncryptionPublicKey(pem: string | Uint8Array): KeyObject {
  return readKey("public", pem, crypto().createPublicKey);
}

/**
 * Parses an unencrypted RSA or EC private key from PEM: PKCS#8, PKCS#1 or SEC1.
 *
 * @throws ProtocolError `INVALID_ENCRYPTION`
 */
export function readEncryptionPrivateKey(pem: string | Uint8Array): KeyObject {
  return readKey("private", pem, crypto().createPrivateKey);
}

function readKey(kind: "public" | "private", pem: string | Uint8Array, create: (text: string) => KeyObject): KeyObject {
  let key: KeyObject;
  try {
    key = create(pemText(pem, "it").replace(PARAMETERS_BLOCK, ""));
  } catch (cause) {
    throw new ProtocolError("INVALID_ENCRYPTION", `${kind} key cannot be read as PEM: ${reasonOf(cause)}`, { cause });
  }
  familyOf(key);
  return key;
}

/**
 * Encrypts a data key for one recipient, producing `encryption_keys[].value`. RSA keys use OAEP. EC keys use ECIES,
 * which only Pulsewire and the Java client support.
 *
 * @throws ProtocolError `ENCRYPTION_FAILED`, or `INVALID_ENCRYPTION` for an unsupported key type
 */
export function wrapDataKey(publicKey: KeyObject, dataKey: Uint8Array): Uint8Array {
  const family = familyOf(publicKey);
  try {
    return family === "rsa" ? crypto().publicEncrypt(oaep(publicKey), dataKey) : wrapByEcies(publicKey, dataKey);
  } catch (cause) {
    throw toProtocolError("ENCRYPTION_FAILED", "data key cannot be encrypted with this public key", cause);
  }
}

/**
 * Decrypts a data key with the private key.
 *
 * @throws ProtocolError `DECRYPTION_FAILED` for a wrong key or corrupt data, `INVALID_ENCRYPTION` for malformed input
 */
export function unwrapDataKey(privateKey: KeyObject, wrapped: Uint8Array): Uint8Array {
  const family = familyOf(privateKey);
  try {
    return family === "rsa" ? crypto().privateDecrypt(oaep(privateKey), wrapped) : unwrapByEcies(privateKey, wrapped);
  } catch (cause) {
    throw toProtocolError("DECRYPTION_FAILED", "cannot decrypt the data key: wrong private key or corrupt data", cause);
  }
}

function familyOf(key: KeyObject): "rsa" | "ec" {
  const family = key.asymmetricKeyType;
  if (family === "rsa" || family === "ec") return family;
  throw new ProtocolError("INVALID_ENCRYPTION", `keys of type ${family ?? key.type} cannot wrap a data key`);
}

function toProtocolError(
  code: "ENCRYPTION_FAILED" | "DECRYPTION_FAILED",
  reason: string,
  cause: unknown,
): ProtocolError {
  return ProtocolError.isProtocolError(cause) ? cause : new ProtocolError(code, reason, { cause });
}
