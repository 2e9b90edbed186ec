import type { SchemaInfo } from "@pulsewire/protocol";

/** Fits a declaration to a topic's schema, in the parts that the user did not choose. */
export interface SchemaAdapter {
  /** Whether a registered schema describes the same messages. */
  matches(registered: SchemaInfo): boolean;
  /** Returns the declaration with the record names of a registered schema. */
  alignWith(registered: SchemaInfo): SchemaInfo;
  /** Returns a consumer's declaration, with its untyped parts taken from a registered schema. Only set if it has any. */
  readonly completeWith?: ((registered: SchemaInfo) => SchemaInfo) | undefined;
}

/** Shared by all copies of the package. */
const ADAPTER = Symbol.for("pulsewire.schemaAdapter");

/** The property is not enumerable, because users compare and copy a schema's `info` as plain data. */
export function withAdapter<I extends SchemaInfo>(info: I, adapter: SchemaAdapter): I {
  return Object.defineProperty({ ...info }, ADAPTER, { value: adapter });
}

export function adapterOf(info: SchemaInfo | undefined): SchemaAdapter | undefined {
  return info && Reflect.get(info, ADAPTER);
}

export function isSameDefinition(one: SchemaInfo, other: SchemaInfo): boolean {
  return one.type === other.type && Buffer.compare(one.schemaData, other.schemaData) === 0;
}

export function matches(info: SchemaInfo, registered: SchemaInfo): boolean {
  return adapterOf(info)?.matches(registered) ?? isSameDefinition(info, registered);
}

export function alignWith(info: SchemaInfo, registered: SchemaInfo): SchemaInfo {
  return adapterOf(info)?.alignWith(registered) ?? info;
}
