// A server sends a page only the fields of its own definition. A page with another definition may know a hidden field,
// and must not show its default instead. So the JSON ends with a mark, in white space because every parser skips that.
//
// The mark has twelve spaces and tabs for each hidden name, and then a tab. They spell a hash, because a name can be
// data too. A collision only rejects a value to which the page would add a field.
import { parseJson } from "../internal/json.ts";
import { unlessThrown } from "../internal/unless-thrown.ts";
import type { Schema, SchemaDecoder } from "../schema-info/schema.ts";
import { isContainer } from "../validation/fields.ts";
import { decoder } from "./unregistered-schema.ts";

const BITS = 12;
const TAB = 9;

export interface PageDecoder<T> extends SchemaDecoder<T> {
  /** The fields that `whenMissing` computes from others, as after a rename. They are right even if they were hidden. */
  readonly computedFields?: readonly string[];
}

/** Returns the mark for the fields of `stored` that `shown` lacks, or "" if there are none. */
export function hiddenFieldsMark(stored: unknown, shown: unknown): string {
  const names = new Set<string>();
  compare(stored, shown, (name, isLacking) => isLacking && names.add(name));
  return names.size === 0 ? "" : `${[...new Set(Array.from(names, codeOf))].join("")}\t`;
}

/** Decodes what a server has sent. @throws TypeError if the schema fills in a field that the server has hidden */
export function decodeShown<T>(schema: PageDecoder<T>, data: Uint8Array): T {
  const value = schema.decode(data);
  if (data.at(-1) !== TAB || typeof value === "string" || value instanceof Uint8Array) return value;
  const text = decoder.decode(data);
  const codes = text.slice(text.trimEnd().length).match(/.{12}/g);
  // A binary payload may end like a mark.
  const sent = codes && unlessThrown(() => parseJson(text));
  compare({ value }, { value: sent }, (name, isLacking) => {
    if (isLacking && (!codes?.includes(codeOf(name)) || schema.computedFields?.includes(name))) return;
    throw new TypeError(`the server's definition hides all or part of "${name}"`);
  });
  return value;
}

/** Identifies a binary schema. A payload that the gateway has encoded again is right only for the same one. */
export function schemaHashOf({ info }: Pick<Schema<unknown>, "info">): number | undefined {
  return info && hashOf(decoder.decode(info.schemaData));
}

/** Visits each field of `value`, at any depth, that `other` lacks, or where a fallback has replaced a part of `other`. */
function compare(value: unknown, other: unknown, visit: (name: string, isLacking: boolean) => unknown): void {
  if (!isContainer(value) || !isContainer(other) || value instanceof Uint8Array) return;
  for (const name of Object.keys(value)) {
    const [own, others] = [value[name], other[name]];
    if (own === undefined) continue;
    if (!Object.hasOwn(other, name)) visit(name, true);
    else if (isContainer(others) && (!isContainer(own) || Number(own["length"]) < Number(others["length"])))
      visit(name, false);
    else compare(own, others, visit);
  }
}

function codeOf(name: string): string {
  const hash = hashOf(name);
  let code = "";
  for (let bit = 1; bit <= BITS; bit++) code += (hash >>> -bit) & 1 ? "\t" : " ";
  return code;
}

/** FNV-1a, with a last round that spreads the last character over the high bits. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return Math.imul(hash, 0x9e3779b1);
}
