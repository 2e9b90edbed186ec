import { exposedValidatorOf } from "./publishing/exposed-validator.ts";
import { decodesPlainJson } from "./publishing/plain-json.ts";
import type { Schema } from "./schema.ts";

/** Whether `decode` only reads its bytes as text, so that it neither changes nor keeps them. */
export function decodesText(schema: Schema<unknown>): boolean {
  const { info } = schema;
  // A JSON schema that registers nothing has no type.
  if (info === undefined) return decodesPlainJson(schema) || exposedValidatorOf(schema) !== undefined;
  return info.type === "JSON" || info.type === "STRING";
}
