import { ProtocolError } from "../errors.ts";

const VERSION_BYTES = 8;

/** Encodes a zero-based schema version as the eight bytes used in metadata and commands. */
export function schemaVersionToBytes(version: bigint): Uint8Array {
  const bytes = new Uint8Array(VERSION_BYTES);
  new DataView(bytes.buffer).setBigInt64(0, version);
  return bytes;
}

/**
 * Decodes a schema version. Returns undefined for empty input, which means no schema.
 *
 * @throws ProtocolError `INVALID_SCHEMA` unless the input is empty or eight bytes long
 */
export function schemaVersionFromBytes(bytes: Uint8Array): bigint | undefined {
  if (bytes.length === 0) return undefined;
  if (bytes.length !== VERSION_BYTES) {
    throw new ProtocolError("INVALID_SCHEMA", `schema version must be ${VERSION_BYTES} bytes, got ${bytes.length}`);
  }
  return new DataView(bytes.buffer, bytes.byteOffset, VERSION_BYTES).getBigInt64(0);
}
