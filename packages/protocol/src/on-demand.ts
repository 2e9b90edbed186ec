// Modules that most programs never use. An import would slow their start, and keep this package out of browser bundles.
import type * as Crypto from "node:crypto";
import type * as Zlib from "node:zlib";

let loadedCrypto: typeof Crypto | undefined;
let loadedZlib: typeof Zlib | undefined;

export function crypto(): typeof Crypto {
  loadedCrypto ??= process.getBuiltinModule("node:crypto");
  return loadedCrypto;
}

export function zlib(): typeof Zlib {
  loadedZlib ??= process.getBuiltinModule("node:zlib");
  return loadedZlib;
}
