// Export a plain object, like the official package, so that users' tests can mock its members.
module.exports = { ...require("./dist/cjs/surface.js") };

// Supports `import Pulsar from` compiled to CommonJS. Non-enumerable, since the official package has no default.
module.exports.default = module.exports;
Object.defineProperties(module.exports, { __esModule: { value: true }, default: { enumerable: false } });
