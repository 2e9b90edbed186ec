/** An Avro schema in JSON form: a type name, an array for a union, or an object with `type`. */
export type AvroDefinition = string | readonly AvroDefinition[] | AvroTypeDefinition;

/** A type with attributes, e.g. a record with `name` and `fields`. */
export interface AvroTypeDefinition {
  readonly type: AvroDefinition;
  readonly [attribute: string]: unknown;
}

/** JavaScript types for Avro's scalar and logical types. */
interface BinaryScalars {
  readonly null: null;
  readonly boolean: boolean;
  readonly int: number;
  readonly long: bigint;
  readonly float: number;
  readonly double: number;
  readonly bytes: Buffer;
  readonly fixed: Buffer;
  readonly string: string;
  readonly date: string;
  readonly "time-millis": string;
  readonly "time-micros": string;
  readonly "timestamp-millis": Date;
  readonly "local-timestamp-millis": string;
  readonly "local-timestamp-micros": string;
  readonly decimal: string;
}

/** The values that a producer accepts for those types. */
interface InputScalars extends Omit<BinaryScalars, "long" | "timestamp-millis"> {
  readonly long: bigint | number;
  readonly "timestamp-millis": Date | number;
}

/** JavaScript types for JSON-encoded scalars. A long is a number unless it would lose precision. */
interface JsonScalars {
  readonly null: null;
  readonly boolean: boolean;
  readonly int: number;
  readonly long: number | bigint;
  readonly float: number;
  readonly double: number;
  readonly bytes: string;
  readonly fixed: string;
  readonly string: string;
}

/**
 * Infers the value type of an Avro definition. Named references and unions other than nullable types are `unknown`. In
 * that case pass the type explicitly, e.g. `Schema.avro<Order>(definition)`.
 */
export type AvroValue<D> = ValueOf<D, BinaryScalars>;

/** Like {@link AvroValue}, but a long or a timestamp may also be a number. */
export type AvroInput<D> = ValueOf<D, InputScalars>;

/** Infers the JSON value type of an Avro definition, with the same limits as {@link AvroValue}. */
export type AvroJsonValue<D> = ValueOf<D, JsonScalars>;

/** A logical type on any other underlying type is ignored. */
type LogicalDefinition =
  | { readonly type: "int"; readonly logicalType: "date" | "time-millis" }
  | { readonly type: "long"; readonly logicalType: "time-micros" | `${string}timestamp-${string}` }
  | { readonly type: "bytes" | "fixed"; readonly logicalType: "decimal" };

type ValueOf<D, S> = D extends keyof S
  ? S[D]
  : D extends readonly unknown[]
    ? UnionValue<D, S>
    : D extends { readonly logicalType: infer L extends keyof S } & LogicalDefinition
      ? S[L]
      : D extends { readonly type: "record"; readonly fields: infer F extends readonly unknown[] }
        ? RecordValue<F[number], S>
        : D extends { readonly type: "enum"; readonly symbols: readonly (infer E)[] }
          ? E
          : D extends { readonly type: "array"; readonly items: infer I }
            ? ValueOf<I, S>[]
            : D extends { readonly type: "map"; readonly values: infer V }
              ? Record<string, ValueOf<V, S>>
              : D extends { readonly type: infer T }
                ? T extends "record" | "enum" | "array" | "map"
                  ? unknown
                  : ValueOf<T, S>
                : unknown;

/** Only nullable types are inferred. Other unions may be wrapped to identify the branch. */
type UnionValue<D extends readonly unknown[], S> = D extends readonly ["null", infer T]
  ? ValueOf<T, S> | null
  : D extends readonly [infer T, "null"]
    ? ValueOf<T, S> | null
    : D extends readonly [infer T]
      ? ValueOf<T, S>
      : unknown;

type NameOf<F> = F extends { readonly name: infer N extends string } ? N : never;
type FieldValue<F, N, S> = F extends { readonly name: N; readonly type: infer T } ? ValueOf<T, S> : never;

/** Nullable fields are optional in JSON because the Java client omits nulls. */
type RecordValue<F, S> = S extends InputScalars
  ? { [N in NameOf<F>]: FieldValue<F, N, S> }
  : { [N in NameOf<Required_<F, S>>]: FieldValue<F, N, S> } & { [N in NameOf<Optional_<F, S>>]?: FieldValue<F, N, S> };
type Optional_<F, S> = F extends { readonly type: infer T } ? (null extends ValueOf<T, S> ? F : never) : never;
type Required_<F, S> = F extends { readonly type: infer T } ? (null extends ValueOf<T, S> ? never : F) : never;
