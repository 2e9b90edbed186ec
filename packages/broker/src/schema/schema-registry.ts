import type { SchemaInfo } from "@pulsewire/protocol";

/** Pulsar's schema compatibility strategies. */
export const SCHEMA_COMPATIBILITY_STRATEGIES = [
  "UNDEFINED",
  "ALWAYS_INCOMPATIBLE",
  "ALWAYS_COMPATIBLE",
  "BACKWARD",
  "FORWARD",
  "FULL",
  "BACKWARD_TRANSITIVE",
  "FORWARD_TRANSITIVE",
  "FULL_TRANSITIVE",
] as const;
export type SchemaCompatibilityStrategy = (typeof SCHEMA_COMPATIBILITY_STRATEGIES)[number];

export interface StoredSchema {
  /** Starts at 0. */
  readonly version: number;
  readonly schema: SchemaInfo;
  readonly timestampMs: number;
  readonly isDeleted: boolean;
  readonly user: string;
}

/** Topic schemas, backed by the metadata store. Partitions share their partitioned topic's schemas. */
export interface SchemaRegistry {
  latest(topic: string): StoredSchema | undefined;
  byVersion(topic: string, version: number): StoredSchema | undefined;
  all(topic: string): readonly StoredSchema[];
  /** Returns the version of an identical stored schema. */
  versionOf(topic: string, schema: SchemaInfo): number | undefined;
  /**
   * Returns the schema's version, first adding it if it is new and compatible.
   * @throws ServerFailure IncompatibleSchema if it conflicts with a stored version, or is new and `mayAdd` is false
   */
  getOrAdd(
    topic: string,
    schema: SchemaInfo,
    strategy: SchemaCompatibilityStrategy,
    mayAdd: boolean,
    user?: string,
  ): number;
  /** Checks a consumer's schema. @throws ServerFailure IncompatibleSchema */
  checkConsumer(topic: string, schema: SchemaInfo, strategy: SchemaCompatibilityStrategy): void;
  isCompatible(topic: string, schema: SchemaInfo, strategy: SchemaCompatibilityStrategy): boolean;
  /** Appends a tombstone and returns its version. With `force`, deletes all versions instead. */
  delete(topic: string, force: boolean): number;
}
