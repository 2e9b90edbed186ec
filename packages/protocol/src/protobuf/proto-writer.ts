import type { Int64 } from "../int64/int64.ts";
import { writeVarint64 } from "../int64/varint.ts";

/**
 * Writes protobuf fields to a growable buffer for the specialised codecs.
 *
 * Each method takes a tag, (field number << 3) | wire type. Callers write fields in ascending order, like all Pulsar
 * clients. Wrap nested messages in {@link begin} and {@link end}.
 */
export class ProtoWriter {
  /** Valid up to `pos`. */
  buffer: Buffer;
  pos = 0;

  /** @param memory the initial buffer, or its size */
  constructor(memory: number | Buffer) {
    this.buffer = typeof memory === "number" ? Buffer.allocUnsafeSlow(memory) : memory;
  }

  /** Makes room for `bytes` more bytes. */
  ensure(bytes: number): void {
    if (this.pos + bytes > this.buffer.length) this.#grow(bytes);
  }

  #grow(bytes: number): void {
    const larger = Buffer.allocUnsafeSlow(Math.max(this.buffer.length * 2, this.pos + bytes));
    this.buffer.copy(larger, 0, 0, this.pos);
    this.buffer = larger;
  }

  /** Writes a bare unsigned 32-bit varint. */
  uint32(value: number): void {
    this.ensure(5);
    const buffer = this.buffer;
    let rest = value >>> 0;
    let pos = this.pos;
    while (rest > 0x7f) {
      buffer[pos++] = (rest & 0x7f) | 0x80;
      rest >>>= 7;
    }
    buffer[pos++] = rest;
    this.pos = pos;
  }

  uint32Field(tag: number, value: number): void {
    this.uint32(tag);
    this.uint32(value);
  }

  /** int32 and enum fields: a negative value takes ten bytes. */
  int32Field(tag: number, value: number): void {
    if (value < 0) this.int64Field(tag, value);
    else this.uint32Field(tag, value);
  }

  int64Field(tag: number, value: Int64): void {
    this.uint32(tag);
    this.ensure(10);
    this.pos = writeVarint64(this.buffer, this.pos, value);
  }

  boolField(tag: number, value: boolean): void {
    this.uint32(tag);
    this.ensure(1);
    this.buffer[this.pos++] = value ? 1 : 0;
  }

  bytesField(tag: number, value: Uint8Array): void {
    this.uint32(tag);
    this.uint32(value.length);
    this.bytes(value);
  }

  /** Raw bytes, without tag or length. */
  bytes(value: Uint8Array): void {
    this.ensure(value.length);
    this.buffer.set(value, this.pos);
    this.pos += value.length;
  }

  stringField(tag: number, value: string): void {
    this.uint32(tag);
    if (this.#shortAscii(value)) return;
    const length = Buffer.byteLength(value);
    this.uint32(length);
    this.ensure(length);
    this.pos += this.buffer.write(value, this.pos, "utf8");
  }

  /** Writes a string and its length if it is short and ASCII, where a loop is faster than a native call. */
  #shortAscii(value: string): boolean {
    const { length } = value;
    if (length > 42) return false;
    this.ensure(length + 1);
    const { buffer } = this;
    const start = this.pos + 1;
    let bits = 0;
    for (let at = 0; at < length; at++) {
      const unit = value.charCodeAt(at);
      bits |= unit;
      buffer[start + at] = unit;
    }
    if (bits > 0x7f) return false;
    buffer[start - 1] = length;
    this.pos = start + length;
    return true;
  }

  /** Opens a nested message: writes its tag and leaves one byte for its length. Returns the mark for {@link end}. */
  begin(tag: number): number {
    this.uint32(tag);
    this.ensure(1);
    this.pos++;
    return this.pos;
  }

  /** Closes a nested message: fills in its length, moving the content when the length needs more than one byte. */
  end(mark: number): void {
    const length = this.pos - mark;
    if (length < 0x80) {
      this.buffer[mark - 1] = length;
      return;
    }
    const extra = length < 0x4000 ? 1 : length < 0x200000 ? 2 : length < 0x10000000 ? 3 : 4;
    this.ensure(extra);
    this.buffer.copyWithin(mark + extra, mark, this.pos);
    this.pos = mark - 1;
    this.uint32(length);
    this.pos += length;
  }
}
