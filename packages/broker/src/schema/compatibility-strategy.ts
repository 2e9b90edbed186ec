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
