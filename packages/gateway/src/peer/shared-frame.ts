const FINAL_TEXT_FRAME = 0x81;

/** A text message as one uncompressed WebSocket frame. A server does not mask frames, so any client can be sent it. */
export class SharedFrame {
  readonly bytes: Buffer;
  readonly #headerBytes: number;

  constructor(text: string) {
    const length = Buffer.byteLength(text);
    const headerBytes = length < 126 ? 2 : length < 65_536 ? 4 : 10;
    const bytes = Buffer.allocUnsafe(headerBytes + length);
    bytes[0] = FINAL_TEXT_FRAME;
    bytes[1] = headerBytes === 2 ? length : headerBytes === 4 ? 126 : 127;
    if (headerBytes === 4) bytes.writeUInt16BE(length, 2);
    if (headerBytes === 10) bytes.writeBigUInt64BE(BigInt(length), 2);
    bytes.write(text, headerBytes);
    this.bytes = bytes;
    this.#headerBytes = headerBytes;
  }

  /** The text's UTF-8 bytes, without a copy. */
  get payload(): Buffer {
    return this.bytes.subarray(this.#headerBytes);
  }
}
