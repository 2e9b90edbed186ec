import { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { keyReaderFromFiles } from "../../src/index.ts";

const folder = mkdtempSync(join(tmpdir(), "pulsewire-keys-"));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, content: string | Buffer): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

const newPair = () => generateKeyPairSync("ec", { namedCurve: "P-256" });
const pkcs8 = { type: "pkcs8", format: "pem" } as const;
const { privateKey, publicKey } = newPair();
const pem = privateKey.export(pkcs8).toString();
const path = write("key.pem", pem);

it("finds a key by name and falls back to the default key", async () => {
  const other = newPair().privateKey.export(pkcs8);
  const reader = keyReaderFromFiles({ privateKeys: [`orders=file://${write("a=b.pem", other)}`, path] });
  expect(String((await reader.getPrivateKey("orders", {}))?.key)).toBe(other);
  expect(String((await reader.getPrivateKey("unknown", {}))?.key)).toBe(pem);
  expect(await reader.getPublicKey("orders", {})).toBeUndefined();
});

it("names a missing file", () => {
  const file = join(folder, "missing.pem");
  expect(() => keyReaderFromFiles({ privateKeys: [file] })).toThrow(`private key: ${file} cannot be read: ENOENT`);
});

it.each([
  ["a public key", write("public.pem", publicKey.export({ type: "spki", format: "pem" }))],
  [
    "a key with a passphrase",
    write("locked.pem", privateKey.export({ ...pkcs8, cipher: "aes-128-cbc", passphrase: "secret" })),
  ],
])("rejects %s as a private key", (_, file) => {
  expect(() => keyReaderFromFiles({ privateKeys: [file] })).toThrow(`private key file "${file}" must hold`);
});

it.each(["", "k="])("rejects two files with the prefix %j", (prefix) => {
  expect(() => keyReaderFromFiles({ privateKeys: [prefix + path, prefix + path] })).toThrow("needs a unique name");
});
