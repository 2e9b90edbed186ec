import { readFileSync } from "node:fs";
import { type CryptoKeyReader, FileCryptoKeyReader } from "@pulsewire/client";
import { printablePath } from "@pulsewire/client/internal";
import { readEncryptionPrivateKey, readEncryptionPublicKey } from "@pulsewire/protocol";
import { looksLikePem } from "@pulsewire/protocol/internal";

/** PEM files in command line syntax: `NAME=FILE`, or just `FILE` for the default key. */
export interface KeyFiles {
  readonly publicKeys?: readonly string[] | undefined;
  readonly privateKeys?: readonly string[] | undefined;
}

const KEY_PARSERS = { public: readEncryptionPublicKey, private: readEncryptionPrivateKey } as const;

type KeyKind = keyof typeof KEY_PARSERS;

/**
 * Creates a key reader and checks every file now: a bad private key would otherwise only show as undelivered messages.
 *
 * @throws Error naming the file that is missing, invalid or given twice
 */
export function keyReaderFromFiles({ publicKeys = [], privateKeys = [] }: KeyFiles): CryptoKeyReader {
  const { "": defaultPublicKey, ...publicPaths } = pathsByName("public", publicKeys);
  const { "": defaultPrivateKey, ...privatePaths } = pathsByName("private", privateKeys);
  return new FileCryptoKeyReader({
    publicKeys: publicPaths,
    privateKeys: privatePaths,
    defaultPublicKey,
    defaultPrivateKey,
  });
}

/** The default key has the empty name. */
function pathsByName(kind: KeyKind, files: readonly string[]): Record<string, string> {
  const paths = new Map<string, string>();
  for (const file of files) {
    const [, name = "", path = ""] = /^(?:([^=]+)=)?(?:file:(?:\/\/)?)?(.*)$/s.exec(file) ?? [];
    // The errors below would print the key.
    if (looksLikePem(file)) throw new Error(`expected the path of a ${kind} key file, got the key itself`);
    if (paths.has(name))
      throw new Error(`${kind} key file "${printablePath(path)}" needs a unique name: use NAME=FILE`);
    checkKeyFile(kind, path);
    paths.set(name, path);
  }
  return Object.fromEntries(paths);
}

function checkKeyFile(kind: KeyKind, path: string): void {
  try {
    KEY_PARSERS[kind](readFileSync(path));
  } catch (error) {
    // Node's message repeats the path, which may be the key itself.
    const { syscall, code, message } = error as NodeJS.ErrnoException;
    if (syscall !== undefined) throw new Error(`${kind} key: ${printablePath(path)} cannot be read: ${code}`);
    const expected = "an RSA or EC key in PEM, without a passphrase";
    throw new Error(`${kind} key file "${path}" must hold ${expected}: ${message}`);
  }
}
