import type { SchemaInfo } from "@pulsewire/protocol";
import { isSameDefinition } from "@pulsewire/protocol/internal";

export interface InfoWithFallback extends SchemaInfo {
  /** The definition that earlier releases registered for the same payloads. */
  readonly fallback?: InfoWithFallback | undefined;
}

/**
 * The ways in which a registered version can stand for a validator:
 *
 * - `shape`: it has the validator's shape.
 * - `avro`: it has the validator's Avro types but no shape, as earlier releases register it.
 * - `any avro`: the same, but it may also lack the defaults.
 * - `foreign`: another client registered it, it is compatible, and it has all of the validator's fields.
 * - `other client`: it is not derived from a validator, whatever its fields are. It may still be the user's own.
 */
export type Likeness = "shape" | "avro" | "any avro" | "foreign" | "other client";

/** The directions in which a compatibility strategy compares a new schema with a registered one. */
export interface Directions {
  /** The new schema must read what the registered one writes. */
  readonly backward: boolean;
  /** The registered schema must read what the new one writes. */
  readonly forward: boolean;
}

export interface Check extends Directions {
  readonly isProducer: boolean;
  /**
   * Set for a warning: a field that seems to be renamed also counts as a conflict. That is a required field which the
   * validator lacks, if it has a new one of the same type and no `whenMissing`.
   */
  readonly findsRenames?: boolean | undefined;
  /** Set if the topic allows no new version, so that no field may be added or removed. */
  readonly needsAllFields?: boolean | undefined;
}

export interface Refusal {
  readonly problem: string;
  /** Undefined if another client registered the schema. Its JSON may differ from it, so no advice about fields is safe. */
  readonly remedy: string | undefined;
  /** Set if the schema could come from another client or from a validator. */
  readonly mayBeOtherClient?: boolean | undefined;
}

export type Fit =
  | { readonly refusal: Refusal }
  | {
      readonly refusal?: undefined;
      /** Returns declarations that the broker should accept, the most accurate first. */
      forms(): readonly SchemaInfo[];
      /** A conflict that the registered schema neither shows nor rules out. */
      readonly doubt?: string | undefined;
    };

/**
 * Throws if an encoded value does not fit another client's schema.
 *
 * @param payload null for a null value
 * @param key a binary key, as Base64
 */
export type PayloadCheck = (payload: Uint8Array | null, key?: string) => void;

export interface Declaration {
  readonly form: SchemaInfo;
  /** Undefined if every value of the validator fits. */
  readonly check: PayloadCheck | undefined;
}

/** The reason why a validator cannot write to a schema at all. */
export interface Misfit {
  readonly kind: "further field" | "never" | "other type";
  readonly problem: string;
}

export interface Joined extends Declaration {
  readonly misfit: Misfit | undefined;
}

/** Returns the result of `join()` for a schema of another type. */
export function ofOtherType(own: SchemaInfo, registered: SchemaInfo): Joined {
  const problem = `the topic's schema has the type ${registered.type}, but the validator's has ${own.type}`;
  return { form: registered, check: undefined, misfit: { kind: "other type", problem } };
}

/** Fits a declaration to a topic's schema, in the parts that the user did not choose. */
export interface SchemaAdapter {
  /** What earlier releases declare. Only set if the declaration is derived from a validator. */
  readonly releasedForm?: SchemaInfo | undefined;
  /** Whether a registered schema describes the same messages. */
  matches(registered: SchemaInfo, likeness: Likeness): boolean;
  /** Returns the declaration with the record names of a registered schema, if it can. */
  alignWith(registered: SchemaInfo): SchemaInfo | undefined;
  /** Repeats the broker's check on what a validator really writes and accepts. Returns undefined if it cannot. */
  fitTo?(registered: SchemaInfo, check: Check): Fit | undefined;
  /** Returns how a producer writes to a registered schema. Returns undefined if a validator derived that schema. */
  join?(registered: SchemaInfo): Joined | undefined;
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

export function matches(info: SchemaInfo, registered: SchemaInfo, likeness: Likeness): boolean {
  return adapterOf(info)?.matches(registered, likeness) ?? isSameDefinition(info, registered);
}

export function alignWith(info: SchemaInfo, registered: SchemaInfo): SchemaInfo {
  return adapterOf(info)?.alignWith(registered) ?? info;
}
