import { readdirSync, readFileSync } from "node:fs";

interface Vector {
  readonly name: string;
  readonly direction: string;
  readonly hex: string;
}

const VECTORS = new URL("../../../protocol/test/vectors/data/", import.meta.url);
/** Larger frames only slow the tests down. */
const LARGEST_BYTES = 2000;

function clientVectors(file: string): Vector[] {
  const vectors = JSON.parse(readFileSync(new URL(file, VECTORS), "utf8")) as Vector[];
  return vectors.filter(({ direction }) => direction.startsWith("client"));
}

/** Returns the client frames of a scenario recorded against Apache Pulsar 4.0.7. */
export function handmadeFrames(file: string, scenario: string): Buffer[] {
  return clientVectors(`${file}.json`)
    .filter(({ name }) => name.split("/")[1] === scenario)
    .map(({ hex }) => Buffer.from(hex, "hex"));
}

/** Returns the recorded frames of all clients. */
export function clientFrames(): Buffer[] {
  return readdirSync(VECTORS)
    .filter((file) => /^(java|go|cpp|handmade)-.*\.json$/.test(file))
    .flatMap(clientVectors)
    .map(({ hex }) => Buffer.from(hex, "hex"))
    .filter((frame) => frame.length <= LARGEST_BYTES);
}
