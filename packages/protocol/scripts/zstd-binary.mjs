// Embeds the WebAssembly of @foxglove/wasm-zstd in a module. That package's own loader reads a file from its directory,
// which breaks in a bundle.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { gzipSync } from "node:zlib";

const require = createRequire(import.meta.url);

/** @returns {string} the text of zstd-binary.ts */
export function zstdBinary() {
  const binary = gzipSync(readFileSync(require.resolve("@foxglove/wasm-zstd/dist/wasm-zstd.wasm")), { level: 9 });
  const licences = [require.resolve("@foxglove/wasm-zstd/LICENSE"), new URL("zstd-licence.txt", import.meta.url)];
  return [
    "/*! Contains Zstandard, as compiled by @foxglove/wasm-zstd.",
    ...licences.map((file) => `\n${readFileSync(file, "utf8").trim()}`),
    "*/",
    `export const ZSTD_GZIP_BASE64: string = "${binary.toString("base64")}";`,
    "",
  ].join("\n");
}
