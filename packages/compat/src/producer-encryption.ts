import { InvalidConfigurationError, type OptionProblem, type ProducerOptions } from "@pulsewire/client";
import { enumValue, text } from "./config-values.ts";
import { toKeyReader } from "./crypto-key-reader.ts";
import type { ProducerConfig } from "./producer-config.ts";

const FAILURE_ACTIONS = { FAIL: "FAIL", SEND: "SEND" } as const;

type Encryption = Pick<ProducerOptions, "encryptionKeys" | "cryptoKeyReader" | "cryptoFailureAction">;

/**
 * Returns the encryption options, which are empty if no key is named. A `cryptoKeyReader` alone does not enable
 * encryption.
 *
 * @throws InvalidConfigurationError if encryption is partly configured (the official client silently sends plaintext)
 */
export function toEncryption(config: ProducerConfig): Encryption {
  const { encryptionKeys, cryptoKeyReader } = config;
  const publicKeyPath = text(config.publicKeyPath);
  const encryptionKey = text(config.encryptionKey);
  const names = (Array.isArray(encryptionKeys) ? encryptionKeys : []).filter((name) => text(name) !== undefined);
  if (publicKeyPath !== undefined && encryptionKey !== undefined) names.unshift(encryptionKey);
  const keyReader = toKeyReader({ publicKeyPath, cryptoKeyReader });

  const problems: OptionProblem[] = [];
  const expect = (isGiven: boolean, option: keyof ProducerConfig, expected: string): void => {
    if (!isGiven) problems.push({ option, given: JSON.stringify(config[option]) ?? "undefined", expected });
  };
  expect((encryptionKeys ?? undefined) === undefined || Array.isArray(encryptionKeys), "encryptionKeys", "an array");
  expect(publicKeyPath === undefined || names.length > 0, "encryptionKey", "a name for the key in publicKeyPath");
  expect(
    encryptionKey === undefined || publicKeyPath !== undefined,
    "publicKeyPath",
    "the path of the key named by encryptionKey",
  );
  expect(names.length === 0 || keyReader !== undefined, "cryptoKeyReader", "a key reader for encryptionKeys");
  if (problems.length > 0) throw new InvalidConfigurationError("configuration", problems);

  if (names.length === 0) return {};
  const cryptoFailureAction = enumValue("cryptoFailureAction", config.cryptoFailureAction, FAILURE_ACTIONS);
  return { encryptionKeys: names, cryptoKeyReader: keyReader, cryptoFailureAction };
}
