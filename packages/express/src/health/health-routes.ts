import type { Producer, PulsarClient } from "@pulsewire/client";
import type { RequestHandler } from "express";
import type { Availability } from "../broker/availability.ts";
import type { ProducerPools } from "../broker/producer-pools.ts";
import type { Lifecycle, LifecyclePhase } from "../shutdown/lifecycle.ts";

export interface HealthSources {
  readonly client: PulsarClient;
  readonly availability: Availability;
  readonly producers: ProducerPools;
  readonly lifecycle: Lifecycle;
}

/** Response body of the readiness route. */
export interface Readiness {
  readonly status: "ready" | "not ready";
  readonly phase: LifecyclePhase;
  /** Number of open broker connections, 0 before first use. */
  readonly connections: number;
  /** State of the routes' producers, by topic. */
  readonly producers: Readonly<Record<string, Producer<Uint8Array>["state"]>>;
}

/** Responds with 503 only if the client was closed outside a shutdown, which requires a restart. */
export function createLiveness({ client, lifecycle }: HealthSources): RequestHandler {
  return (_, response) => {
    const isAlive = client.state === "open" || lifecycle.phase !== "open";
    response.status(isAlive ? 200 : 503).set("Cache-Control", "no-store");
    response.json({ status: isAlive ? "alive" : "closed" });
  };
}

/** Responds with 200 unless the server is shutting down, brokers are unreachable or a producer is reconnecting. */
export function createReadiness(sources: HealthSources): RequestHandler {
  return (_, response) => {
    const readiness = readinessOf(sources);
    response.status(readiness.status === "ready" ? 200 : 503).set("Cache-Control", "no-store");
    response.json(readiness);
  };
}

function readinessOf({ client, availability, producers, lifecycle }: HealthSources): Readiness {
  const { states } = producers;
  // A failed producer (e.g. on a terminated topic) must not block traffic, because only a new request replaces it.
  const isAttached = [...states.values()].every((state) => state !== "reconnecting");
  const isReady = client.state === "open" && lifecycle.phase === "open" && !availability.isUnreachable && isAttached;
  return {
    status: isReady ? "ready" : "not ready",
    phase: lifecycle.phase,
    connections: availability.connections,
    producers: Object.fromEntries(states),
  };
}
