// A server sends a page only the fields of its own definition. A newer page may know a hidden field, and must not show
// its default instead. So the JSON ends with a mark, in white space because every JSON parser skips that.
//
// The mark has 31 characters and then a tab. A tab among the 31 says that a hidden name hashes to that place. So it
// reveals no name, which can be data too, and a collision only rejects a value to which the page would add a field.
import { parseJson } from "../internal/json.ts";
import type { SchemaDecoder } from "../schema-info/schema.ts";
import { isContainer } from "../validation/fields.ts";
import { decoder } from "./unregistered-schema.ts";

const PLACES = 31;
const TAB = 9;

/** Returns the mark for the fields of `stored` that `shown` lacks, or "" if there are none. */
export function hiddenFieldsMark(stored: unknown, shown: unknown): string {
  let places = 0;
  eachLacking(stored, shown, (name) => {
    places |= 1 << placeOf(name);
  });
  let mark = "";
  if (places !== 0)
    for (let place = 0; place <= PLACES; place++) mark += place === PLACES || (places >> place) & 1 ? "\t" : " ";
  return mark;
}

/** Decodes what a server has sent. @throws TypeError if the schema fills in a field that the server has hidden */
export function decodeShown<T>(schema: SchemaDecoder<T>, data: Uint8Array): T {
  const value = schema.decode(data);
  if (data.at(-1) !== TAB || value instanceof Uint8Array) return value;
  const mark = decoder.decode(data.subarray(-PLACES - 1));
  if (/^[\t ]{32}$/.test(mark)) {
    eachLacking(value, parseJson(decoder.decode(data)), (name) => {
      if (mark[placeOf(name)] === "\t") throw new TypeError(`the server's definition lacks "${name}"`);
    });
  }
  return value;
}

/** Visits each field of `value`, at any depth, that `other` lacks. */
function eachLacking(value: unknown, other: unknown, visit: (name: string) => void): void {
  if (!isContainer(value) || !isContainer(other)) return;
  for (const name of Object.keys(value)) {
    if (Object.hasOwn(other, name)) eachLacking(value[name], other[name], visit);
    else if (value[name] !== undefined) visit(name);
  }
}

function placeOf(name: string): number {
  let place = 0;
  for (let at = 0; at < name.length; at++) place = (place * 3 + name.charCodeAt(at)) % PLACES;
  return place;
}
