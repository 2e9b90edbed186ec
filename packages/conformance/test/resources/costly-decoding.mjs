// Decodes the worst values, and large ordinary ones, with the library that the argument names.
import { deepEqual, equal, match, ok, throws } from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import { defineTopic } from "@pulsewire/protocol/topics";
import { z } from "zod";
import { DATE, FIELDS, LIBRARIES, nested } from "./costly-values.mjs";

const { comment, filter, table } = LIBRARIES[process.argv[2]]();
const parse = (validator, json) => defineTopic({ name: "t", validator }).parse(json);

async function heapBytes() {
  await setImmediate();
  globalThis.gc();
  return process.memoryUsage().heapUsed;
}

for (const [validator, json] of [
  [comment, nested(300, 30_000, FIELDS)],
  [comment, nested(1, 1_000_000)],
  [table, nested(1, 1_000_000)],
  [table, nested(1, 2_400_000, "", "1")],
]) {
  throws(() => parse(validator, json), /maxValidationBytes/);
  await setImmediate();
}

// A worker holds many errors at once.
const errors = [];
for (let count = 0; count < 3; count++) {
  for (const rows of [30_000, 500_000])
    throws(
      () => parse(table, nested(1, rows)),
      (error) => errors.push(error) > 0,
    );
}
ok((await heapBytes()) < 50e6, `${errors.length} errors hold their values or all their issues`);

// Some libraries need the limit for these, and others do not.
throws(() => parse(filter, nested(40)), TypeError);
throws(() => parse(table, nested(1, 15_000).replace("replies", "k".repeat(50_000))), TypeError);
try {
  parse(filter, nested(40, 0, '"op":"or",'));
} catch (error) {
  match(error.message, /maxValidationBytes/);
}

// A valid value with a missing nullable field, and many dates to restore below a long key.
const dates = Array(4000).fill(`{${DATE}}`).join();
const noted = z.object({
  note: z.string().nullable(),
  rows: z.record(z.string(), z.array(z.object({ at: z.date().transform((date) => date) }))),
});
equal(parse(noted, `{"rows":{"${"k".repeat(90_000)}":[${dates}]}}`).note, null);

// Each empty object would get a hundred nulls.
const sparse = z.object(Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`f${at}`, z.string().nullable()])));
throws(() => parse(z.array(sparse), JSON.stringify(Array(300_000).fill({}))), /memory limit/);

// Many nulls under a validator whose structure is unknown.
const { validate } = z.array(z.object({ n: z.coerce.number().optional() }))["~standard"];
const unknown = { "~standard": { version: 1, vendor: "other", validate } };
deepEqual(parse(unknown, JSON.stringify(Array(50_000).fill({ n: null }))).at(-1), {});

const dated = `${FIELDS}${DATE},`;
for (const [validator, json] of [
  [table, nested(1, 90_000, "", `{"sku":"A","count":1,${DATE}}`)],
  [comment, nested(1, 1000, dated, nested(10, 0, dated))],
  [comment, nested(250, 0, dated)],
  [comment, nested(400, 0, FIELDS)],
  [comment, nested(1, 0, `${FIELDS}"extra":${nested(500, 10_000)},`)],
]) {
  deepEqual(JSON.stringify(parse(validator, json)), json);
}

// Zod keeps its partial output for ever if the stack overflows.
const before = await heapBytes();
for (let count = 0; count < 100; count++) throws(() => parse(comment, nested(8000)));
const growth = (await heapBytes()) - before;
ok(growth < 10e6, `the heap grew by ${growth} bytes`);
