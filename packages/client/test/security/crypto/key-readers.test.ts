import { generateKeyPairSync } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { systemClock } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import { resolveConsumerOptions } from "../../../src/consumer/options/resolve-consumer-options.ts";
import { resolveProducerOptions } from "../../../src/producer/producer-options.ts";
import { DataKeys } from "../../../src/security/crypto/data-keys.ts";
import { FileCryptoKeyReader } from "../../../src/security/crypto/file-crypto-key-reader.ts";
import { MemoryCryptoKeyReader } from "../../../src/security/crypto/memory-crypto-key-reader.ts";
import { createWrappedDataKey } from "../../../src/security/crypto/wrapped-data-key.ts";
import { alice } from "./recipients.ts";

describe("MemoryCryptoKeyReader", () => {
  it("finds keys by name and falls back to the default", () => {
    const reader = new MemoryCryptoKeyReader({
      publicKeys: { a: "public a" },
      privateKeys: { a: Buffer.from("private a") },
      defaultPrivateKey: "private default",
    });
    expect(reader.getPublicKey("a")).toEqual({ key: "public a" });
    expect(reader.getPublicKey("b")).toBeUndefined();
    expect(reader.getPublicKey("toString")).toBeUndefined();
    expect(reader.getPrivateKey("a")).toEqual({ key: Buffer.from("private a") });
    expect(reader.getPrivateKey("b")).toEqual({ key: "private default" });
  });

  it("reports all invalid keys without leaking them", () => {
    const wrong = { publicKeys: { a: 1 }, defaultPrivateKey: "", privateKey: "-----BEGIN" };
    const create = (): unknown => new MemoryCryptoKeyReader(wrong as never);
    expect(create).toThrow(expect.objectContaining({ code: "INVALID_CONFIGURATION" }));
    expect(create).toThrow(/publicKeys .*defaultPrivateKey .*unknown option "privateKey"/);
    expect(create).not.toThrow(/BEGIN/);
  });
});

describe("FileCryptoKeyReader", () => {
  it("reads a data: URL like the Java client, and does not print a key given as a path", async () => {
    const defaultPublicKey = `data:application/x-pem-file;base64,${btoa(alice.publicKey)}`;
    const reader = new FileCryptoKeyReader({ defaultPublicKey, defaultPrivateKey: alice.privateKey });
    expect(await reader.getPublicKey("a")).toEqual({ key: Buffer.from(alice.publicKey) });
    await expect(reader.getPrivateKey("a")).rejects.toThrow(/^the file cannot be read: \w+$/);
  });

  it("rereads the path or URL on every call", async () => {
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-keys-"));
    try {
      const path = join(folder, "a.pem");
      const reader = new FileCryptoKeyReader({ publicKeys: { a: path }, defaultPrivateKey: pathToFileURL(path) });
      await expect(reader.getPublicKey("a")).rejects.toMatchObject({ code: "ENOENT" });
      for (const text of [alice.publicKey, alice.privateKey]) {
        await writeFile(path, text);
        expect(await reader.getPublicKey("a")).toEqual({ key: Buffer.from(text) });
        expect(await reader.getPrivateKey("any")).toEqual({ key: Buffer.from(text) });
      }
      expect(await reader.getPublicKey("b")).toBeUndefined();
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});

describe("a key", () => {
  const rsa = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const curve = generateKeyPairSync("ec", { namedCurve: "secp384r1" });
  // OpenSSL writes this curve name block before a private key.
  const parameters = "-----BEGIN EC PARAMETERS-----\nBgUrgQQAIg==\n-----END EC PARAMETERS-----\n";
  const pem = "pem";

  it.each([
    [
      "SPKI and PKCS#8",
      rsa.publicKey.export({ type: "spki", format: pem }),
      rsa.privateKey.export({ type: "pkcs8", format: pem }),
    ],
    ["PEM with a byte order mark or CRLF", `\uFEFF${alice.publicKey}`, alice.privateKey.replaceAll("\n", "\r\n")],
    [
      "PKCS#1",
      rsa.publicKey.export({ type: "pkcs1", format: pem }),
      rsa.privateKey.export({ type: "pkcs1", format: pem }),
    ],
    [
      "EC SPKI and PKCS#8",
      curve.publicKey.export({ type: "spki", format: pem }),
      curve.privateKey.export({ type: "pkcs8", format: pem }),
    ],
    [
      "SEC1 after EC parameters",
      parameters + curve.publicKey.export({ type: "spki", format: pem }),
      parameters + curve.privateKey.export({ type: "sec1", format: pem }),
    ],
  ])("is read as %s", async (_, publicKey, privateKey) => {
    const reader = new MemoryCryptoKeyReader({
      publicKeys: { a: publicKey },
      privateKeys: { a: Buffer.from(privateKey) },
    });
    const requestOptions = { clock: systemClock, operationTimeoutMs: 1000 };
    const { secret, encryptionKeys } = await createWrappedDataKey(["a"], reader, requestOptions, "t");
    expect((await new DataKeys(reader).load(encryptionKeys, requestOptions)).equals(secret)).toBe(true);
  });
});

describe("encryption options", () => {
  const cryptoKeyReader = new MemoryCryptoKeyReader({});

  it.each([
    [{ encryptionKeys: ["a"] }, /cryptoKeyReader must be set together with encryptionKeys/],
    [{ cryptoKeyReader }, /encryptionKeys must be set together with cryptoKeyReader/],
    [{ encryptionKeys: "a", cryptoKeyReader }, /encryptionKeys must be an array of key names/],
    [{ encryptionKeys: ["a"], cryptoKeyReader: {} }, /cryptoKeyReader must be an object with getPublicKey/],
    [
      { encryptionKeys: ["a"], cryptoKeyReader, cryptoFailureAction: "CONSUME" },
      /cryptoFailureAction must be "FAIL" or "SEND"/,
    ],
  ])("are validated for a producer: %#", (options, message) => {
    expect(() => resolveProducerOptions({ topic: "t", ...options } as never)).toThrow(message);
  });

  it("are validated for a consumer", () => {
    const resolve = (options: object): unknown =>
      resolveConsumerOptions({ topic: "t", subscription: "s", ...options }, Math.random);
    expect(() => resolve({ cryptoKeyReader: "a", cryptoFailureAction: "SEND" })).toThrow(
      /cryptoKeyReader .*cryptoFailureAction must be "FAIL" or "DISCARD" or "CONSUME"/,
    );
  });
});
