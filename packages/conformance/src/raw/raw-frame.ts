/** Encodes a payload frame with no checksum, or with the given one, which may be wrong. */
export function encodeRawFrame(
  command: Uint8Array,
  metadata: Uint8Array,
  payload: Uint8Array,
  checksum?: number,
): Buffer {
  const parts = [uint32(command.length), command];
  if (checksum !== undefined) parts.push(Buffer.from("0e01", "hex"), uint32(checksum));
  parts.push(uint32(metadata.length), metadata, payload);
  const frame = Buffer.concat(parts);
  return Buffer.concat([uint32(frame.length), frame]);
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
