import { createPublicKey, type KeyObject } from "node:crypto";
import { decodeText, pemText, reasonOf, unlessThrown } from "@pulsewire/protocol/internal";
import { BrokerError } from "../errors.ts";

const DER_SEQUENCE = 0x30;

/**
 * Returns the candidate keys for a secret. Pulsar signs with a file's exact bytes, but other issuers trim a text
 * file or decode its base64.
 */
export function readSecretKeys(secret: string | Uint8Array): Uint8Array[] {
  const text = textOf(secret).trim();
  const decoded = decodeBase64(text);
  const exact = typeof secret === "string" ? (decoded ?? Buffer.from(secret, "base64")) : Uint8Array.from(secret);
  if (exact.length === 0) throw new BrokerError("INVALID_OPTIONS", "authentication.token.secretKey must not be empty");
  // Reading binary data as text would lose entropy.
  if (typeof secret === "string" || !/^[ -~\r\n]+$/.test(text)) return [exact];
  return [exact, Buffer.from(text), ...(decoded === undefined ? [] : [decoded])];
}

/** Reads PEM or DER, either of which may be base64-encoded. */
export function readPublicKey(given: string | Uint8Array): KeyObject {
  try {
    const key = decodeBase64(textOf(given)) ?? Buffer.from(given);
    const isDer = key[0] === DER_SEQUENCE && textOf(key) === "";
    return createPublicKey(isDer ? { key, format: "der", type: "spki" } : pemText(key, "it"));
  } catch (cause) {
    const message = `authentication.token.publicKey is not a valid public key: expected PEM or DER (${reasonOf(cause)})`;
    throw new BrokerError("INVALID_OPTIONS", message, { cause });
  }
}

/** Returns "" for a binary key. */
function textOf(key: string | Uint8Array): string {
  return typeof key === "string" ? key : (unlessThrown(() => decodeText(key, "the key")) ?? "");
}

/** Decodes base64 that may be wrapped, quoted or in a `data:` URL. Returns undefined for any other text. */
function decodeBase64(text: string): Buffer | undefined {
  if (text.includes("-----BEGIN")) return undefined;
  const base64 = text.replace(/\\[rn]|[\s"']/g, "").replace(/^data:[^,]*base64,/, "");
  return /^[\w+/-]{2,}={0,2}$/.test(base64) ? Buffer.from(base64, "base64") : undefined;
}
