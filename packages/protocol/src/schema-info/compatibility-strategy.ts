// The rules of Pulsar's schema compatibility strategies, for the client, the embedded broker and `pulsewire plan`.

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

/** How a broker compares a schema with a topic's versions. */
export interface SchemaCheck {
  /** The strategy that a refusal names. */
  readonly strategy: (typeof SCHEMA_COMPATIBILITY_STRATEGIES)[number];
  /** The versions to compare with. With `latest`, an identical schema always passes. */
  readonly versions: "none" | "latest" | "all";
  /** Whether the schema must be able to read those versions. */
  readonly backward: boolean;
  /** Whether those versions must be able to read the schema. */
  readonly forward: boolean;
  /** Whether every comparison fails. */
  readonly alwaysFails?: boolean;
}

const BACKWARD: SchemaCheck = { strategy: "BACKWARD", versions: "latest", backward: true, forward: false };
const FORWARD: SchemaCheck = { strategy: "FORWARD", versions: "latest", backward: false, forward: true };
const FULL: SchemaCheck = { strategy: "FULL", versions: "latest", backward: true, forward: true };

/** Returns the check for a new version. Without a known strategy, it is that of FULL, Pulsar's default. */
export function producerCheckOf(strategy = "UNDEFINED"): SchemaCheck {
  switch (strategy) {
    case "ALWAYS_COMPATIBLE":
      return { strategy, versions: "none", backward: false, forward: false };
    case "ALWAYS_INCOMPATIBLE":
      return { ...FULL, strategy, alwaysFails: true };
    case "BACKWARD":
      return BACKWARD;
    case "FORWARD":
      return FORWARD;
    case "BACKWARD_TRANSITIVE":
      return { ...BACKWARD, strategy, versions: "all" };
    case "FORWARD_TRANSITIVE":
      return { ...FORWARD, strategy, versions: "all" };
    case "FULL_TRANSITIVE":
      return { ...FULL, strategy, versions: "all" };
    default:
      return FULL;
  }
}

/** Returns the check for a consumer. Under most strategies, it only has to read the latest version. */
export function consumerCheckOf(strategy = "UNDEFINED"): SchemaCheck {
  switch (strategy) {
    case "ALWAYS_COMPATIBLE":
    case "BACKWARD_TRANSITIVE":
    case "FULL_TRANSITIVE":
      return producerCheckOf(strategy);
    case "ALWAYS_INCOMPATIBLE":
      // Pulsar even refuses a consumer that has the topic's own schema.
      return { ...producerCheckOf(strategy), versions: "all" };
    default:
      return BACKWARD;
  }
}

/** Returns the versions that a check compares with, oldest first. */
export function versionsToCheck<T>({ versions }: SchemaCheck, all: readonly T[]): readonly T[] {
  if (versions === "none") return [];
  return versions === "all" ? all : all.slice(-1);
}
