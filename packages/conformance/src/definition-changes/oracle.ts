// Asks the validators alone what one version makes of the values that another writes.
import { isDeepStrictEqual } from "node:util";
import type { StandardValidator } from "@pulsewire/protocol/internal";
import { candidatesOf, GENERATED_ID } from "./shape.ts";
import { show, type Version, validatorOf } from "./validators.ts";

export interface Reading {
  readonly accepted: readonly { readonly written: unknown; readonly read: unknown }[];
  readonly rejected: readonly { readonly written: unknown; readonly fields: readonly string[] }[];
}

export function reading(writer: Version, reader: Version): Reading {
  const validator = validatorOf(reader);
  const results = valuesOf(writer).map((written) => ({ written, ...validate(validator, written) }));
  return {
    accepted: results.flatMap(({ written, value, fields }) => (fields ? [] : { written, read: value })),
    rejected: results.flatMap(({ written, fields }) => (fields ? { written, fields } : [])),
  };
}

export function accepts(reader: Version, value: unknown): boolean {
  return validate(validatorOf(reader), value).fields === undefined;
}

/** Returns a value as JSON would hold it, because an undeclared date or bigint arrives in that form. */
export function comparable(value: unknown): unknown {
  const json = JSON.stringify(value, (_, part) => (typeof part === "bigint" ? Number(part) : part));
  return JSON.parse(json.replace(/[\da-f]{8}-[\da-f-]{27}/g, GENERATED_ID));
}

/** Returns a validator's distinct outputs. A send rejects one that the same validator would reject or change. */
function valuesOf(version: Version): unknown[] {
  const validator = validatorOf(version);
  const outputs = candidatesOf(version.shape)
    .map((candidate) => validate(validator, candidate))
    .flatMap(({ value, fields }) => (fields ? [] : [withoutUndefined(value)]))
    .filter((output) => isDeepStrictEqual(withoutUndefined(validate(validator, output).value), output));
  if (outputs.length === 0) throw new Error(`no generated value is valid for ${version.source}`);
  return [...new Map(outputs.map((output) => [show(output), output])).values()];
}

/** Returns the output, or the innermost field of each issue. */
function validate(validator: StandardValidator, value: unknown): { value?: unknown; fields?: string[] } {
  const result = validator["~standard"].validate(structuredClone(value));
  if (result instanceof Promise) throw new Error(`the validator threw for ${show(value)}`);
  if (result.issues === undefined) return { value: result.value };
  const paths = Array.from(result.issues, ({ path = [] }) => Array.from(path, (step) => Object(step).key ?? step));
  return { fields: paths.flatMap((path) => path.findLast((key) => typeof key === "string" && key !== "key") ?? []) };
}

function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (typeof value !== "object" || value === null || value instanceof Date) return value;
  const entries = Object.entries(value).filter(([, part]) => part !== undefined);
  return Object.fromEntries(entries.map(([key, part]) => [key, withoutUndefined(part)]));
}
