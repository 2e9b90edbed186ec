// node --max-old-space-size=256 fuzz.mjs worst-cases
// node --max-old-space-size=256 fuzz.mjs mutations [runs per decoder] [seed]
// Prints each name before it starts, so the last line identifies a crash or a hang.
import assert from "node:assert/strict";
import { writeSync } from "node:fs";
import { decoders } from "./fuzz-decoders.mjs";
import { worstCases } from "./fuzz-worst-cases.mjs";

const [mode, runs = "500", seed = "1"] = process.argv.slice(2);

/** Errors from the engine, which mean that one of our limits is missing. */
const EXHAUSTED = /call stack|Invalid (array|string|typed array) length|allocation failed|BigInt too big/;
const BYTES = [
  "00",
  "01",
  "7f",
  "80",
  "ff",
  "ffffffff",
  "7fffffff",
  "80a8d6b907",
  "feffffffffffffffff01",
  "80".repeat(200),
];
const VALUES = [
  null,
  true,
  -1,
  0.5,
  2 ** 31 - 1,
  1e300,
  "",
  "null",
  "Order",
  "constructor",
  "__proto__",
  [],
  {},
  { toString: 0 },
];

let state = Number(seed);
function below(limit) {
  state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
  return Math.floor((state / 2 ** 32) * limit);
}
const pick = (list) => list[below(list.length)];

function mutateBytes(data) {
  const at = below(data.length);
  const from = below(data.length);
  const insert = pick([
    Buffer.of(),
    Buffer.of(below(256)),
    Buffer.from(pick(BYTES), "hex"),
    data.subarray(from, from + below(32)),
  ]);
  const removed = pick([0, 1, insert.length, insert.length, below(data.length)]);
  return Buffer.concat([data.subarray(0, at), insert, data.subarray(at + removed)]);
}

/** Replaces one value and keeps the syntax valid, to get past the JSON parser. */
function mutateJson(data) {
  const values = [];
  JSON.parse(data, (_, value) => {
    values.push(value);
    return value;
  });
  let countdown = below(values.length);
  return Buffer.from(
    JSON.stringify(JSON.parse(data, (_, value) => (countdown-- === 0 ? pick(pick([values, VALUES])) : value))),
  );
}

async function fuzz([valid, decode, errorName]) {
  await decode(Buffer.from(valid));
  for (let run = 0; run < Number(runs); run++) {
    const mutate = valid[0] === "{".charCodeAt(0) ? pick([mutateBytes, mutateJson]) : mutateBytes;
    let data = Buffer.from(valid);
    for (let count = 1 + below(3); count > 0; count--) data = mutate(data);
    try {
      await decode(data);
    } catch (cause) {
      if (cause.name === (errorName ?? cause.name) && !EXHAUSTED.test(cause.message)) continue;
      throw new Error(`unexpected error with seed ${seed} for input ${data.toString("base64")}`, { cause });
    }
  }
}

async function check([run, message]) {
  await (message === undefined ? run() : assert.rejects(async () => run(), message));
}

const [cases, test] = mode === "mutations" ? [decoders, fuzz] : [worstCases, check];
for (const [name, entry] of Object.entries(cases)) {
  writeSync(1, `${name}\n`);
  await test(entry);
}
