// A server sends a page only the fields of its own definition. A page with another definition may know a hidden field,
// and must not show its default instead. So the JSON ends with a mark, in white space because every parser skips that.
//
// The mark has twelve spaces and tabs for each hidden name, and then a tab. They spell a hash, because a name can be
// data too. A collision only rejects a value to which the page would add a field.
import { parseJson } from "../internal/json.ts";
import { unlessThrown } from "../internal/unless-thrown.ts";
import type { Schema, SchemaDecoder } from "../schema-info/schema.ts";
import { isContainer } from "../validation/fields.ts";
import type { WhenMissing } from "../validation/when-missing.ts";
import { decoder } from "./unregistered-schema.ts";

const BITS = 12;
const TAB = 9;

export interface PageDecoder<T> extends SchemaDecoder<T> {
  readonly whenMissing?: WhenMissing | undefined;
}

/** Returns the mark for the fields of `stored` that `shown` lacks, or "" if there are none. */
export function hiddenFieldsMark(stored: unknown, shown: unknown): string {
  const names = new Set<string>();
  // The value itself has an empty name, and items go by the name of their list.
  if (addHidden(stored, shown, names)) names.add(".");
  return names.size === 0 ? "" : `${[...new Set(Array.from(names, codeOf))].join("")}\t`;
}

/** Adds the hidden names, and those of the fields that hold them with a dot. Returns whether there are any. */
function addHidden(given: unknown, output: unknown, names: Set<string>): boolean {
  if (!isContainer(given) || given instanceof Uint8Array) return false;
  const [stored, shown] = [asJson(given), asJson(output)];
  if (!isContainer(stored) || !isContainer(shown)) return false;
  let hasHidden = false;
  for (const name of Object.keys(stored)) {
    const isShown = Object.hasOwn(shown, name);
    if (isShown ? !addHidden(stored[name], shown[name], names) : stored[name] === undefined) continue;
    hasHidden = true;
    if (!Array.isArray(stored)) names.add(isShown ? `${name}.` : name);
  }
  return hasHidden;
}

/** Decodes what a server has sent. @throws TypeError if the schema fills in a field that the server has hidden */
export function decodeShown<T>(schema: PageDecoder<T>, data: Uint8Array): T {
  const value = schema.decode(data);
  if (data.at(-1) !== TAB || typeof value === "string" || value instanceof Uint8Array) return value;
  const text = decoder.decode(data);
  const codes = text.slice(text.trimEnd().length).match(/.{12}/g);
  const check = (output: unknown, sent: unknown, rules: unknown, parent: string): void => {
    if (!isContainer(sent)) return;
    const own = asJson(output);
    const names = isContainer(own) ? Object.keys(own) : [];
    // A fallback has replaced an object or a list that lacked a hidden field.
    if (Array.isArray(sent) ? names.length < sent.length : names.length === 0 && Object.keys(sent).length > 0) {
      refuseIfHidden(`${parent}.`, parent || "value");
    }
    for (const name of names) {
      const field: unknown = Object(own)[name];
      const isItem = Array.isArray(own);
      const rule: unknown = isItem
        ? rules
        : Object.hasOwn(Object(rules), name)
          ? Object(rules)[name]
          : Object(rules)["*"];
      // A function that takes the stored object computes its field, as after a rename. Any other is a default.
      const isComputed = typeof rule === "function" && rule.length > 0;
      if (Object.hasOwn(sent, name)) check(field, sent[name], rule, isItem ? parent : name);
      else if (field !== undefined && !isComputed) refuseIfHidden(name, name);
    }
  };
  const refuseIfHidden = (key: string, name: string): void => {
    if (codes?.includes(codeOf(key))) throw new TypeError(`the server's definition hides all or part of "${name}"`);
  };
  // A binary payload may end like a mark.
  check(value, codes && unlessThrown(() => parseJson(text)), schema.whenMissing, "");
  return value;
}

/** Identifies a binary schema. A payload that the gateway has encoded again is right only for the same one. */
export function schemaHashOf({ info }: Pick<Schema<unknown>, "info">): number | undefined {
  return info && hashOf(decoder.decode(info.schemaData));
}

/** An instance of a class, such as an ORM's row, may keep its fields elsewhere. */
function asJson(value: unknown): unknown {
  return isContainer(value) && typeof value["toJSON"] === "function" ? value["toJSON"]() : value;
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
