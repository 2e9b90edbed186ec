import { type CompressionType, compressionRegistry } from "@pulsewire/protocol";
import { COMPRESSION_TYPES } from "@pulsewire/protocol/internal";
import { type Measurement, measure } from "./measure.ts";
import { type CompressionPeer, compressionPeers } from "./peers/compression.ts";
import { asFromSocket, records } from "./socket-bytes.ts";
import { renderTable } from "./table.ts";

const SIZES = [10_240, 102_400];
/** Cut into different payloads, because the CPU would learn the branches of a single one. */
const TOTAL_BYTES = 1_024_000;

/** Compares compression libraries on JSON records, checking that each can decompress our output. */
export async function benchCodecs(): Promise<string> {
  const peers = compressionPeers();
  const tables: string[] = [];
  for (const type of COMPRESSION_TYPES.filter((each) => each !== "NONE")) {
    const codec = await compressionRegistry.load(type);
    const own: CompressionPeer = {
      name: "@pulsewire/protocol",
      compress: (input) => codec.compress(input),
      decompress: (input, size) => codec.decompress(input, size),
    };
    for (const size of SIZES) tables.push(compare(type, size, [own, ...(peers[type] ?? [])]));
  }
  return tables.join("\n");
}

function compare(type: CompressionType, size: number, candidates: readonly CompressionPeer[]): string {
  const all = records(TOTAL_BYTES);
  const payloads = Array.from({ length: TOTAL_BYTES / size }, (_, index) => {
    const plain = asFromSocket(all.subarray(index * size, (index + 1) * size));
    return { plain, compressed: asFromSocket(candidates[0]?.compress?.(plain) ?? Buffer.alloc(0)) };
  });
  const work = { operations: payloads.length, bytes: TOTAL_BYTES };
  const rows: Measurement[] = [];
  const ratios = new Map<string, string>();
  for (const { name, compress } of candidates) {
    if (compress === undefined) continue;
    const compressAll = (): number => payloads.reduce((sum, { plain }) => sum + compress(plain).length, 0);
    const row = measure(`compress: ${name}`, work, compressAll);
    ratios.set(row.name, `ratio ${(TOTAL_BYTES / compressAll()).toFixed(2)}`);
    rows.push(row);
  }
  for (const { name, decompress } of candidates) {
    if (payloads.some(({ plain, compressed }) => !plain.equals(decompress(compressed, size))))
      throw new Error(`${name} cannot decompress our ${type} output`);
    const decompressAll = (): number =>
      payloads.reduce((sum, { compressed }) => sum + decompress(compressed, size).length, 0);
    rows.push(measure(`decompress: ${name}`, work, decompressAll));
  }
  return renderTable(`${type}, ${size} bytes of JSON records`, "payload", rows, ratios);
}
