// Assembles the package's WebAssembly text files, and embeds them in a module so that bundlers need no settings.
import { readFileSync } from "node:fs";
import loadWabt from "wabt";

const SOURCES = {
  CRC32C_BASE64: "checksum/crc32c.wat",
  COMPRESS_BASE64: "compression/compress.wat",
  DECOMPRESS_BASE64: "compression/decompress.wat",
};

/** @returns {Promise<string>} the text of wasm-binaries.ts */
export async function wasmBinaries() {
  const wabt = await loadWabt();
  const lines = Object.entries(SOURCES).map(([name, file]) => {
    const module = wabt.parseWat(file, readFileSync(new URL(`../src/${file}`, import.meta.url), "utf8"));
    module.validate();
    return `export const ${name}: string = "${Buffer.from(module.toBinary({}).buffer).toString("base64")}";\n`;
  });
  return lines.join("");
}
