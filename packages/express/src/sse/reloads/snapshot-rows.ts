import { isDeepStrictEqual } from "node:util";
import { isDate, isMap, isSet } from "node:util/types";
import type { Schema } from "@pulsewire/client";
import {
  findLeaf,
  hasValidator,
  isJsonSchema,
  schemaOfDefinition,
  shownRow,
  shownValue,
} from "@pulsewire/client/internal";
import {
  asBuffer,
  type DefinitionParts,
  decodeUtf8,
  formatJson,
  formatValue,
  isContainer,
  isOwnException,
  lacksFields,
} from "@pulsewire/protocol/internal";
import { wrongResult } from "../../http/callbacks.ts";

const ID_COLUMNS = ["id", "_id", "uuid", "key"];
const MAX_ID_LENGTH = 100;

/** Returns the data that an event would have for a row of a snapshot. @throws if the row is invalid */
export function textOfRow(row: unknown, definition: DefinitionParts | undefined): string {
  const value = definition === undefined ? row : definedRow(row, definition);
  if (value instanceof Uint8Array) return decodeUtf8(value, "the row");
  if (typeof value === "string") return value;
  if (value === undefined || typeof value === "function" || typeof value === "symbol")
    throw new TypeError(wrongResult("snapshot", "strings or JSON values", value));
  return formatValue(value);
}

/** Identifies a row in the log. Its other columns may be private. */
export function nameOfRow(row: unknown, index: number, definition: DefinitionParts | undefined): string {
  const ids = new Map(ID_COLUMNS.map((name) => [name, attempt(() => Object(row)[name]?.toString())]));
  const key = attempt(() => definition?.encodeWithKey?.({ encode: () => new Uint8Array() }, row).key);
  if (key !== undefined) ids.set("key", key);
  const names = [...ids].flatMap(([name, id]) =>
    typeof id === "string" ? `${name} "${id.slice(0, MAX_ID_LENGTH)}"` : [],
  );
  return [`index ${index}`, ...names].join(", ");
}

function definedRow(row: unknown, definition: DefinitionParts): unknown {
  const schema = schemaOfDefinition(definition);
  if (!isJsonSchema(schema)) return shownValue(schema, schema.decode(schema.encode(row)));
  return shownRow(schema, row, asBuffer(encodedRow(row, definition, schema)));
}

function encodedRow(row: unknown, definition: DefinitionParts, schema: Schema<unknown>): Uint8Array {
  let payload: Uint8Array;
  try {
    payload = schema.encode(row);
  } catch (error) {
    if (!canReadAsStored(row, error)) throw error;
    return readAsStored(row, schema);
  }
  const { whenMissing } = definition;
  // Encoding has stripped the old columns that whenMissing reads.
  const filled = attempt(() =>
    whenMissing && lacksFields(jsonOf(row), whenMissing) ? readAsStored(row, schema) : undefined,
  );
  if (filled === undefined) return payload;
  const unfilled = attempt(() => schema.decode(payload));
  return isDeepStrictEqual(schema.decode(filled), unfilled) ? payload : filled;
}

/** Returns the JSON of what a consumer reads. The row's own JSON may have columns that a page must not see. */
function readAsStored(row: unknown, schema: Schema<unknown>): Uint8Array {
  const value = schema.decode(Buffer.from(jsonOf(row)));
  const kept = binaryColumns(row).filter(([name]) => Object.hasOwn(Object(value), name));
  if (kept.length > 0) return schema.encode({ ...Object(value), ...Object.fromEntries(kept) });
  const json = formatJson(value);
  const payload = Buffer.from(json);
  // A validator need not accept its own output, but a page must read the same value.
  return hasValidator(schema) && formatJson(schema.decode(payload)) === json ? payload : schema.encode(value);
}

/** Has `{}` for each binary column. JSON would list every byte, although the validator usually strips the column. */
function jsonOf(row: unknown): string {
  const placeholders = binaryColumns(row).map(([name]) => [name, {}]);
  return formatJson(placeholders.length === 0 ? row : { ...Object(row), ...Object.fromEntries(placeholders) });
}

function binaryColumns(row: unknown): [string, unknown][] {
  if (!isContainer(row) || Array.isArray(row) || "toJSON" in row) return [];
  return Object.entries(row).filter(([, column]) => column instanceof Uint8Array);
}

/** Whether the validator rejected the row, and JSON would not hide the reason. */
function canReadAsStored(row: unknown, error: unknown): boolean {
  // A transform may throw on null.
  if (isOwnException(error)) return true;
  // Reading a long list of issues runs the validator again.
  if (findLeaf(row, isEmptyInJson) === undefined) return "issues" in Object(error);
  const { issues }: { readonly issues?: readonly { readonly path: readonly PropertyKey[] }[] } = Object(error);
  const valueAt = (path: readonly PropertyKey[]): unknown => path.reduce((parent, key) => Object(parent)[key], row);
  return issues?.every(({ path }) => findLeaf(valueAt(path), isEmptyInJson) === undefined) === true;
}

function isEmptyInJson(leaf: unknown): boolean {
  return typeof leaf === "number" || isDate(leaf) ? !Number.isFinite(Number(leaf)) : isMap(leaf) || isSet(leaf);
}

function attempt<T>(get: () => T): T | undefined {
  try {
    return get();
  } catch {
    return undefined;
  }
}
