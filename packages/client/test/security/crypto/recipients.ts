import { generateKeyPairSync } from "node:crypto";
import {
  BatchReader,
  decryptPayload,
  type MessageMetadata,
  readEncryptionPrivateKey,
  unwrapDataKey,
} from "@pulsewire/protocol";
import { MemoryCryptoKeyReader } from "../../../src/security/crypto/memory-crypto-key-reader.ts";

/** A key pair in PEM. */
export interface KeyPair {
  readonly publicKey: string;
  readonly privateKey: string;
}

const PEM = {
  publicKeyEncoding: { type: "spki", format: "pem" },
  privateKeyEncoding: { type: "pkcs8", format: "pem" },
};

/** Generated once per test file. EC keys are fast to generate. */
export const alice: KeyPair = createKeyPair();
export const bob: KeyPair = createKeyPair();

export function createKeyPair(): KeyPair {
  return generateKeyPairSync("ec", { namedCurve: "P-256", ...PEM } as never) as unknown as KeyPair;
}

/** Has both public keys and no private keys. */
export const publicKeys: MemoryCryptoKeyReader = new MemoryCryptoKeyReader({
  publicKeys: { alice: alice.publicKey, bob: bob.publicKey },
});

/** Decrypts an entry. Throws if it was not encrypted for this recipient. */
export function decrypt(
  { metadata, payload }: { readonly metadata: MessageMetadata; readonly payload: Uint8Array },
  name: string,
  { privateKey }: KeyPair,
): Uint8Array {
  const key = metadata.encryptionKeys?.find((wrapped) => wrapped.key === name);
  if (key === undefined) throw new Error(`not encrypted for ${name}`);
  const dataKey = unwrapDataKey(readEncryptionPrivateKey(privateKey), key.value);
  return decryptPayload(dataKey, metadata.encryptionParam ?? new Uint8Array(0), payload);
}

/** Decodes a batch's payloads as strings. */
export function textsOf(container: Uint8Array, count: number): string[] {
  const reader = new BatchReader(Buffer.from(container), count);
  const texts: string[] = [];
  while (reader.next() !== undefined) texts.push(reader.payload().toString());
  return texts;
}
