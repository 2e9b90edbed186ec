import { crypto } from "../../util/on-demand.cjs";
import { MemoryCryptoKeyReader } from "./memory-crypto-key-reader.ts";

/**
 * Returns options that register a producer as encrypting, which a namespace may require. Nothing can decrypt with this
 * key, so every message must be encrypted already, and be sent with its `encryptionContext`.
 */
export function placeholderEncryption(): { encryptionKeys: string[]; cryptoKeyReader: MemoryCryptoKeyReader } {
  const { publicKey } = crypto().generateKeyPairSync("ec", {
    namedCurve: "prime256v1",
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
  return {
    encryptionKeys: ["unused"],
    cryptoKeyReader: new MemoryCryptoKeyReader({ publicKeys: { unused: publicKey } }),
  };
}
