import { constants, createInflateRaw, type InflateRaw } from "node:zlib";

/** RFC 7692 has the sender remove this from each message. */
const TRAILER = Buffer.from([0, 0, 0xff, 0xff]);
const EMPTY = Buffer.alloc(0);
/** All sessions inflate into this buffer, and copy the result. */
const output = Buffer.allocUnsafeSlow(32 * 1024);

/**
 * The private members with which `inflateRawSync` runs a stream. Node has no public call that keeps the stream open.
 * `inflateRawSync` with a dictionary would leave 32 KiB per message to the garbage collector.
 */
interface SyncStream extends InflateRaw {
  readonly _handle: {
    writeSync(flush: number, input: Buffer, start: number, length: number, out: Buffer, at: number, room: number): void;
  };
  /** The unused bytes of the output and of the input after a write. */
  readonly _writeState: { readonly 0: number; readonly 1: number };
}

/** Decompresses a client's permessage-deflate messages synchronously, so that the work counts in the session's turn. */
export class Inflater {
  readonly #maxBytes: number;
  readonly #fragments: Uint8Array[] = [];
  /** An error is read from `errored`. */
  readonly #stream = createInflateRaw({ chunkSize: constants.Z_MIN_CHUNK }).on("error", () => {}) as SyncStream;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /**
   * Returns the whole message with its last frame, and no bytes before that.
   *
   * @throws RangeError if the message is too large, or Error if it is damaged
   */
  inflate(frame: Buffer, isLast: boolean): Buffer {
    if (!isLast) {
      // A view would keep the whole socket read alive.
      this.#fragments.push(new Uint8Array(frame));
      return EMPTY;
    }
    const input = Buffer.concat([...this.#fragments.splice(0), frame, TRAILER]);
    const stream = this.#stream;
    const { _handle: handle, _writeState: unused } = stream;
    const chunks: Buffer[] = [];
    let start = 0;
    let bytes = 0;
    do {
      handle.writeSync(constants.Z_SYNC_FLUSH, input, start, input.length - start, output, 0, output.length);
      if (stream.errored) throw stream.errored;
      start = input.length - unused[1];
      const length = output.length - unused[0];
      bytes += length;
      if (bytes > this.#maxBytes) throw new RangeError(`the message exceeds ${this.#maxBytes} bytes`);
      const chunk = Buffer.allocUnsafe(length);
      output.copy(chunk, 0, 0, length);
      chunks.push(chunk);
    } while (unused[0] === 0);
    // A message with a final block ends the stream before the trailer.
    if (start < input.length) stream.reset();
    return chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks);
  }

  close(): void {
    this.#stream.close();
  }
}
