import { fromBase64 } from "../base64/base64.ts";
import { ProtocolError } from "../errors.ts";
import { isRecord } from "../internal/type-guards.ts";
import { parseLeadingObject, scalarText, textMap } from "./json-fields.ts";

/** A data key that the client has encrypted for one recipient. */
export interface WrappedKeyJson {
  /** Base64 of the encrypted data key. */
  readonly keyValue: string;
  readonly metadata?: Readonly<Record<string, string>> | undefined;
}

/** A producer's encryption keys: names for server-side encryption, or wrapped keys for client-side encryption. */
export type EncryptionKeys =
  | { readonly kind: "names"; readonly names: readonly string[] }
  | { readonly kind: "wrapped"; readonly keys: Readonly<Record<string, WrappedKeyJson>> };

/**
 * Parses the `encryptionKeys` parameter: comma-separated names, or a base64-encoded JSON object of wrapped keys.
 *
 * @throws ProtocolError `INVALID_WEBSOCKET_URL` if a wrapped key has no name or value
 */
export function parseEncryptionKeys(text: string): EncryptionKeys {
  const keys = Object.entries(wrappedKeys(text) ?? {});
  const isWrapped = isRecord(keys[0]?.[1]) && scalarText(keys[0][1]["keyValue"]) !== undefined;
  if (!isWrapped) return { kind: "names", names: text.split(",") };
  return { kind: "wrapped", keys: Object.fromEntries(keys.map(([name, key]) => [name, readKey(name, key)])) };
}

function wrappedKeys(text: string): Readonly<Record<string, unknown>> | undefined {
  const bytes = fromBase64(text);
  return bytes === undefined ? undefined : parseLeadingObject(new TextDecoder().decode(bytes));
}

function readKey(name: string, key: unknown): WrappedKeyJson {
  const keyValue = isRecord(key) ? scalarText(key["keyValue"]) : undefined;
  if (name.trim() === "") throw invalidKeys("key names must not be blank");
  if (keyValue === undefined || fromBase64(keyValue) === undefined)
    throw invalidKeys(`key ${name} must have a base64 keyValue`);
  return { keyValue, metadata: textMap(isRecord(key) ? key["metadata"] : undefined) };
}

function invalidKeys(reason: string): ProtocolError {
  return new ProtocolError("INVALID_WEBSOCKET_URL", `encryptionKeys: ${reason}`);
}
