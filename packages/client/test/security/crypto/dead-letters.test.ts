import { decodeEntry, encodeSendFrame, type MessageMetadata } from "@pulsewire/protocol";
import { systemClock } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import { DataKeys } from "../../../src/security/crypto/data-keys.ts";
import { DeadLetterEncryption } from "../../../src/security/crypto/dead-letter-encryption.ts";
import { toSealed } from "../../../src/security/crypto/encryption-context.ts";
import { MemoryCryptoKeyReader } from "../../../src/security/crypto/memory-crypto-key-reader.ts";
import { createWrappedDataKey, seal } from "../../../src/security/crypto/wrapped-data-key.ts";
import { alice, bob, decrypt, publicKeys } from "./recipients.ts";

const requestOptions = { clock: systemClock, operationTimeoutMs: 1000 };
const METADATA: MessageMetadata = { producerName: "p", sequenceId: 0, publishTime: 1 };
const SEND = { producerId: 1, sequenceId: 0 };
const refusal = expect.objectContaining({ code: "CRYPTO" });

function entryOf(frame: Uint8Array): ReturnType<typeof decodeEntry> {
  const buffer = Buffer.from(frame);
  return decodeEntry(buffer, 8 + buffer.readUInt32BE(4), buffer.length);
}

describe("a copy of an encrypted message", () => {
  it("is encrypted for the original recipients with a new IV", async () => {
    const dataKeys = new DataKeys(new MemoryCryptoKeyReader({ privateKeys: { alice: alice.privateKey } }));
    const dataKey = await createWrappedDataKey(["alice", "bob"], publicKeys, requestOptions, "t");
    const original = seal(dataKey, METADATA, Buffer.from("secret"));
    const encryption = new DeadLetterEncryption(dataKeys);
    const encode = (): Uint8Array => encryption.encodeFrame(SEND, METADATA, Buffer.from("secret"), encryption.original);
    // The data key is not cached yet.
    expect(() => encryption.encryptLike(original, encode)).toThrow(refusal);
    await dataKeys.load(dataKey.encryptionKeys, requestOptions);
    const copy = entryOf(encryption.encryptLike(original, encode));
    expect(Buffer.from(decrypt(copy, "bob", bob)).toString()).toBe("secret");
    expect(copy.metadata.encryptionParam).not.toEqual(original.metadata.encryptionParam);
    // There is no original outside encryptLike().
    expect(encode).toThrow(refusal);
  });

  it("is unchanged if the original could not be decrypted", async () => {
    const dataKey = await createWrappedDataKey(["bob"], publicKeys, requestOptions, "t");
    const { metadata, payload } = seal(
      dataKey,
      { ...METADATA, numMessagesInBatch: 3, compression: 1 },
      Buffer.from("b"),
    );
    const original = { metadata: toSealed(metadata, payload.length), payload };
    const encryption = new DeadLetterEncryption(undefined);
    const encode = (uuid?: string): Uint8Array =>
      encryption.encryptLike(original, () =>
        encryption.encodeFrame(SEND, { ...METADATA, uuid }, payload, encryption.original),
      );
    const copy = entryOf(encode());
    expect(Buffer.compare(copy.payload, payload)).toBe(0);
    expect(copy.metadata).toEqual(entryOf(encodeSendFrame(SEND, metadata, payload)).metadata);
    expect(() => encode("cut")).toThrow(refusal);
  });
});
