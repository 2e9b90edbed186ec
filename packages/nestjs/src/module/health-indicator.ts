import type { ModuleRef } from "@nestjs/core";
import type { PulsarClient } from "@pulsewire/client";
import type { PulsarConsumerState } from "../server/managed-consumer.ts";
import { internalsOf } from "../server/server-internals.ts";
import type { ApplicationServers } from "./application-servers.ts";
import { getPulsarClientToken } from "./tokens.ts";

const SHUTTING_DOWN = "the application is shutting down";

/** Options for a health check. */
export interface PulsarHealthOptions {
  /** Connection name. Defaults to the unnamed connection. */
  readonly connection?: string | undefined;
  /** Milliseconds to wait for a response before reporting `down`. Default 5000, minimum 1. */
  readonly timeoutMs?: number | undefined;
}

/** A health result in the `@nestjs/terminus` format. */
export type PulsarHealthResult = Record<string, { status: "up" | "down"; problems?: string[] }>;

/**
 * Reports the health of a connection and the application's `PulsarServer`s over existing connections. Works standalone
 * or with `HealthCheckService.check()` in `@nestjs/terminus` 11 and later.
 */
export class PulsarHealthIndicator {
  readonly #modules: ModuleRef;
  readonly #servers: ApplicationServers;

  constructor(modules: ModuleRef, servers: ApplicationServers) {
    this.#modules = modules;
    this.#servers = servers;
  }

  /**
   * Readiness check: the service and each topic's broker respond, and all producers and consumers are connected,
   * including those of the servers. It is `down` until every server has started, and during shutdown. Paused and stopped
   * handlers and open circuit breakers do not affect it.
   *
   * @param key name of the result
   */
  async isHealthy(key: string = "pulsar", options: PulsarHealthOptions = {}): Promise<PulsarHealthResult> {
    if (this.#servers.isShuttingDown) return toResult(key, [SHUTTING_DOWN]);
    const client = this.#modules.get<PulsarClient>(getPulsarClientToken(options.connection), { strict: false });
    const consumers = this.#consumers();
    const problems = consumers.filter(({ state }) => state !== "ready").map(describe);
    problems.push(...this.#servers.all.flatMap((server) => internalsOf(server)?.whyNotReady() ?? []));
    const belongsToServer = (topic: string, subscription: string | undefined): boolean =>
      consumers.some((consumer) => consumer.topic === topic && consumer.subscription === subscription);
    try {
      const { service, topics, attachments } = await client.checkHealth({ timeoutMs: options.timeoutMs });
      if (!service.isHealthy) problems.push(`service: ${service.error?.message}`);
      for (const { topic, isHealthy, error } of topics) if (!isHealthy) problems.push(`${topic}: ${error?.message}`);
      for (const { topic, name, subscription, isHealthy, state } of attachments) {
        if (!isHealthy && !belongsToServer(topic, subscription)) problems.push(`${topic}, ${name}: ${state}`);
      }
    } catch (error) {
      problems.push(error instanceof Error ? error.message : String(error));
    }
    // Shutdown can begin while the broker is asked.
    return toResult(key, this.#servers.isShuttingDown ? [SHUTTING_DOWN] : problems);
  }

  /**
   * Liveness check: fails only if a server's consumer has failed permanently, which a restart may fix. Makes no network
   * calls and ignores broker outages, terminated topics and open circuit breakers.
   *
   * @param key name of the result
   */
  async isAlive(key: string = "pulsar"): Promise<PulsarHealthResult> {
    const failed = this.#consumers().filter(({ state, isTerminated }) => state === "failed" && !isTerminated);
    return toResult(key, failed.map(describe));
  }

  #consumers(): readonly PulsarConsumerState[] {
    return this.#servers.all.flatMap((server) => server.consumers);
  }
}

function describe({ topic, subscription, state }: PulsarConsumerState): string {
  return `${topic}, ${subscription}: ${state}`;
}

function toResult(key: string, problems: string[]): PulsarHealthResult {
  return { [key]: problems.length === 0 ? { status: "up" } : { status: "down", problems } };
}
