import { createSecretKey, generateKeyPairSync } from "node:crypto";
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import {
  readEncryptionPrivateKey,
  readEncryptionPublicKey,
  unwrapDataKey,
  wrapDataKey,
} from "../../src/crypto/data-key.ts";
import { createDataKey, createEncryptionIv, decryptPayload, encryptPayload } from "../../src/crypto/payload-cipher.ts";
import { payloadBytes, payloadVectors, plainBytes } from "../vectors/payload-vectors.ts";

interface JavaMessage {
  readonly curve: string;
  readonly private_pem: string;
  readonly public_pem: string;
  readonly wrapped_hex: string;
  readonly iv_hex: string;
  readonly payload_hex: string;
  readonly plain_text: string;
}

const bytes = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex, "hex"));
const pem = (name: string): string => readFileSync(new URL(`../vectors/data/keys/${name}`, import.meta.url), "utf8");
const java = JSON.parse(readFileSync(new URL("./data/java-ecies.json", import.meta.url), "utf8")) as {
  readonly messages: readonly JavaMessage[];
  readonly private_pem_after_parameters: string;
};
const recorded = payloadVectors("java-encrypt.json", "go-encrypt.json", "cpp-encrypt.json").filter(
  (vector) => vector.decrypt !== undefined,
);

describe("encrypted messages from other clients", () => {
  it.each(recorded.map((vector) => [vector.name, vector] as const))("decrypts %s", (_, vector) => {
    const { encryption_keys: keys = [], encryption_param: iv = "", compression } = vector.decoded.metadata ?? {};
    const mine = keys.find(({ key }) => key === "rsa-a");
    expect(mine).toBeDefined();
    for (const name of ["rsa-a-private.pem", "rsa-a-private-pkcs1.pem"]) {
      const dataKey = unwrapDataKey(readEncryptionPrivateKey(pem(name)), bytes(mine?.value ?? ""));
      expect(Buffer.from(dataKey).toString("hex")).toBe(vector.decrypt?.data_key_hex);
      const plain = decryptPayload(dataKey, bytes(iv), payloadBytes(vector));
      const expected = plainBytes(vector);
      if (compression === undefined && expected !== undefined) {
        expect(Buffer.from(plain).toString("hex")).toBe(Buffer.from(expected).toString("hex"));
      }
    }
  });

  it("come from all three clients", () => {
    expect(new Set(recorded.map(({ name }) => name.split("/")[0]))).toEqual(new Set(["java", "go", "cpp"]));
  });

  it.each(java.messages.map((message, i) => [`${message.curve} no. ${i}`, message] as const))(
    "decrypts the Java client's ECIES message %s",
    (_, message) => {
      const dataKey = unwrapDataKey(readEncryptionPrivateKey(message.private_pem), bytes(message.wrapped_hex));
      const plain = decryptPayload(dataKey, bytes(message.iv_hex), bytes(message.payload_hex));
      expect(Buffer.from(plain).toString()).toBe(message.plain_text);
    },
  );
});

describe("data keys", () => {
  const pairs = [
    ["rsa", pem("rsa-a-public.pem"), pem("rsa-a-private.pem")],
    ...java.messages.map((message) => [message.curve, message.public_pem, message.private_pem] as const),
  ] as const;

  it.each(pairs)("are wrapped and unwrapped with %s keys", (_, publicPem, privatePem) => {
    const dataKey = createDataKey();
    const wrapped = wrapDataKey(readEncryptionPublicKey(publicPem), dataKey);
    expect(Buffer.from(wrapped).equals(wrapDataKey(readEncryptionPublicKey(publicPem), dataKey))).toBe(false);
    const privateKey = readEncryptionPrivateKey(Buffer.from(privatePem));
    expect(Buffer.compare(unwrapDataKey(privateKey, wrapped), dataKey)).toBe(0);
    for (const at of [0, 1, 40, 70, wrapped.length - 1]) {
      const changed = Uint8Array.from(wrapped);
      changed[at] = (changed[at] as number) ^ 1;
      expect(() => unwrapDataKey(privateKey, changed)).toThrow(
        expect.objectContaining({ code: expect.stringMatching(/^(DECRYPTION_FAILED|INVALID_ENCRYPTION)$/) }),
      );
    }
    for (const end of [0, 1, 64, 84, wrapped.length - 1]) {
      expect(() => unwrapDataKey(privateKey, wrapped.subarray(0, end))).toThrow(
        expect.objectContaining({ name: "ProtocolError" }),
      );
    }
  });

  it("can use a private key preceded by an EC PARAMETERS block", () => {
    expect(readEncryptionPrivateKey(java.private_pem_after_parameters).asymmetricKeyType).toBe("ec");
  });

  it("require a valid RSA or EC key", () => {
    const protocolError = expect.objectContaining({ code: "INVALID_ENCRYPTION" });
    expect(() => readEncryptionPublicKey("no key")).toThrow(protocolError);
    expect(() => readEncryptionPrivateKey(pem("rsa-a-public.pem"))).toThrow(protocolError);
    const other = generateKeyPairSync("ed25519");
    expect(() => wrapDataKey(other.publicKey, createDataKey())).toThrow(protocolError);
    expect(() => unwrapDataKey(createSecretKey(createDataKey()), createDataKey())).toThrow(protocolError);
  });
});

describe("encrypted payloads", () => {
  const dataKey = createDataKey();
  const iv = createEncryptionIv();
  const payload = encryptPayload(dataKey, iv, Buffer.from("a payload"));

  it("round-trip and grow only by the tag size", () => {
    expect(payload).toHaveLength(9 + 16);
    expect(Buffer.from(decryptPayload(dataKey, iv, payload)).toString()).toBe("a payload");
    expect(Buffer.from(decryptPayload(createSecretKey(dataKey), iv, payload)).toString()).toBe("a payload");
    expect(decryptPayload(dataKey, iv, encryptPayload(createSecretKey(dataKey), iv, new Uint8Array(0)))).toHaveLength(
      0,
    );
  });

  it("use unique IVs", () => {
    const vectors = Array.from({ length: 2000 }, () => createEncryptionIv());
    expect(new Set(vectors.map((vector) => Buffer.from(vector).toString("hex"))).size).toBe(2000);
    expect(vectors.every((vector) => vector.length === 12)).toBe(true);
  });

  it("are rejected with a flipped bit, wrong key or wrong IV", () => {
    const protocolError = expect.objectContaining({ code: "DECRYPTION_FAILED" });
    for (let at = 0; at < payload.length; at++) {
      const changed = Uint8Array.from(payload);
      changed[at] = (changed[at] as number) ^ 0x10;
      expect(() => decryptPayload(dataKey, iv, changed)).toThrow(protocolError);
    }
    expect(() => decryptPayload(createDataKey(), iv, payload)).toThrow(protocolError);
    expect(() => decryptPayload(dataKey, createEncryptionIv(), payload)).toThrow(protocolError);
  });

  it("are rejected with an invalid payload, key or IV size", () => {
    const protocolError = expect.objectContaining({ code: "INVALID_ENCRYPTION" });
    expect(() => decryptPayload(dataKey, iv, payload.subarray(0, 15))).toThrow(protocolError);
    expect(() => decryptPayload(dataKey, iv.subarray(1), payload)).toThrow(protocolError);
    expect(() => decryptPayload(dataKey.subarray(1), iv, payload)).toThrow(protocolError);
    expect(() => encryptPayload(dataKey.subarray(1), iv, payload)).toThrow(
      expect.objectContaining({ code: "ENCRYPTION_FAILED" }),
    );
    expect(() => encryptPayload(dataKey, new Uint8Array(16), payload)).toThrow(
      expect.objectContaining({ code: "ENCRYPTION_FAILED" }),
    );
  });
});
