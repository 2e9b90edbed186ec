import { createPrivateKey, createPublicKey, generateKeyPairSync } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { deflateSync } from "node:zlib";
import type { EncryptionContextJson } from "@pulsewire/protocol/websocket";
import { expect, it } from "vitest";
import { MessageDecryption, type MessageDecryptionOptions } from "../../src/crypto/message-decryption.ts";
import { MessageEncryption } from "../../src/crypto/message-encryption.ts";
import { readRsaKey } from "../../src/crypto/rsa-key.ts";

interface Vector {
  readonly privateKeyPkcs8Pem: string;
  readonly message: { readonly payload: string; readonly encryptionContext: EncryptionContextJson };
  readonly expect: readonly { readonly payloadText: string; readonly properties?: Readonly<Record<string, string>> }[];
}

const folder = new URL("data/", import.meta.url);
const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
const reading = (key: string | undefined): MessageDecryptionOptions => ({
  cryptoKeyReader: { getPrivateKey: () => (key === undefined ? undefined : { key }) },
});
const keys = generateKeyPairSync("rsa", {
  modulusLength: 2048,
  publicKeyEncoding: { type: "spki", format: "pem" },
  privateKeyEncoding: { type: "pkcs8", format: "pem" },
});

it.each(readdirSync(folder))("decrypts messages from the C++ client: %s", async (file) => {
  const vector = JSON.parse(readFileSync(new URL(file, folder), "utf8")) as Vector;
  const decryption = new MessageDecryption(reading(vector.privateKeyPkcs8Pem));
  const { payload, encryptionContext } = vector.message;
  const messages = await decryption.decrypt(Buffer.from(payload, "base64"), encryptionContext);
  expect(messages.map((message) => text(message.payload))).toEqual(vector.expect.map(({ payloadText }) => payloadText));
  for (const [index, { properties }] of vector.expect.entries()) {
    if (messages.length > 1 && properties !== undefined) expect(messages[index]?.properties).toEqual(properties);
  }
});

async function encrypt(value: Uint8Array, options: Partial<EncryptionContextJson> = {}) {
  const encryption = new MessageEncryption({
    keyName: "k",
    cryptoKeyReader: { getPublicKey: () => ({ key: keys.publicKey, metadata: { v: "1" } }) },
  });
  const { payload, param } = await encryption.encrypt(value);
  const names = JSON.parse(
    text(Buffer.from(await encryption.encryptionKeys(), "base64")),
  ) as EncryptionContextJson["keys"];
  return { payload, context: { keys: names, param: Buffer.from(param).toString("base64"), ...options } };
}

it("decrypts its own messages and looks up each key once", async () => {
  const { payload, context } = await encrypt(Buffer.from("secret"));
  const asked: unknown[] = [];
  const decryption = new MessageDecryption({
    cryptoKeyReader: {
      getPrivateKey: (...name) => {
        asked.push(name);
        return { key: Buffer.from(keys.privateKey) };
      },
    },
  });
  for (let turn = 0; turn < 3; turn++) {
    expect((await decryption.decrypt(payload, context)).map((message) => text(message.payload))).toEqual(["secret"]);
  }
  expect(asked).toEqual([["k", { v: "1" }]]);
});

it("retries a failed public key lookup", async () => {
  const found = [undefined, { key: keys.publicKey }];
  const encryption = new MessageEncryption({ keyName: "k", cryptoKeyReader: { getPublicKey: () => found.shift() } });
  await expect(encryption.encryptionKeys()).rejects.toMatchObject({ code: "CRYPTO" });
  expect(await encryption.encryptionKeys()).not.toBe("");
});

it("rejects a missing key, a wrong key and a modified payload", async () => {
  const { payload, context } = await encrypt(Buffer.from("secret"));
  const without = new MessageDecryption(reading(undefined));
  await expect(without.decrypt(payload, context)).rejects.toMatchObject({ code: "CRYPTO" });
  const other = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ type: "pkcs8", format: "pem" });
  await expect(new MessageDecryption(reading(String(other))).decrypt(payload, context)).rejects.toThrow();
  payload[0] = (payload[0] ?? 0) ^ 1;
  await expect(new MessageDecryption(reading(keys.privateKey)).decrypt(payload, context)).rejects.toThrow();
  const wrong = new MessageEncryption({ keyName: "k", cryptoKeyReader: { getPublicKey: () => ({ key: "no key" }) } });
  await expect(wrong.encryptionKeys()).rejects.toMatchObject({ code: "CRYPTO" });
});

it("decompresses ZLIB natively, enforcing the declared size, and other codecs with decompress", async () => {
  const value = Buffer.from("a".repeat(10_000));
  const decryption = new MessageDecryption(reading(keys.privateKey));
  const sizes = { compressionType: "ZLIB", uncompressedMessageSize: value.length };
  const zlib = await encrypt(deflateSync(value), sizes);
  expect(text((await decryption.decrypt(zlib.payload, zlib.context))[0]?.payload ?? Buffer.of())).toBe(
    value.toString(),
  );
  for (const uncompressedMessageSize of [9999, 10_001]) {
    await expect(decryption.decrypt(zlib.payload, { ...zlib.context, uncompressedMessageSize })).rejects.toMatchObject({
      code: "CRYPTO",
    });
  }
  const lz4 = { ...zlib.context, compressionType: "LZ4" };
  await expect(decryption.decrypt(zlib.payload, lz4)).rejects.toMatchObject({ code: "CRYPTO" });
  const helped = new MessageDecryption({
    ...reading(keys.privateKey),
    decompress: (type, _data, size) => Buffer.from(`${type} ${size}`),
  });
  expect(text((await helped.decrypt(zlib.payload, lz4))[0]?.payload ?? Buffer.of())).toBe("LZ4 10000");
});

it("rejects a malformed batch", async () => {
  const decryption = new MessageDecryption(reading(keys.privateKey));
  for (const bytes of [[], [0, 0, 0, 9, 1], [0, 0, 0, 2, 0x18, 5, 1], [0, 0, 0, 1, 0x80], [0, 0, 0, 2, 0x1f, 1]]) {
    const { payload, context } = await encrypt(Buffer.from(bytes), { batchSize: 1 });
    await expect(decryption.decrypt(payload, context)).rejects.toMatchObject({ code: "CRYPTO" });
  }
});

it.each([
  ["PUBLIC", "spki", createPublicKey(keys.publicKey)],
  ["PRIVATE", "pkcs8", createPrivateKey(keys.privateKey)],
] as const)("reads a %s key as %s or PKCS#1, and refuses damaged PEM", (kind, type, key) => {
  for (const given of [type, "pkcs1"] as const) {
    const pem = key.export({ type: given, format: "pem" }).toString();
    for (const form of [pem, `\uFEFF${pem.replaceAll("\n", "\r\n")}`]) {
      expect(Buffer.from(readRsaKey(form, kind))).toEqual(key.export({ type, format: "der" }));
    }
    expect(() => readRsaKey(pem.replaceAll("\n", "\\n"), kind)).toThrow("key is damaged PEM");
  }
});

it("decompresses at most 256 MiB", async () => {
  const decryption = new MessageDecryption({ ...reading(keys.privateKey), decompress: (_type, data) => data });
  const { payload, context } = await encrypt(Buffer.from("a"), { compressionType: "LZ4" });
  const decrypt = (uncompressedMessageSize: number) =>
    decryption.decrypt(payload, { ...context, uncompressedMessageSize });
  expect(await decrypt(256 * 1024 ** 2)).toHaveLength(1);
  await expect(decrypt(256 * 1024 ** 2 + 1)).rejects.toMatchObject({ code: "CRYPTO" });
});
