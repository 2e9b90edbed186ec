// Modules that most programs never use. Plain CommonJS, because `require` is synchronous. It does not work in an ES
// module bundle from esbuild, and process.getBuiltinModule is missing in Node 21 to 22.2.
let crypto;
let zlib;

exports.crypto = () => (crypto ??= process.getBuiltinModule?.("node:crypto") ?? require("node:crypto"));
exports.zlib = () => (zlib ??= process.getBuiltinModule?.("node:zlib") ?? require("node:zlib"));
