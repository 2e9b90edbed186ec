// Generates src/gen from proto/: the protobufjs static codec and its TypeScript declarations. Also embeds the
// WebAssembly modules. The output is not committed; do not edit it.
//
// The codec differs from plain pbjs output in these ways:
// - Enums are open, so an unknown value from a newer broker is preserved instead of dropped.
// - Unset optional fields read as undefined rather than their default, because presence sometimes matters.
// - Unknown fields are always skipped.
// - 64-bit values are Int64, never Long. See the reader and writer in src/protobuf.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { wasmBinaries } from "./assemble.mjs";
import { declarations } from "./declarations.mjs";
import { zstdBinary } from "./zstd-binary.mjs";

const require = createRequire(import.meta.url);
const { Root, parse } = require("protobufjs");
const staticTarget = require("protobufjs-cli/targets/static-module");

const here = dirname(fileURLToPath(import.meta.url));
const protoFolder = join(here, "../../../proto");
const output = join(here, "../src/gen");

const root = new Root();
for (const file of ["PulsarApi.proto", "PulsarMarkers.proto"]) {
  const text = readFileSync(join(protoFolder, file), "utf8");
  const open = text.replace(/^( *)enum \w+ \{/gm, "$& option features.enum_type = OPEN;");
  parse(open, root, { alternateCommentMode: true });
}
root.resolveAll();

const options = {
  create: false,
  encode: true,
  decode: true,
  verify: false,
  convert: false,
  delimited: false,
  typeurl: false,
  beautify: true,
  comments: false,
  service: false,
  "force-long": true,
  root: "pulsewire",
  wrap: "esm",
  es6: true,
};

mkdirSync(output, { recursive: true });
write("pulsar-api.js", defineLazily(limitNesting(shareRepeatedCode(removeUnused(adapt(await generate()))))));
write("pulsar-api.d.ts", declarations(root));
write("zstd-binary.ts", zstdBinary());
write("wasm-binaries.ts", await wasmBinaries());

function generate() {
  return new Promise((resolve, reject) => {
    staticTarget(root, options, (error, code) => (error ? reject(error) : resolve(code)));
  });
}

/** Removes prototype defaults, except empty arrays, so that unset fields read as undefined. */
function adapt(code) {
  const adapted = code
    .replace("/*undefined*/\n", "")
    // V8 parses an arrow function twice, even if it is called at once, and this one holds the whole codec.
    .replace("$root.pulsar = (() => {", () => "$root.pulsar = (function() {")
    .replace(/^ *\w+\.prototype\.\w+ = (.*);\n/gm, (line, value) => (value === "$util.emptyArray" ? line : ""));
  if (adapted.includes("$util.Long")) throw new Error("a 64-bit default is left in the generated code");
  if (/\.proto\.[\w.]+\[\w+\] !== \$undefined/.test(adapted)) throw new Error("an enum is still closed");
  return adapted;
}

/**
 * Node parses the whole codec on every import. This removes what never runs: the reader discards unknown fields, only
 * decoders call the constructors, callers pass a reader or writer, and no type is a group. `limitNesting` replaces the
 * depth checks.
 */
function removeUnused(code) {
  const unused = [
    /^ *if \(properties\)\n.*\n.*\n.* = properties\[keys\[i\]\];\n/gm,
    /^ *if \(message\.\$unknowns != null.*\n.*\n *writer\.raw\(.*\n/gm,
    /^ *if \(!reader\.discardUnknown\) \{\n.*\n.*\n *\}\n/gm,
    /^ *let start = reader\.pos;\n/gm,
    /^ *if \((!writer|!\(reader instanceof \$Reader\))\)\n.*\n/gm,
    /^ *if \(_depth (=== \$undefined|> \S+recursionLimit)\)\n.*\n/gm,
    /^ *if \(tag === _end\) \{\n.*\n.*\n *\}\n/gm,
    /^ *if \(_end !== \$undefined\)\n.*\n/gm,
    /(, _end|, \$undefined)?, _depth( \+ 1)?(?!, tag)(?=[,)])/g,
  ];
  const rest = unused.reduce((text, pattern) => text.replace(pattern, ""), code);
  if (/\$unknowns|\bstart,|\bproperties\[keys|\b_end\b/.test(rest)) throw new Error("unused code is left in the codec");
  return rest.replaceAll(", _depth, tag)", ", 0, tag)");
}

/** Moves the checks that every type repeats into functions, so that there is less to parse. */
function shareRepeatedCode(code) {
  const shared = code
    .replace(
      /let end, message(, value)?;\n(.*\n){9} *message =/g,
      "let outer = reader.len$1, end = $enter(reader, length), message =",
    )
    .replace(/if \(length !== \$undefined\) \{\n(.*\n){3} *\}/g, "$leave(reader, length, end, outer);")
    .replace(/if \(!\$Object\.hasOwnProperty\.call\((message, "\w+")\)\)\n.*missing required.*/g, "$required($1);")
    .replace(/message\.(\w+) != null && \$Object\.hasOwnProperty\.call\(message, "\1"\)/g, '$isSet(message, "$1")');
  if (/\$undefined\)|missing required|_depth/.test(shared)) throw new Error("repeated code is left in the codec");
  return `${shared}
function $enter(reader, length) {
    if (length === undefined) return reader.len;
    if (reader.pos + length > reader.len) throw RangeError("index out of range");
    return reader.len = reader.pos + length;
}
function $leave(reader, length, end, outer) {
    if (length !== undefined && reader.pos !== end) throw RangeError("index out of range");
    reader.len = outer;
}
function $required(message, field) {
    if (!Object.hasOwn(message, field)) throw $util.ProtocolError(\`missing required '\${field}'\`, { instance: message });
}
function $isSet(message, field) {
    return Object.hasOwn(message, field) && message[field] != null;
}
`;
}

/** Limits the depth of MessageIdData, the only type that contains itself. */
function limitNesting(code) {
  const limited = code
    .replace(
      "MessageIdData.decode = function (reader, length, _target) {",
      `MessageIdData.decode = function (reader, length, _target, depth = 0) {
                if (depth > $Reader.recursionLimit) throw $Error("message ids are nested too deeply");`,
    )
    .replace("reader.size(), message.firstChunkMessageId)", "reader.size(), message.firstChunkMessageId, depth + 1)");
  if (!/depth = 0.*depth \+ 1/s.test(limited)) throw new Error("the depth of message ids is not limited");
  return limited;
}

/** Compiles each message type on first use. A program uses few of the hundred. */
function defineLazily(code) {
  const type = /^ {8}proto\.(\w+) = \((function\(\) \{\n.*?\n {8}\})\)\(\);$/gms;
  return `${code.replace(type, '        $lazy(proto, "$1", $2);').replaceAll("$root.pulsar.proto.", "proto.")}
function $lazy(owner, name, create) {
    const get = () => Object.defineProperty(owner, name, { value: create() })[name];
    Object.defineProperty(owner, name, { get, configurable: true, enumerable: true });
}
`;
}

function write(file, text) {
  writeFileSync(join(output, file), text);
}
