import { Schema } from "@pulsewire/client";
import type { Deployment, InstanceSpec } from "./program.ts";

const text = { name: "text", type: "string" } as const;
const cents = { name: "cents", type: "int" } as const;
const FIELDS = {
  same: [text, cents],
  fewer: [text],
  more: [text, cents, { name: "note", type: "string", default: "" }],
  old: [text, { name: "coupon", type: "long" }],
} as const;

type Fields = InstanceSpec["fields"] | "old";

const schemas = new Map<string, Schema<unknown>>();
for (const [name, fields] of Object.entries(FIELDS)) {
  const definition = { type: "record", name: "Update", fields } as const;
  schemas.set(`avro ${name}`, Schema.avro(definition));
  schemas.set(`json ${name}`, Schema.json({ definition }));
}

export async function loadSchemas(): Promise<void> {
  for (const schema of schemas.values()) await schema.load?.();
}

export function schemaOf({ schema }: Deployment, fields: Fields): Schema<unknown> {
  return schemas.get(`${schema} ${fields}`) ?? Schema.bytes;
}

export function toValue({ schema }: Deployment, text: string): unknown {
  return schema === "bytes" ? Buffer.from(text) : { text, cents: 100 };
}

/** Returns a value's text and then overwrites it, as a handler does that changes its argument. */
export function takeText(value: unknown): string {
  const taken = value instanceof Uint8Array ? Buffer.from(value).toString() : (value as { text: string }).text;
  if (value instanceof Uint8Array) value.fill(0x21);
  else Object.assign(value as object, { text: "overwritten" });
  return taken;
}
