// Reads the records that routes without `match` stored, up to release 0.2.0. Their fingerprint is the hash of the payload.
// A route whose payload could vary also stored that hash under a name that it derived from the request.
import type { Request } from "express";
import type { IdempotencyRecord } from "./idempotency.ts";
import { hashOf, type Key, type KeyRecords, nameOf } from "./key-records.ts";
import { hashOfRequest } from "./request-hash.ts";

interface Attempt {
  readonly key: Key;
  readonly request: Request;
  /** From `wholeBodyOf()`. */
  readonly body: Uint8Array | string | undefined;
  readonly payload: Uint8Array;
}

/** Returns a request's fingerprint in the format of `known`. The two are equal for a retry. */
export async function payloadFingerprintOf(
  records: KeyRecords,
  known: IdempotencyRecord,
  { key, request, body, payload }: Attempt,
): Promise<string> {
  const fingerprint = hashOf(payload);
  if (fingerprint === known.fingerprint || body === undefined) return fingerprint;
  const name = `request ${hashOf(`${nameOf(key)} ${hashOfRequest(request, body)}`)}`;
  return (await records.find(name, key.topic, fingerprint))?.fingerprint ?? fingerprint;
}
