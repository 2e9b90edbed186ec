import type { PulsarClient } from "@pulsewire/client";
import type { Reason } from "@pulsewire/client/internal";

/** A global symbol, because a server or proxy may come from another copy of the package. */
export const HEALTH: unique symbol = Symbol.for("pulsewire.nestjs.healthSource");

/** The state that a server or proxy reports to `PulsarHealthIndicator`. */
export interface HealthSource {
  /** Starts the checks that a new instance must pass once. Only a readiness probe calls it. */
  startChecks?(): void;
  /** Undefined while a proxy is closed or unused. */
  client(): PulsarClient | undefined;
  /** Returns each reason why it cannot do its job. A moving or lost topic is not one. */
  problems(timeoutMs: number | undefined): Promise<readonly Reason[]>;
}

/** Returns undefined unless the value is a `PulsarServer` or `PulsarClientProxy`. */
export function healthOf(value: unknown): HealthSource | undefined {
  // Some libraries provide objects that throw when an unknown property is read.
  return typeof value === "object" && value !== null
    ? Object.getOwnPropertyDescriptor(value, HEALTH)?.value
    : undefined;
}
