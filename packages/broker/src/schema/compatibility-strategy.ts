import type { SCHEMA_COMPATIBILITY_STRATEGIES } from "@pulsewire/protocol/internal";

/** Pulsar's schema compatibility strategies. */
export type SchemaCompatibilityStrategy = (typeof SCHEMA_COMPATIBILITY_STRATEGIES)[number];
