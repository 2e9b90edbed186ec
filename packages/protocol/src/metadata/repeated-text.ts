import type { ProtoReader } from "../protobuf/proto-reader.ts";

const MAX_CACHED_BYTES = 256;

/**
 * Creates a reader for a string field that rarely changes, such as the producer name. It reuses the previous string
 * when the bytes match, which is much cheaper than decoding them.
 */
export function readRepeatedText(): (reader: ProtoReader) => string {
  let lastBytes = Buffer.alloc(0);
  let lastText = "";
  return (reader) => {
    const end = reader.fieldEnd();
    const start = reader.pos;
    const { buffer } = reader;
    reader.pos = end;
    if (end - start === lastBytes.length && equals(buffer, start, lastBytes)) return lastText;
    const text = buffer.toString("utf8", start, end);
    if (end - start <= MAX_CACHED_BYTES) {
      lastBytes = Buffer.from(buffer.subarray(start, end));
      lastText = text;
    }
    return text;
  };
}

function equals(buffer: Buffer, start: number, expected: Buffer): boolean {
  for (let i = 0; i < expected.length; i++) if (buffer[start + i] !== expected[i]) return false;
  return true;
}
