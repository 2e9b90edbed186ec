import type { KeyObject } from "node:crypto";
import {
  createDataKey,
  createEncryptionIv,
  type EncryptionKeys,
  encryptPayload,
  type MessageMetadata,
  readEncryptionPublicKey,
  wrapDataKey,
} from "@pulsewire/protocol";
import { ENCRYPTION_IV_BYTES, ENCRYPTION_TAG_BYTES, reasonOf } from "@pulsewire/protocol/internal";
import { CryptoError } from "../../errors.ts";
import { crypto } from "../../util/on-demand.cjs";
import type { CryptoKeyReader } from "./crypto-key-reader.ts";
import { type KeyRequestOptions, requestKey } from "./key-request.ts";

/** A data key and its encrypted form for each recipient. */
export interface WrappedDataKey {
  readonly secret: KeyObject;
  readonly encryptionKeys: readonly EncryptionKeys[];
}

/** Allowance for protobuf field headers, per recipient and per metadata pair. */
const FIELD_BYTES = 16;

/**
 * Generates a data key and wraps it for each recipient.
 *
 * @throws CryptoError naming every recipient whose public key is unavailable
 */
export async function createWrappedDataKey(
  keyNames: readonly string[],
  keyReader: CryptoKeyReader,
  requestOptions: KeyRequestOptions,
  topic: string,
): Promise<WrappedDataKey> {
  const dataKey = createDataKey();
  const wrap = async (key: string): Promise<EncryptionKeys> => {
    const info = await requestKey(() => keyReader.getPublicKey(key, {}), requestOptions);
    const value = wrapDataKey(readEncryptionPublicKey(info.key), dataKey);
    const metadata = Object.entries(info.metadata ?? {}).map(([name, text]) => ({ key: name, value: text }));
    return metadata.length === 0 ? { key, value } : { key, value, metadata };
  };
  const wrapped = await Promise.allSettled(keyNames.map(wrap));
  requestOptions.signal?.throwIfAborted();
  const encryptionKeys: EncryptionKeys[] = [];
  const failures: { readonly text: string; readonly cause: unknown }[] = [];
  wrapped.forEach((outcome, index) => {
    if (outcome.status === "fulfilled") encryptionKeys.push(outcome.value);
    else failures.push({ text: `"${keyNames[index]}": ${reasonOf(outcome.reason)}`, cause: outcome.reason });
  });
  if (failures.length > 0) {
    const message = `no public key for ${failures.map(({ text }) => text).join("; ")}`;
    throw new CryptoError(message, { topic, cause: failures[0]?.cause });
  }
  return { secret: crypto().createSecretKey(dataKey), encryptionKeys };
}

/** Encrypts a payload and adds the encryption parameters to the metadata. */
export function seal(
  { secret, encryptionKeys }: WrappedDataKey,
  metadata: MessageMetadata,
  payload: Uint8Array,
): { readonly metadata: MessageMetadata; readonly payload: Uint8Array } {
  const encryptionParam = createEncryptionIv();
  return {
    metadata: { ...metadata, encryptionKeys, encryptionParam },
    payload: encryptPayload(secret, encryptionParam, payload),
  };
}

/** Returns the maximum number of bytes that {@link seal} adds to an entry. */
export function sealBytes({ encryptionKeys }: WrappedDataKey): number {
  let bytes = ENCRYPTION_TAG_BYTES + ENCRYPTION_IV_BYTES + FIELD_BYTES;
  for (const { key, value, metadata = [] } of encryptionKeys) {
    bytes += FIELD_BYTES + Buffer.byteLength(key) + value.length;
    for (const text of metadata) bytes += FIELD_BYTES + Buffer.byteLength(text.key) + Buffer.byteLength(text.value);
  }
  return bytes;
}
